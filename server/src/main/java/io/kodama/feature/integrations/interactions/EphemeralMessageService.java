package io.kodama.feature.integrations.interactions;

import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.protocol.EphemeralFrame;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.model.Button;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Room;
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
  private static final int MAX_BUTTON_TOKEN_LENGTH = 64 * 1024;

  private final CoreServices core;
  private final ApiContext api;
  private final BotTickets<ButtonState> buttonTokens;

  /**
   * @param buttonData text by button ID, which is returned in a {@link Press}
   * @param source the Slack message from which the content was converted, or null
   */
  public record Content(
      String markdown,
      List<Button> buttons,
      Map<String, String> buttonData,
      @Nullable String source) {
    Content(String markdown, List<Button> buttons) {
      this(markdown, buttons, Map.of(), null);
    }
  }

  /** A press of a button on an ephemeral message. */
  public record Press(Bot bot, EphemeralAddress message, Button button, @Nullable String data) {}

  record ButtonState(
      EphemeralAddress message, Map<String, String> labels, Map<String, String> data) {}

  public EphemeralMessageService(CoreServices core, ApiContext api, BotService bots) {
    this.core = core;
    this.api = api;
    this.buttonTokens =
        new BotTickets<>(
            bots,
            core.accessTokens().signer("kodama-buttons+jwt"),
            ButtonState.class,
            BUTTON_LIFETIME,
            core.clock());
  }

  /**
   * Sends a new message.
   *
   * @param bot the sender, whose write right the caller has checked
   * @throws ApiException {@code not_found} if the recipient is not a member, and otherwise as for a
   *     stored message
   */
  public EphemeralAddress send(
      Membership bot, UserId recipient, @Nullable Long threadSeq, Content content) {
    Room room = bot.room();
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
    replace(bot, address, content);
    return address;
  }

  public void replace(Membership bot, EphemeralAddress address, Content content) {
    api.access()
        .guard()
        .require(
            bot,
            new RoomAction.ShowEphemeral(content.markdown(), content.buttons(), content.source()));
    Reason rejection = validate(content.markdown());
    if (rejection != null) {
      throw MessageSubmitter.toProblem(rejection);
    }
    publish(bot.userId(), address, content);
  }

  public void remove(Membership bot, EphemeralAddress address) {
    publish(bot.userId(), address, new Content("", List.of()));
  }

  /** Returns empty unless the token is valid, was sent to this member and has this button. */
  public Optional<Press> findPress(Membership member, String buttonToken, String buttonId) {
    BotTickets.Ticket<ButtonState> ticket = buttonTokens.read(buttonToken).orElse(null);
    if (ticket == null) {
      return Optional.empty();
    }
    ButtonState state = ticket.state();
    EphemeralAddress message = state.message();
    String label = state.labels().get(buttonId);
    if (label == null
        || !message.roomId().equals(member.room().roomId())
        || !message.recipientId().equals(member.userId())) {
      return Optional.empty();
    }
    return Optional.of(
        new Press(
            ticket.bot(), message, new Button(buttonId, label, null), state.data().get(buttonId)));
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
            content.buttons().isEmpty() ? null : buttonToken(bot, address, content));
    String json = new String(frame.encode(), StandardCharsets.UTF_8);
    api.roomChanges()
        .publishSignal(new RoomSignal.Ephemeral(address.roomId(), address.recipientId(), json));
  }

  private String buttonToken(UserId bot, EphemeralAddress address, Content content) {
    Map<String, String> labels =
        content.buttons().stream().collect(Collectors.toMap(Button::id, Button::label));
    String token = buttonTokens.issue(bot, new ButtonState(address, labels, content.buttonData()));
    if (token.length() > MAX_BUTTON_TOKEN_LENGTH) {
      throw ApiException.of(Code.TOO_LARGE, "The values of the buttons are too long.");
    }
    return token;
  }
}
