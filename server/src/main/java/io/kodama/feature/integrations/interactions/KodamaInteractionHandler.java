package io.kodama.feature.integrations.interactions;

import static io.kodama.feature.integrations.interactions.BotCalls.asBotFailure;
import static io.kodama.feature.integrations.interactions.BotCalls.botError;
import static io.kodama.feature.integrations.interactions.BotCalls.requireWriteRight;

import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.RequestFields.ButtonFields;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Content;
import io.kodama.feature.integrations.interactions.EphemeralMessageService.Press;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Calls bots and incoming webhooks in Kodama's own format. The response is shown to the caller,
 * posted to the room, or applied to the message.
 */
public record KodamaInteractionHandler(
    BotCalls calls,
    RoomAccess access,
    MessageSubmitter submitter,
    MessageChangeService changes,
    EphemeralMessageService ephemeral,
    InstantSource clock)
    implements InteractionHandler {

  /** The request sent to an integration. */
  record BotRequest(String type, Instant timestamp, Object data) {}

  record CommandPayload(
      RoomId roomId,
      UserId userId,
      String username,
      String displayName,
      String command,
      String text) {}

  record ButtonPayload(
      RoomId roomId,
      long seq,
      String messageId,
      String button,
      String label,
      String content,
      UserId userId,
      String username,
      String displayName) {}

  record EphemeralButtonPayload(
      RoomId roomId,
      String ephemeralId,
      String button,
      String label,
      UserId userId,
      String username,
      String displayName) {}

  /**
   * An integration's response.
   *
   * @param to for a command, {@code caller} or {@code room}
   * @param buttons for a command, the buttons of the message posted to the room
   * @param message for a button, the new state of its message
   */
  record BotResponse(
      @Nullable String text,
      @Nullable String to,
      @Nullable List<@Nullable ButtonFields> buttons,
      @Nullable MessageUpdate message) {

    static final BotResponse EMPTY = new BotResponse(null, null, null, null);
  }

  /**
   * @param content null to keep the content, or to remove an ephemeral message
   * @param buttons null to remove the buttons
   */
  record MessageUpdate(@Nullable String content, @Nullable List<@Nullable ButtonFields> buttons) {}

  @Override
  public Reply runCommand(Interaction interaction, Bot bot, Command command, String text) {
    Room room = interaction.room();
    User user = interaction.user();
    CommandPayload data =
        new CommandPayload(
            room.roomId(),
            user.userId(),
            user.username(),
            user.displayName(),
            command.name(),
            text);
    BotResponse response = callBot(bot.callback(), user, "command", data);
    return switch (response.to()) {
      case "room" -> {
        postToRoom(bot, room.roomId(), response);
        yield Reply.NONE;
      }
      case null -> new Reply(response.text());
      case "caller" -> new Reply(response.text());
      default -> throw botError("The bot's response is invalid: to must be caller or room");
    };
  }

  private void postToRoom(Bot bot, RoomId room, BotResponse response) {
    requireWriteRight(bot);
    try {
      String text = RequestFields.required(response.text(), "text");
      submitter.send(
          new MessageSubmission(
              room,
              UUID.randomUUID(),
              null,
              text,
              Placement.PLAIN,
              List.of(),
              RequestFields.buttons(response.buttons())),
          bot.userId());
    } catch (ApiException e) {
      throw asBotFailure(e);
    }
  }

  @Override
  public Reply pressButton(Interaction interaction, Bot bot, Message message, Button button) {
    BotResponse response = sendPress(bot.callback(), interaction.user(), message, button);
    if (response.message() != null) {
      requireWriteRight(bot);
      updateMessage(ActingAs.USER, message, response.message());
    }
    return new Reply(response.text());
  }

  /** Like {@link #pressButton}, for a message of an incoming webhook. */
  public Reply pressWebhookButton(
      Interaction interaction,
      @Nullable CallbackEndpoint endpoint,
      Message message,
      Button button) {
    BotResponse response = sendPress(endpoint, interaction.user(), message, button);
    if (response.message() != null) {
      updateMessage(ActingAs.INCOMING_WEBHOOK, message, response.message());
    }
    return new Reply(response.text());
  }

  private BotResponse sendPress(
      @Nullable CallbackEndpoint endpoint, User user, Message message, Button button) {
    ButtonPayload data =
        new ButtonPayload(
            message.roomId(),
            message.seq(),
            message.messageId().toString(),
            button.id(),
            button.label(),
            message.content(),
            user.userId(),
            user.username(),
            user.displayName());
    return callBot(endpoint, user, "button", data);
  }

  private void updateMessage(ActingAs actor, Message message, MessageUpdate update) {
    try {
      changes.submitAs(
          actor,
          access.requireMember(message.roomId(), message.userId()),
          message.seq(),
          new Change.BotUpdate(update.content(), RequestFields.buttons(update.buttons())));
    } catch (ApiException e) {
      if (e.code() != Code.DELETED && e.code() != Code.NOT_FOUND) {
        throw asBotFailure(e);
      }
    }
  }

  @Override
  public Reply pressEphemeralButton(Interaction interaction, Press press) {
    User user = interaction.user();
    EphemeralButtonPayload data =
        new EphemeralButtonPayload(
            press.message().roomId(),
            press.message().ephemeralId(),
            press.button().id(),
            press.button().label(),
            user.userId(),
            user.username(),
            user.displayName());
    BotResponse response = callBot(press.bot().callback(), user, "button", data);
    if (response.message() != null) {
      requireWriteRight(press.bot());
      updateEphemeralMessage(press, response.message());
    }
    return new Reply(response.text());
  }

  private void updateEphemeralMessage(Press press, MessageUpdate update) {
    Membership bot = access.requireMember(press.message().roomId(), press.bot().userId());
    try {
      if (update.content() == null) {
        ephemeral.remove(bot.userId(), press.message());
      } else {
        List<Button> buttons = RequestFields.buttons(update.buttons());
        ephemeral.replace(
            bot.userId(), bot.room(), press.message(), new Content(update.content(), buttons));
      }
    } catch (ApiException e) {
      throw asBotFailure(e);
    }
  }

  private BotResponse callBot(
      @Nullable CallbackEndpoint endpoint, User caller, String type, Object data) {
    byte[] payload = ApiJson.write(new BotRequest(type, clock.instant(), data));
    String body = calls.post(endpoint, caller.userId(), payload);
    if (body.isEmpty()) {
      return BotResponse.EMPTY;
    }
    try {
      return ApiJson.read(body.getBytes(StandardCharsets.UTF_8), BotResponse.class);
    } catch (ApiException e) {
      throw asBotFailure(e);
    }
  }
}
