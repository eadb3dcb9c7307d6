package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditAction;
import io.kodama.core.audit.AuditEvent.FieldChange;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Entry;
import io.kodama.core.audit.AuditStore.Filter;
import io.kodama.core.feature.Feature;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.model.RoomId;
import io.kodama.model.Times;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the audit log. */
record AuditRoutes(AuditStore audit, List<Feature> features) implements Routes {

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
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String detail,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String operation,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UserId issuerId,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<AuditStore.RoomName> rooms,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FieldChange> changes,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int repeats,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant lastRepeatedAt) {

    static EntryView of(Entry entry) {
      return new EntryView(
          entry.timestamp(),
          entry.actor().userId(),
          entry.actor().application(),
          entry.action(),
          entry.target(),
          entry.actor().address(),
          describe(entry),
          entry.operation(),
          entry.issuerId(),
          entry.rooms(),
          entry.changes(),
          entry.repeats(),
          entry.lastRepeatedAt());
    }

    /**
     * Without a stored detail, summarizes the changes and rooms for clients that show only the
     * detail.
     */
    private static @Nullable String describe(Entry entry) {
      String summary =
          Stream.concat(
                  entry.changes().stream().map(FieldChange::describe),
                  entry.rooms().stream().map(room -> "room_id: " + room.roomId()))
              .collect(Collectors.joining("; "));
      return entry.detail() != null || summary.isEmpty() ? entry.detail() : summary;
    }
  }

  record Page(
      List<EntryView> entries,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  private Filter parseFilter(ApiRequest request) {
    String userId = request.queryText("user_id");
    String roomId = request.queryText("room_id");
    String action = request.queryText("action");
    String excluded = request.queryText("exclude");
    return new Filter(
        userId == null ? null : RequestFields.user(userId, "user_id"),
        roomId == null
            ? null
            : RoomId.parse(roomId)
                .orElseThrow(() -> ApiException.invalid("room_id must be the ID of a room")),
        action == null ? null : knownAction(action, "action"),
        excluded == null
            ? List.of()
            : Stream.of(excluded.split(",", -1)).map(one -> knownAction(one, "exclude")).toList(),
        parseTime(request, "since"),
        parseTime(request, "until"));
  }

  private String knownAction(String text, String parameter) {
    Stream<AuditAction> ofFeatures = features.stream().flatMap(one -> one.auditActions().stream());
    if (Stream.concat(Stream.of(Action.values()), ofFeatures)
        .map(AuditAction::id)
        .noneMatch(text::equals)) {
      throw ApiException.invalid(
          parameter + " must name an audit action, such as settings_changed");
    }
    return text;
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
