package io.kodama.feature.integrations.interactions;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.protocol.EphemeralFrame;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.model.Button;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends a bot's message to the open connections of one member, at most once. The message is not
 * stored, so the state of its buttons travels with it in a signed token. Thread-safe and blocking.
 */
public final class EphemeralMessageService {

  private static final Duration BUTTON_LIFETIME = Duration.ofDays(1);

  /** Half of the largest request body, which must also hold the values of the controls. */
  private static final int MAX_BUTTON_TOKEN_LENGTH = 128 * 1024;

  private final CoreServices core;
  private final ApiContext api;
  private final BotAccess access;
  private final BotTickets<ButtonState> buttonTokens;

  /**
   * @param buttonData text by button ID, which is returned in a {@link Press}
   * @param source the Slack message from which the content was converted, or null
   * @param blocks the layout for clients as JSON, or null
   * @param controls text that describes the controls of the blocks and is returned in the token;
   *     null if there are none
   */
  public record Content(
      String markdown,
      List<Button> buttons,
      Map<String, String> buttonData,
      @Nullable String source,
      @Nullable String blocks,
      @Nullable String controls) {
    Content(String markdown, List<Button> buttons) {
      this(markdown, buttons, Map.of(), null, null, null);
    }
  }

  /** A press of a button on an ephemeral message. */
  public record Press(
      Bot bot,
      EphemeralAddress message,
      Button button,
      @Nullable String data,
      @Nullable String controls) {}

  /** The contents of a button token. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ButtonState(
      EphemeralAddress message,
      Map<String, String> labels,
      Map<String, String> data,
      @Nullable String controls) {}

  /** A message whose token its recipient has returned. */
  public record Received(Bot bot, ButtonState state) {

    public EphemeralAddress address() {
      return state.message();
    }

    /** Returns empty unless the message has this button. */
    public Optional<Press> press(String buttonId) {
      return Optional.ofNullable(state.labels().get(buttonId))
          .map(
              label ->
                  new Press(
                      bot,
                      address(),
                      new Button(buttonId, label, null),
                      state.data().get(buttonId),
                      state.controls()));
    }
  }

  public EphemeralMessageService(CoreServices core, ApiContext api, BotAccess access) {
    this.access = access;
    this.core = core;
    this.api = api;
    this.buttonTokens =
        new BotTickets<>(
            access.bots(),
            core.accessTokens().signer("kodama-buttons+jwt"),
            ButtonState.class,
            BUTTON_LIFETIME,
            core.clock());
  }

  /**
   * Sends a new message.
   *
   * @param bot the sender, whose write right and access to the room the caller has checked
   * @throws ApiException {@code not_found} if the recipient is not a member, and otherwise as for a
   *     stored message
   */
  public EphemeralAddress send(
      UserId bot, Room room, UserId recipient, @Nullable Long threadSeq, Content content) {
    if (api.access().rooms().findMembership(room.roomId(), recipient).isEmpty()) {
      throw ApiException.notFound("member");
    }
    if (!new Placement(null, threadSeq, false, false).isWithin(room.lastSeq())) {
      throw MessageSubmitter.toProblem(Reason.NO_SUCH_MESSAGE);
    }
    EphemeralAddress address =
        new EphemeralAddress(
            core.ids().getAsLong(),
            core.clock().millis(),
            room.roomId().value(),
            recipient.value(),
            threadSeq);
    replace(bot, room, address, content);
    return address;
  }

  public void replace(UserId bot, Room room, EphemeralAddress address, Content content) {
    api.access()
        .guard()
        .require(
            room,
            bot,
            ActingAs.USER,
            new RoomAction.ShowEphemeral(content.markdown(), content.buttons(), content.source()));
    Reason rejection = validate(content.markdown());
    if (rejection != null) {
      throw MessageSubmitter.toProblem(rejection);
    }
    publish(bot, address, content);
  }

  public void remove(UserId bot, EphemeralAddress address) {
    publish(bot, address, new Content("", List.of()));
  }

  /** Returns empty unless the token is valid, was sent to this member, and its bot is available. */
  public Optional<Received> find(Membership member, String buttonToken) {
    RoomId room = member.room().roomId();
    return buttonTokens
        .read(buttonToken)
        .map(ticket -> new Received(ticket.bot(), ticket.state()))
        .filter(
            found ->
                found.address().roomId().equals(room)
                    && found.address().recipientId().equals(member.userId())
                    && access.mayInteract(found.bot(), room, member.userId()));
  }

  private static @Nullable Reason validate(String text) {
    if (VisibleText.isBlank(text)) {
      return Reason.EMPTY;
    }
    return switch (MessageText.checkLong(text)) {
      case OK -> null;
      case EMPTY -> Reason.EMPTY;
      case TOO_LONG -> Reason.TOO_LONG;
      case NOT_TEXT -> Reason.NOT_TEXT;
    };
  }

  private void publish(UserId bot, EphemeralAddress address, Content content) {
    Duration retryAfter = api.limits().tryAcquireMessage(bot);
    if (retryAfter != null) {
      throw ApiException.rateLimited(retryAfter);
    }
    EphemeralFrame frame =
        new EphemeralFrame(
            address.roomId(),
            address.ephemeralId(),
            bot,
            content.markdown(),
            address.timestamp(),
            address.threadSeq(),
            content.buttons(),
            content.buttons().isEmpty() && content.controls() == null
                ? null
                : buttonToken(bot, address, content),
            content.blocks());
    String json = new String(frame.encode(), StandardCharsets.UTF_8);
    api.roomChanges()
        .publishSignal(new RoomSignal.Ephemeral(address.roomId(), address.recipientId(), json));
  }

  private String buttonToken(UserId bot, EphemeralAddress address, Content content) {
    Map<String, String> labels =
        content.buttons().stream().collect(Collectors.toMap(Button::id, Button::label));
    String token =
        buttonTokens.issue(
            bot, new ButtonState(address, labels, content.buttonData(), content.controls()));
    if (token.length() > MAX_BUTTON_TOKEN_LENGTH) {
      throw ApiException.of(
          Code.TOO_LARGE,
          "The controls are too large for an ephemeral message. Shorten their values.");
    }
    return token;
  }
}
