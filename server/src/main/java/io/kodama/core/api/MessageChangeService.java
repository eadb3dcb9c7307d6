package io.kodama.core.api;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.MessageReceipt;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageRequest;
import io.kodama.model.MessageText;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.runtime.Hashes;
import io.kodama.platform.runtime.RequestBatcher;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to messages and signals them to the gateways. Concurrent changes in a room share
 * one transaction and one signal, because thousands of users may react to the same message.
 * Thread-safe and blocking.
 */
public final class MessageChangeService {

  private static final int BATCH_SIZE = 200;

  /** A busy room delays only the rooms in the same lane. */
  private static final int LANES = 4;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final MessageChangeStore store;
  private final RoomChangePublisher publisher;
  private final ApiRateLimits limits;
  private final TeamSettingsService teamSettings;
  private final MessageStore messages;
  private final RoomGuard guard;
  private final InstantSource clock;
  private final List<RequestBatcher<ChangeRequest, Outcome>> lanes;

  public MessageChangeService(
      CoreStores stores,
      RoomChangePublisher publisher,
      ApiRateLimits limits,
      TeamSettingsService teamSettings,
      InstantSource clock) {
    this.store = stores.changes();
    this.publisher = publisher;
    this.limits = limits;
    this.teamSettings = teamSettings;
    this.messages = stores.messages();
    this.guard = stores.guard();
    this.clock = clock;
    this.lanes =
        Stream.generate(
                () -> new RequestBatcher<ChangeRequest, Outcome>(BATCH_SIZE, _ -> 1, this::apply))
            .limit(LANES)
            .toList();
  }

  /**
   * Applies a change on behalf of a room member and returns the updated message. Throws a {@link
   * ApiException} if the change is rejected.
   */
  public Message submit(Membership member, long seq, Change change) {
    return submitAs(ActingAs.of(member.role()), member, seq, change);
  }

  /** Changes the message in the request's path, unless it fails the request's precondition. */
  public Message submit(Membership member, ApiRequest request, Change change) {
    return submitAs(
        RoomGuard.actorFor(request.caller(), member),
        request.caller().isBackend(),
        member,
        request.seqInPath(),
        request.expectedMessageId(),
        change);
  }

  /** Returns a message as the caller sees it, or a receipt if the caller may not read. */
  public ApiResponse toResponse(ApiRequest request, Message message) {
    return toResponse(request, message, "");
  }

  /**
   * @param sentText the text of the request, which a receipt repeats
   */
  ApiResponse toResponse(ApiRequest request, Message message, String sentText) {
    Viewer viewer = request.viewer();
    return ApiResponse.ok(
        viewer.mayRead() ? personalize(viewer, message) : MessageReceipt.of(message, sentText));
  }

  Message personalize(Viewer viewer, Message message) {
    return store.withOwnReactions(viewer, List.of(message)).getFirst();
  }

  /** Like {@link #submit}, for an incoming webhook or a bot that manages the room. */
  public Message submitAs(ActingAs actor, Membership member, long seq, Change change) {
    return submitAs(actor, false, member, seq, null, change);
  }

  private Message submitAs(
      ActingAs actor,
      boolean isBackend,
      Membership member,
      long seq,
      @Nullable MessageId expectedId,
      Change change) {
    UserId user = member.userId();
    limits.checkMessageChange(user);
    Room room = member.room();
    boolean mayPost = guard.allows(room, user, actor, new RoomAction.Post(""));
    boolean promotes = !mayPost && change instanceof Change.Pin && isOwnOrInThread(member, seq);
    guard.require(room, user, actor, toAction(change, promotes));
    // The check needs a query, so it runs only where its result can matter.
    boolean isModerator =
        (actor == ActingAs.BACKEND || member.role() != Role.MEMBER)
            && (change instanceof Change.Delete
                || change instanceof Change.ClosePoll
                || change instanceof Change.RemoveRequest
                || change instanceof Change.RemoveLinks)
            && (actor == ActingAs.BACKEND
                ? guard.allows(room, user, actor, new RoomAction.Moderate())
                : guard.allows(member, new RoomAction.Moderate()));
    if (!isBackend && !isModerator) {
      new BackendMessageGuard(guard.rules(), messages).require(member, seq, change);
    }
    // The final text of a stream completes a message that the bot was allowed to send.
    boolean mayAddMentions = mayPost || change instanceof Change.FinishStream;
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    return submit(
        new ChangeRequest(
            room.roomId(),
            seq,
            user,
            change,
            isModerator,
            mayAddMentions,
            notBefore(change, now),
            now,
            expectedId));
  }

