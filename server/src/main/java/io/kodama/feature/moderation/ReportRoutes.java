package io.kodama.feature.moderation;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.feature.moderation.ReportStore.Report;
import io.kodama.feature.moderation.ReportStore.State;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Lets members report messages, and server administrators work through the reports. */
public record ReportRoutes(
    ReportStore reports,
    CoreStores stores,
    RoomAccess access,
    MessageChangeService changes,
    ApiRateLimits limits,
    LongSupplier ids,
    InstantSource clock)
    implements Routes {
  private static final int MAX_REASON_LENGTH = 1_000;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms/:room_id/messages/:seq/report", USER_WRITE, this::create)
            .audited(Action.MESSAGE_REPORTED),
        Endpoint.of("GET", "/admin/reports", ADMIN_READ, this::list),
        Endpoint.of("PATCH", "/admin/reports/:report_id", ADMIN_MANAGE, this::update)
            .readOnly(readOnlyFields())
            .audited(Action.REPORT_CLOSED, Action.REPORT_REOPENED),
        Endpoint.of(
                "DELETE", "/admin/reports/:report_id/message", ADMIN_MANAGE, this::deleteMessage)
            .audited(Action.REPORTED_MESSAGE_DELETED));
  }

  private ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate("report_id room_id seq author_id reporter_id reason created_at")
        .changing("room_name content message responses")
        .readWith(this::get);
  }

  /** The body that creates a report. */
  public record ReportRequest(@Nullable String reason) {}

  record ReportReceipt(String reportId) {}

  /** The body that closes or reopens a report. */
  public record ReportUpdate(@Nullable String state) {}

  record Page(
      List<Report> reports,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  private ApiResponse create(ApiRequest request) {
    UserId reporter = request.userId();
    access.requireMember(request.roomInPath(), reporter);
    String reason = parseReason(request.body(ReportRequest.class).reason());
    limits.checkMessageChange(reporter);
    Message message =
        stores
            .messages()
            .find(request.roomInPath(), request.seqInPath())
            .filter(request::expects)
            .orElseThrow(() -> ApiException.notFound("message"));
    long id = ids.getAsLong();
    if (!message.isDeleted()
        && reports.add(id, message, reporter, reason, request.actor(), clock.instant())) {
      return ApiResponse.created(new ReportReceipt(Long.toString(id)));
    }
    return reports
        .findId(message, reporter)
        .map(existing -> ApiResponse.ok(new ReportReceipt(existing)))
        .orElseThrow(() -> ApiException.of(Code.DELETED, "The message was deleted."));
  }

  private static String parseReason(@Nullable String text) {
    String reason = RequestFields.required(text, "reason");
    if (reason.codePointCount(0, reason.length()) > MAX_REASON_LENGTH
        || MessageText.check(null, reason) != MessageText.Check.OK
        || MessageText.isBlank(null, reason)) {
      throw ApiException.invalid(
          "reason must have 1 to " + MAX_REASON_LENGTH + " characters of visible text");
    }
    return reason;
  }

  private ApiResponse list(ApiRequest request) {
    String state = request.queryText("state");
    Slice<Report> page =
        reports.list(
            state == null ? State.OPEN : parseState(state),
            request.queryText("cursor"),
            request.limit(200, 50));
    return ApiResponse.ok(new Page(page.items(), page.nextCursor()));
  }

  private ApiResponse update(ApiRequest request) {
    State state = parseState(request.body(ReportUpdate.class).state());
    reports.setState(request.idInPath("report_id"), state, request.actor(), clock.instant());
    return get(request);
  }

  private ApiResponse get(ApiRequest request) {
    Report report = requireReport(request);
    return ApiResponse.ok(request.caller().mayRead() ? report : report.withoutText());
  }

  private ApiResponse deleteMessage(ApiRequest request) {
    Report report = requireReport(request);
    Optional<Message> message =
        stores
            .rooms()
            .find(report.roomId())
            .flatMap(room -> stores.messages().find(room.roomId(), report.seq()));
    if (message.isPresent() && !message.get().isDeleted()) {
      changes.deleteAsAdministrator(
          message.get(), Action.REPORTED_MESSAGE_DELETED.on(report.reportId()));
    }
    return ApiResponse.noContent();
  }

  private Report requireReport(ApiRequest request) {
    return reports
        .find(request.idInPath("report_id"))
        .orElseThrow(() -> ApiException.notFound("report"));
  }

  private static State parseState(@Nullable String text) {
    return switch (RequestFields.required(text, "state")) {
      case "open" -> State.OPEN;
      case "closed" -> State.CLOSED;
      default -> throw ApiException.invalid("state must be open or closed");
    };
  }
}
