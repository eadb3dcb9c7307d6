package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Entry;
import io.kodama.core.audit.AuditStore.Filter;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.model.Times;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the audit log: administrative actions, sign-ins and rejected sign-ins. */
public final class AuditRoutes implements Routes {

  private final AuditStore audit;

  public AuditRoutes(AuditStore audit) {
    this.audit = audit;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/admin/audit", ADMIN_READ, this::page));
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

  private static Filter filter(Call call) {
    String person = call.text("user_id");
    return new Filter(
        person == null ? null : Fields.user(person, "user_id"),
        call.text("action"),
        time(call, "since"),
        time(call, "until"));
  }

  private static @Nullable Instant time(Call call, String name) {
    String text = call.text(name);
    if (text == null) {
      return null;
    }
    return Times.parse(text)
        .orElseThrow(
            () ->
                Problem.invalid(
                    name
                        + " must be a time in the years 0000 to 9999, such as 2026-05-01T00:00:00Z"));
  }

  private Answer page(Call call) {
    Slice<Entry> slice = audit.page(filter(call), call.text("cursor"), call.limit(200, 50));
    return Answer.ok(
        new Page(slice.items().stream().map(EntryView::of).toList(), slice.nextCursor()));
  }
}