  private boolean isOwnOrInThread(Membership member, long seq) {
    return messages.readRange(member.room().roomId(), seq, seq, 1).stream()
        .anyMatch(one -> one.userId().equals(member.userId()) || !one.placement().isShownInRoom());
  }

  private static RoomAction toAction(Change change, boolean promotes) {
    return switch (change) {
      case Change.Edit edit -> new RoomAction.Edit(edit.content(), List.of(), null);
      case Change.ReplaceData replace -> new RoomAction.Edit(replace.content(), List.of(), null);
      case Change.BotUpdate(var content, var buttons, var source, _) ->
          new RoomAction.Edit(content, buttons, source);
      case Change.FinishStream(var content, var buttons, var source, _, _) ->
          new RoomAction.Edit(content, buttons, source);
      case Change.React(String reaction, boolean on) ->
          on ? new RoomAction.React(reaction) : new RoomAction.Retract();
      case Change.Pin(boolean on) -> on ? new RoomAction.Pin(promotes) : new RoomAction.Unpin();
      case Change.Response response ->
          response.choices() != 0 ? new RoomAction.Respond() : new RoomAction.Retract();
      case Change.SetRequest _, Change.ShareAsNote _ -> new RoomAction.Post("");
      case Change.RespondToRequest _ -> new RoomAction.Respond();
      case Change.Delete _, Change.ClosePoll _, Change.RemoveLinks _, Change.RemoveRequest _ ->
          new RoomAction.Retract();
      case Change.SetLinks _,
          Change.SetBlocks _,
          Change.Erase _,
          Change.EraseVoter _,
          Change.UpdateFile _,
          Change.ReturnRequest _ ->
          throw new IllegalArgumentException("Only the server makes this change: " + change);
    };
  }

