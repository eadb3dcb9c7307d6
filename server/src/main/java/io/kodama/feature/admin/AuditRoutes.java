package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Entry;
import io.kodama.core.audit.AuditStore.Filter;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.model.Times;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the audit log: administrative actions, sign-ins and rejected sign-ins. */
record AuditRoutes(AuditStore audit) implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/admin/audit", ADMIN_READ, this::list));
  }

  /**
   * @param userId null if the actor was not a signed-in user
   */
  record EntryView(
      Instant timestamp,
      @Nullable UserId userId,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String application,
      String action,
      String target,
      String address,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String detail) {

    static EntryView of(Entry entry) {
      return new EntryView(
          entry.timestamp(),
          entry.actor().userId(),
          entry.actor().application(),
          entry.action(),
          entry.target(),
          entry.actor().address(),
          entry.detail());
    }
  }

  record Page(
      List<EntryView> entries,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  private static Filter parseFilter(ApiRequest request) {
    String userId = request.queryText("user_id");
    return new Filter(
        userId == null ? null : RequestFields.user(userId, "user_id"),
        request.queryText("action"),
        parseTime(request, "since"),
        parseTime(request, "until"));
  }

  private static @Nullable Instant parseTime(ApiRequest request, String name) {
    String text = request.queryText(name);
    if (text == null) {
      return null;
    }
    return Times.parse(text)
        .orElseThrow(
            () ->
                ApiException.invalid(
                    name
                        + " must be a time in the years 0000 to 9999, such as 2026-05-01T00:00:00Z"));
  }

  private ApiResponse list(ApiRequest request) {
    Slice<Entry> slice =
        audit.list(parseFilter(request), request.queryText("cursor"), request.limit(200, 50));
    return ApiResponse.ok(
        new Page(slice.items().stream().map(EntryView::of).toList(), slice.nextCursor()));
  }
}
