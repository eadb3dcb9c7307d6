package io.kodama.feature.integrations;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.MessageSubmitter;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.intake.SubmissionOutcome.Reason;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.RequestFields.ButtonFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.BotClient.CallResult;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.feature.integrations.incoming.IncomingWebhookService;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs slash commands and button presses. The integration is called while the caller waits. Its
 * response is shown to the caller, posted to the room, or applied to the message.
 */
public final class BotInteractionRoutes implements Routes {

  private enum Outcome {
    RESPONDED,
    FAILED,
    BUSY
  }

  private static final Meter.Counters CALLS =
      new Meter.Counters(
          "kodama.bot.calls",
          "Calls to bots for slash commands and buttons, by outcome",
          "outcome",
          Outcome.class);

  private static final String COMMANDS_PATH = "/rooms/:room_id/commands";
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final BotService bots;
  private final IncomingWebhookService webhooks;
  private final BotClient botClient;
  private final UserStore users;
  private final RoomStore rooms;
  private final MessageStore messages;
  private final RoomAccess access;
  private final MessageSubmitter submitter;
  private final MessageChangeService changes;
  private final ApiRateLimits limits;
  private final Metrics metrics;
  private final InstantSource clock;

  public BotInteractionRoutes(
      CoreStores stores,
      BotService bots,
      IncomingWebhookService webhooks,
      BotClient botClient,
      RoomAccess access,
      MessageSubmitter submitter,
      MessageChangeService changes,
      ApiRateLimits limits,
      Metrics metrics,
      InstantSource clock) {
    this.bots = bots;
    this.webhooks = webhooks;
    this.botClient = botClient;
    this.users = stores.users();
    this.rooms = stores.rooms();
    this.messages = stores.messages();
    this.access = access;
    this.submitter = submitter;
    this.changes = changes;
    this.limits = limits;
    this.clock = clock;
    this.metrics = metrics;
    metrics.register(CALLS);
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", COMMANDS_PATH, READ, this::listCommands),
        Endpoint.of("POST", COMMANDS_PATH, USER_WRITE, this::runCommand),
        Endpoint.of(
            "POST",
            MessageChangeRoutes.MESSAGE_PATH + "/buttons/:button_id",
            WRITE,
            this::pressButton));
  }

  /**
   * @param userId the bot's user id
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CommandView(
      String name, @Nullable String hint, @Nullable String description, UserId userId) {}

  record CommandList(List<CommandView> commands) {}

  /**
   * @param text the text after the command name
   */
  public record RunCommandRequest(@Nullable String name, @Nullable String text) {}

  /**
   * @param text shown only to the caller
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CommandResponse(@Nullable String text) {}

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
   * @param content null to keep the content
   * @param buttons null to remove the buttons
   */
  record MessageUpdate(@Nullable String content, @Nullable List<@Nullable ButtonFields> buttons) {}

  /** Lists the room's commands. If two bots use the same command name, the first one wins. */
  private ApiResponse listCommands(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.requireMember(room, request.userId());
    List<CommandView> commands = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Bot bot : bots.listInRoom(room)) {
      for (Command one : bot.commands()) {
        if (names.add(one.name().toLowerCase(Locale.ROOT))) {
          commands.add(new CommandView(one.name(), one.hint(), one.description(), bot.userId()));
        }
      }
    }
    return ApiResponse.ok(new CommandList(commands));
  }

  private ApiResponse runCommand(ApiRequest request) {
    Room room = requireWritable(access.requireMember(request.roomInPath(), request.userId()));
    RunCommandRequest body = request.body(RunCommandRequest.class);
    String name = RequestFields.required(body.name(), "name");
    String text = body.text() == null ? "" : body.text();
    if (MessageText.check(null, text) == MessageText.Check.TOO_LONG) {
      throw ApiException.of(Code.TOO_LARGE, Reason.TOO_LONG.text());
    }
    for (Bot bot : bots.listInRoom(room.roomId())) {
      for (Command command : bot.commands()) {
        if (command.name().equalsIgnoreCase(name)) {
          return runCommand(request, room, bot, command, text);
        }
      }
    }
    throw ApiException.notFound("command");
  }

  private ApiResponse runCommand(
      ApiRequest request, Room room, Bot bot, Command command, String text) {
    User user = rateLimitedCaller(request);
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
        yield ApiResponse.ok(new CommandResponse(null));
      }
      case null -> ApiResponse.ok(new CommandResponse(response.text()));
      case "caller" -> ApiResponse.ok(new CommandResponse(response.text()));
      default -> throw botFailed("The bot's response is invalid: to must be caller or room");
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

  private static void requireWriteRight(Bot bot) {
    if (!bot.rights().contains(Right.WRITE)) {
      throw botFailed("The bot does not have the write permission.");
    }
  }

  private ApiResponse pressButton(ApiRequest request) {
    Room room = requireWritable(access.requireMember(request.roomInPath(), request.userId()));
    long seq = request.seqInPath();
    String id = request.path().getOrDefault("button_id", "");
    List<Message> found = seq == 0 ? List.of() : messages.readRange(room.roomId(), seq, seq, 1);
    for (Message message : found) {
      for (Button button : message.buttons()) {
        if (button.id().equals(id)) {
          return pressButton(request, message, button);
        }
      }
    }
    throw buttonNotFound();
  }

  private ApiResponse pressButton(ApiRequest request, Message message, Button button) {
    Membership author =
        rooms
            .findMembership(message.roomId(), message.userId())
            .orElseThrow(BotInteractionRoutes::buttonNotFound);
    Optional<Bot> bot = bots.find(author.userId());
    CallbackEndpoint endpoint =
        bot.isPresent()
            ? bot.get().callback()
            : webhooks
                .findBySender(author.userId())
                .orElseThrow(BotInteractionRoutes::buttonNotFound)
                .callback();
    User user = rateLimitedCaller(request);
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
    BotResponse response = callBot(endpoint, user, "button", data);
    if (response.message() != null) {
      bot.ifPresent(BotInteractionRoutes::requireWriteRight);
      updateMessage(author, message.seq(), response.message());
    }
    return ApiResponse.ok(new CommandResponse(response.text()));
  }

  private void updateMessage(Membership author, long seq, MessageUpdate update) {
    try {
      changes.submit(
          author,
          seq,
          new Change.BotUpdate(update.content(), RequestFields.buttons(update.buttons())));
    } catch (ApiException e) {
      if (e.code() != Code.DELETED && e.code() != Code.NOT_FOUND) {
        throw asBotFailure(e);
      }
    }
  }

  /** Returns the room unless it is archived. */
  private static Room requireWritable(Membership membership) {
    if (membership.room().archived()) {
      throw ApiException.notAllowed(Reason.ARCHIVED.text());
    }
    return membership.room();
  }

  private User rateLimitedCaller(ApiRequest request) {
    limits.checkBotInteraction(request.userId());
    return users.find(request.userId()).orElseThrow(ApiException::userDeleted);
  }

  private BotResponse callBot(
      @Nullable CallbackEndpoint endpoint, User caller, String type, Object data) {
    if (endpoint == null) {
      throw botFailed("The bot has no callback URL.");
    }
    byte[] payload = ApiJson.write(new BotRequest(type, clock.instant(), data));
    CallResult result = botClient.invoke(endpoint, caller.userId().value(), payload);
    metrics.increment(
        switch (result) {
          case CallResult.Responded _ -> Outcome.RESPONDED;
          case CallResult.Failed _ -> Outcome.FAILED;
          case CallResult.Busy _ -> Outcome.BUSY;
        });
    return switch (result) {
      case CallResult.Responded(String body) -> parseResponse(body);
      case CallResult.Failed(String reason) -> throw botFailed(reason);
      case CallResult.Busy() ->
          throw ApiException.busy(
              "Too many commands and buttons are waiting for a response. Try again later.",
              RETRY_AFTER);
    };
  }

  private static BotResponse parseResponse(String body) {
    if (body.isEmpty()) {
      return BotResponse.EMPTY;
    }
    try {
      return ApiJson.read(body.getBytes(StandardCharsets.UTF_8), BotResponse.class);
    } catch (ApiException e) {
      throw asBotFailure(e);
    }
  }

  /** Reports an invalid response as a failure of the integration, not of the caller. */
  private static ApiException asBotFailure(ApiException problem) {
    return switch (problem.code()) {
      case INVALID, BLOCKED_WORD, TOO_LARGE, NOT_ALLOWED ->
          botFailed("The bot's response is invalid: " + problem.detail());
      default -> problem;
    };
  }

  private static ApiException botFailed(String reason) {
    return ApiException.of(Code.BOT_FAILED, reason);
  }

  private static ApiException buttonNotFound() {
    return ApiException.notFound("button");
  }
}