  /** Deletes a message for a server administrator, who need not be a member of the room. */
  public void deleteAsAdministrator(Message message, AuditEvent event) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    applyAudited(
        _ -> Optional.of(event),
        new ChangeRequest(
            message.roomId(),
            message.seq(),
            message.userId(),
            new Change.Delete(),
            true,
            Instant.EPOCH,
            now));
  }

  /** Returns the creation time of the oldest message that the change may apply to. */
  private Instant notBefore(Change change, Instant now) {
    Duration window =
        change instanceof Change.Edit || change instanceof Change.ReplaceData
            ? teamSettings.current().editWindow()
            : Duration.ZERO;
    return window.isZero() ? Instant.EPOCH : now.minus(window);
  }

  /**
   * Bypasses the batches, so that the audit log entry is written for this caller and with the
   * change.
   */
  private Message applyAudited(
      Function<Message, Optional<AuditEvent>> event, ChangeRequest requested) {
    Outcome outcome =
        store.apply(
            requested,
            message ->
                AuditLogWriter.writing(
                    event.apply(message).stream()
                        .map(
                            one ->
                                one.aboutMessage(message.roomId(), message.userId(), message.seq()))
                        .toList(),
                    clock.instant()));
    publish(List.of(outcome));
    return toMessage(outcome);
  }

  private Message submit(ChangeRequest requested) {
    if (requested.isModerator() && requested.change() instanceof Change.Delete) {
      return applyAudited(
          message ->
              message.userId().equals(requested.userId())
                  ? Optional.empty()
                  : Optional.of(Action.MESSAGE_DELETED.on(message.messageId())),
          requested);
    }
    if (requested.change() instanceof Change.RespondToRequest(var status, _)
        && status.isDecision()) {
      return applyAudited(message -> Optional.of(decision(message, status)), requested);
    }
    Outcome outcome;
    try {
      outcome = lanes.get(Math.floorMod(requested.roomId().hashCode(), LANES)).submit(requested);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiException.busy("The server is shutting down. Try again later.", RETRY_AFTER);
    }
    return toMessage(outcome);
  }

  /** The hash proves which text was decided on, and the log keeps no text of a message. */
  private static AuditEvent decision(Message message, MessageRequest.Status status) {
    byte[] hash = Hashes.sha256().digest(message.content().getBytes(StandardCharsets.UTF_8));
    return (status == MessageRequest.Status.APPROVED
            ? Action.REQUEST_APPROVED
            : Action.REQUEST_DECLINED)
        .on(message.messageId())
        .with("content_sha256", HexFormat.of().formatHex(hash));
  }

  private static Message toMessage(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done(Message message) -> message;
      case Outcome.Conflict(Message message) -> throw ApiException.editConflict(message);
      case Outcome.Rejected(RejectionReason refusal) -> throw toProblem(refusal);
    };
  }

  private List<Outcome> apply(List<ChangeRequest> requested) {
    return publish(store.apply(requested));
  }

  private List<Outcome> publish(List<Outcome> outcomes) {
    Map<RoomId, Long> revs = new HashMap<>();
    for (Outcome outcome : outcomes) {
      if (outcome instanceof Outcome.Done(Message message) && message.revision().rev() > 0) {
        revs.merge(message.roomId(), message.revision().rev(), Math::max);
      }
    }
    revs.forEach((room, rev) -> publisher.publishSignal(new RoomSignal.MessagesChanged(room, rev)));
    return outcomes;
  }

  private static ApiException toProblem(RejectionReason refusal) {
    return switch (refusal) {
      case NO_MESSAGE -> ApiException.notFound("message");
      case NOT_ALLOWED ->
          ApiException.notAllowed(
              "Only the author can edit this message. The author or a room admin can delete it.");
      case CALL_SUMMARY ->
          ApiException.notAllowed("The summary of a call cannot be edited, only deleted.");
      case TOO_LATE ->
          ApiException.notAllowed("The time limit for editing this message has passed.");
      case NAMES_TOO_MANY ->
          ApiException.notAllowed(Reason.NAMES_TOO_MANY.text())
              .withReason(ErrorReason.MENTION_LIMIT);
      case TOO_LONG -> ApiException.of(Code.TOO_LARGE, Reason.TOO_LONG.text());
      case BLANK -> ApiException.invalid("content must contain visible characters");
      case DELETED -> ApiException.of(Code.DELETED, "The message was deleted.");
      case HAS_RESPONSES ->
          ApiException.of(
              Code.HAS_RESPONSES,
              "A message with votes, confirmations or approvals cannot be edited. Send a new message.");
      case TEXT_CHANGED ->
          ApiException.of(
              Code.CHANGED, "The message was edited. Read it again before you respond.");
      case ALREADY_VOTED ->
          ApiException.of(
              Code.ALREADY_VOTED,
              "This credential cannot change the user's anonymous vote. Use the one that voted.");
      case NO_POLL -> ApiException.invalid("The message has no poll.");
      case POLL_CLOSED -> ApiException.of(Code.CLOSED, "The poll is closed.");
      case BAD_VOTE ->
          ApiException.invalid(
              "options must be indexes of the poll's options, and only one unless it allows several");
      case CANNOT_CLOSE ->
          ApiException.notAllowed("Only the author or a room admin can close this poll.");
      case CANNOT_CONFIRM ->
          ApiException.invalid(
              "You can confirm only another user's message that asks for confirmation.");
      case OTHER_KIND ->
          ApiException.invalid("This kind of message cannot become a task, an approval or a note.");
      case NOT_REQUESTER ->
          ApiException.notAllowed(
              "Only the author can ask for approval, and only the requester can change this request.");
      case NOT_ASSIGNEE ->
          ApiException.notAllowed("This message has no request that is assigned to you.");
      case BAD_RESPONSE ->
          ApiException.invalid(
              "status must be done or open for a task, and approved or declined for an approval");
      case DECIDED ->
          ApiException.of(
              Code.HAS_RESPONSES,
              "An approver has already decided, and a decision is final. Send a new request.");
      case NOTE_READ_ONLY ->
          ApiException.notAllowed("Only members who may post in this room can edit its notes.");
      case NOTE_TOO_LONG ->
          ApiException.of(
              Code.TOO_LARGE,
              "content of a note must have at most " + MessageText.MAX_OTHER_BYTES + " bytes");
      case REV_REQUIRED -> ApiException.invalid("rev is required to edit a shared note");
      case TOO_MANY_REACTIONS ->
          ApiException.invalid(
              "A message can have at most "
                  + MessageChangeRules.MAX_REACTIONS
                  + " different reactions.");
      case TOO_MANY_PINS ->
          ApiException.invalid(
              "A room can have at most " + MessageChangeRules.MAX_PINS + " pinned messages.");
    };
  }
}
