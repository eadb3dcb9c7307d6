package io.kodama.feature.scheduled;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.MessageFields;
import io.kodama.core.api.MessageRoutes.SendMessageRequest;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Viewer;
import io.kodama.feature.scheduled.ScheduledMessage.State;
import io.kodama.feature.scheduled.ScheduledMessageStore.WriteResult;
import io.kodama.feature.scheduled.SeriesPlanner.Plan;
import io.kodama.feature.scheduled.repeat.RepeatFields;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Manages the caller's scheduled messages. */
public record ScheduledMessageRoutes(
    ScheduledMessageStore store,
    IntakeCheck intake,
    SeriesPlanner planner,
    ApiRateLimits limits,
    InstantSource clock,
    Consumer<UserId> onChange)
    implements Routes {

  private static final String ITEM_PATH = "/scheduled/:scheduled_id";

  /** The fields that a request has in addition to those of a message. */
  public record ScheduleRequest(
      @Nullable String roomId, @Nullable String sendAt, @Nullable RepeatFields repeat) {}

  public record EditRequest(
      @Nullable String content, @Nullable String sendAt, @Nullable RepeatFields repeat) {}

  public record PreviewRequest(@Nullable RepeatFields repeat) {}

  record ListResponse(
      List<ObjectNode> scheduled,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/scheduled", Permission.READ, this::list),
        Endpoint.of("POST", "/scheduled", Permission.WRITE, this::create)
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("POST", "/scheduled/preview", Permission.READ, this::preview)
            .notAudited(Exemption.READ_ONLY),
        Endpoint.of("PATCH", ITEM_PATH, Permission.WRITE, this::edit)
            .readOnly(readOnlyFields())
            .notAudited(Exemption.CONVERSATION),
        Endpoint.of("DELETE", ITEM_PATH, Permission.WRITE, this::cancel)
            .notAudited(Exemption.CONVERSATION));
  }

  private ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate(
            "scheduled_id poll request note "
                + MessageFields.SEND_OPTIONS
                + " state reason user_id previous_author_id")
        .equivalentIf(MessageFields::isSameOption)
        .readWith(
            request ->
                ApiResponse.ok(
                    ScheduledMessageJson.afterChange(
                        request.viewer(), messageInPath(request), null)));
  }

  @Override
  public List<Part> parts() {
    return List.of(
        new Part(Part.Host.USER_STATE, "scheduled", "/scheduled", Map.of("limit", "200")));
  }

  private ApiResponse list(ApiRequest request) {
    Slice<ObjectNode> page =
        ScheduledMessageJson.view(
            store.list(request.userId(), request.queryText("cursor"), request.limit(200, 50)));
    return ApiResponse.ok(new ListResponse(page.items(), page.nextCursor()));
  }

  private ApiResponse preview(ApiRequest request) {
    RepeatFields repeat = request.body(PreviewRequest.class).repeat();
    return ApiResponse.ok(planner.plan(RequestFields.required(repeat, "repeat")));
  }

  private ApiResponse create(ApiRequest request) {
    ScheduleRequest schedule = request.body(ScheduleRequest.class);
    SendMessageRequest body = SendMessageRequest.read(request);
    UserId user = request.userId();
    RoomId room =
        RequestFields.room(RequestFields.required(schedule.roomId(), "room_id"), "room_id");
    MessageSubmission submission = body.toSubmission(room, user, intake.stores().profiles());
    MessageKey key = new MessageKey(room, user, submission.clientId());
    limits.checkMessageChange(user);
    Optional<ScheduledMessage> existing = store.find(key);
    if (existing.isPresent()) {
      return repeated(request.viewer(), existing.get(), body);
    }

    Plan plan = plan(schedule);
    Instant sendAt = plan == null ? parseSendAt(schedule.sendAt()) : plan.next().getFirst();
    Object stored = plan == null ? body : SeriesBody.create(body, plan.repeat(), sendAt);
    intake.requireSendable(submission, user);
    String json = new String(ApiJson.write(stored), StandardCharsets.UTF_8);
    return switch (store.add(key, sendAt, json, submission.fileIds())) {
      case WriteResult.Written(ScheduledMessage added) -> {
        onChange.accept(user);
        yield ApiResponse.created(ScheduledMessageJson.view(added));
      }
      case WriteResult.Conflict() ->
          repeated(request.viewer(), store.find(key).orElseThrow(RoomAccess::notFound), body);
      case WriteResult.TooMany() -> throw tooMany();
    };
  }

  /** Returns null for a message that does not repeat. */
  private @Nullable Plan plan(ScheduleRequest schedule) {
    if (schedule.repeat() == null) {
      return null;
    }
    Plan plan = planner.plan(schedule.repeat());
    if (schedule.sendAt() != null) {
      throw sendAtOfSeries();
    }
    store.database().versions().require(ScheduledMessagesFeature.REPEAT);
    return plan;
  }

  private static ApiException sendAtOfSeries() {
    return ApiException.invalid(
        "send_at cannot be set for a repeating message. Set repeat instead.");
  }

  /** The body of a sent or cancelled message is not kept, so the response echoes the request. */
  private static ApiResponse repeated(
      Viewer viewer, ScheduledMessage message, SendMessageRequest body) {
    ObjectNode view =
        ScheduledMessageJson.afterChange(viewer, message, body.content())
            .put("client_id", body.clientId());
    if (!message.isEditable()) {
      view.put("content", Objects.requireNonNullElse(body.content(), ""));
    }
    return ApiResponse.ok(view);
  }

  private ApiResponse edit(ApiRequest request) {
    EditRequest edit = request.body(EditRequest.class);
    limits.checkMessageChange(request.userId());
    ScheduledMessage message = messageInPath(request);
    if (!message.isEditable()) {
      throw notEditable(message);
    }
    Plan plan = planner.replan(message, edit.repeat());
    if (plan != null) {
      store.database().versions().require(ScheduledMessagesFeature.REPEAT);
    }
    Instant sendAt = newSendAt(message, edit.sendAt());
    if (edit.content() != null) {
      checkContent(message, edit.content());
    } else if (plan != null && message.state() == State.FAILED) {
      // The text of a paused series can be another user's, or erased.
      checkContent(message, ScheduledMessageJson.bodyOf(message).path("content").asText());
    }
    return switch (store.edit(message, edit.content(), sendAt, plan)) {
      case WriteResult.Written(ScheduledMessage edited) -> {
        onChange.accept(request.userId());
        yield ApiResponse.ok(
            ScheduledMessageJson.afterChange(request.viewer(), edited, edit.content()));
      }
      case WriteResult.Conflict() -> throw notEditable(messageInPath(request));
      case WriteResult.TooMany() -> throw tooMany();
    };
  }

  /** A client may send back the time that it has read from a series. */
  private @Nullable Instant newSendAt(ScheduledMessage message, @Nullable String text) {
    if (text == null || message.repeat() == null) {
      return text == null ? null : parseSendAt(text);
    }
    if (!RequestFields.time(text, "send_at").equals(message.sendAt())) {
      throw sendAtOfSeries();
    }
    return null;
  }

  /** Missing rights do not prevent an edit, because the user may regain them in time. */
  private void checkContent(ScheduledMessage message, String content) {
    MessageSubmission submission =
        ScheduledMessageJson.toEditedSubmission(message, content, intake.stores().profiles());
    Optional<ApiException> error =
        intake
            .dryRun(submission, message.key().userId())
            .filter(e -> e.code() != Code.NOT_FOUND && e.code() != Code.NOT_ALLOWED);
    if (error.isPresent()) {
      throw error.get();
    }
    intake.requireApproval(submission, message.key().userId());
  }

  private ApiResponse cancel(ApiRequest request) {
    limits.checkMessageChange(request.userId());
    if (!store.cancel(messageInPath(request))) {
      throw notEditable(messageInPath(request));
    }
    onChange.accept(request.userId());
    return ApiResponse.noContent();
  }

  private ScheduledMessage messageInPath(ApiRequest request) {
    return store
        .find(request.userId(), request.idInPath("scheduled_id"))
        .orElseThrow(() -> ApiException.notFound("scheduled message"));
  }

  private Instant parseSendAt(@Nullable String text) {
    Instant time = RequestFields.required(RequestFields.optionalTime(text, "send_at"), "send_at");
    Instant now = clock.instant();
    if (!time.isAfter(now) || time.isAfter(now.atOffset(ZoneOffset.UTC).plusYears(1).toInstant())) {
      throw ApiException.invalid("send_at must be in the future and within a year");
    }
    return time;
  }

  private static ApiException notEditable(ScheduledMessage message) {
    return message.state() == State.CANCELLED
        ? ApiException.notFound("scheduled message")
        : ApiException.of(
            Code.SENT, "The message has already been sent. Edit or delete it in its room.");
  }

  static ApiException tooMany() {
    return ApiException.invalid(
        "You can have at most %d scheduled messages. Cancel one and try again."
            .formatted(ScheduledMessageStore.MAX_UNSENT));
  }
}
