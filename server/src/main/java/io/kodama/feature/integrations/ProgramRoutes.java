package io.kodama.feature.integrations;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.USER_WRITE;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.ChangeRoutes;
import io.kodama.core.api.Changes;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.Sending;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.intake.Submission;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Fields.ButtonFields;
import io.kodama.core.rest.Json;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.feature.integrations.bots.Bots;
import io.kodama.feature.integrations.bots.Program;
import io.kodama.feature.integrations.bots.Programs;
import io.kodama.feature.integrations.bots.Programs.Reply;
import io.kodama.feature.integrations.incoming.Webhooks;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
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
public final class ProgramRoutes implements Routes {

  private static final String COMMANDS = "/rooms/:room_id/commands";
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Bots bots;
  private final Webhooks webhooks;
  private final Programs programs;
  private final UserStore users;
  private final RoomStore rooms;
  private final MessageStore messages;
  private final RoomAccess access;
  private final Sending sending;
  private final Changes changes;
  private final Limits limits;
  private final InstantSource clock;

  public ProgramRoutes(
      CoreStores stores,
      Bots bots,
      Webhooks webhooks,
      Programs programs,
      RoomAccess access,
      Sending sending,
      Changes changes,
      Limits limits,
      InstantSource clock) {
    this.bots = bots;
    this.webhooks = webhooks;
    this.programs = programs;
    this.users = stores.users();
    this.rooms = stores.rooms();
    this.messages = stores.messages();
    this.access = access;
    this.sending = sending;
    this.changes = changes;
    this.limits = limits;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", COMMANDS, READ, this::commands),
        Endpoint.of("POST", COMMANDS, USER_WRITE, this::run),
        Endpoint.of("POST", ChangeRoutes.MESSAGE + "/buttons/:button_id", WRITE, this::press));
  }

  /**
   * @param userId the bot's user id
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CommandView(
      String name, @Nullable String hint, @Nullable String description, UserId userId) {}

  record All(List<CommandView> commands) {}

  /**
   * @param text the text after the command name
   */
  public record Wanted(@Nullable String name, @Nullable String text) {}

  /**
   * @param text shown only to the caller
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Told(@Nullable String text) {}

  /** The request sent to an integration. */
  record Question(String type, Instant timestamp, Object data) {}

  record Ran(
      RoomId roomId,
      UserId userId,
      String username,
      String displayName,
      String command,
      String text) {}

  record Pressed(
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
  record Said(
      @Nullable String text,
      @Nullable String to,
      @Nullable List<@Nullable ButtonFields> buttons,
      @Nullable State message) {

    static final Said NOTHING = new Said(null, null, null, null);
  }

  /**
   * @param content null to keep the content
   * @param buttons null to remove the buttons
   */
  record State(@Nullable String content, @Nullable List<@Nullable ButtonFields> buttons) {}

  /** Lists the room's commands. If two bots use the same command name, the first one wins. */
  private Answer commands(Call call) {
    RoomId room = call.roomInPath();
    access.member(room, call.userId());
    List<CommandView> commands = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Bot bot : bots.in(room)) {
      for (Command one : bot.commands()) {
        if (names.add(one.name().toLowerCase(Locale.ROOT))) {
          commands.add(new CommandView(one.name(), one.hint(), one.description(), bot.userId()));
        }
      }
    }
    return Answer.ok(new All(commands));
  }

  private Answer run(Call call) {
    Room room = open(access.member(call.roomInPath(), call.userId()));
    Wanted wanted = call.body(Wanted.class);
    String name = Fields.required(wanted.name(), "name");
    String text = wanted.text() == null ? "" : wanted.text();
    if (MessageText.check(null, text) == MessageText.Check.TOO_LONG) {
      throw Problem.of(Code.TOO_LARGE, Reason.TOO_LONG.text());
    }
    for (Bot bot : bots.in(room.roomId())) {
      for (Command command : bot.commands()) {
        if (command.name().equalsIgnoreCase(name)) {
          return run(call, room, bot, command, text);
        }
      }
    }
    throw Problem.notFound("command");
  }

  private Answer run(Call call, Room room, Bot bot, Command command, String text) {
    User user = caller(call);
    Ran data =
        new Ran(
            room.roomId(),
            user.userId(),
            user.username(),
            user.displayName(),
            command.name(),
            text);
    Said said = ask(bot.program(), user, "command", data);
    return switch (said.to()) {
      case "room" -> {
        say(bot, room.roomId(), said);
        yield Answer.ok(new Told(null));
      }
      case null -> Answer.ok(new Told(said.text()));
      case "caller" -> Answer.ok(new Told(said.text()));
      default -> throw failed("to must be caller or room");
    };
  }

  private void say(Bot bot, RoomId room, Said said) {
    require(bot);
    try {
      String text = Fields.required(said.text(), "text");
      sending.send(
          new Submission(
              room,
              UUID.randomUUID(),
              null,
              text,
              Placement.PLAIN,
              List.of(),
              Fields.buttons(said.buttons())),
          bot.userId());
    } catch (Problem e) {
      throw ofProgram(e);
    }
  }

  private static void require(Bot bot) {
    if (!bot.rights().contains(Right.WRITE)) {
      throw failed("it was made without the right to write");
    }
  }

  private Answer press(Call call) {
    Room room = open(access.member(call.roomInPath(), call.userId()));
    long seq = call.seqInPath();
    String id = call.path().getOrDefault("button_id", "");
    List<Message> found = seq == 0 ? List.of() : messages.run(room.roomId(), seq, seq, 1);
    for (Message message : found) {
      for (Button button : message.buttons()) {
        if (button.id().equals(id)) {
          return press(call, message, button);
        }
      }
    }
    throw absent();
  }

  private Answer press(Call call, Message message, Button button) {
    Membership author =
        rooms.membership(message.roomId(), message.userId()).orElseThrow(ProgramRoutes::absent);
    Optional<Bot> bot = bots.find(author.userId());
    Program program =
        bot.isPresent()
            ? bot.get().program()
            : webhooks.ofWriter(author.userId()).orElseThrow(ProgramRoutes::absent).program();
    User user = caller(call);
    Pressed data =
        new Pressed(
            message.roomId(),
            message.seq(),
            message.messageId().toString(),
            button.id(),
            button.label(),
            message.content(),
            user.userId(),
            user.username(),
            user.displayName());
    Said said = ask(program, user, "button", data);
    if (said.message() != null) {
      bot.ifPresent(ProgramRoutes::require);
      change(author, message.seq(), said.message());
    }
    return Answer.ok(new Told(said.text()));
  }

  private void change(Membership author, long seq, State state) {
    try {
      changes.make(
          author, seq, new Change.Answer(state.content(), Fields.buttons(state.buttons())));
    } catch (Problem e) {
      if (e.code() != Code.DELETED && e.code() != Code.NOT_FOUND) {
        throw ofProgram(e);
      }
    }
  }

  /** Returns the room unless it is archived. */
  private static Room open(Membership place) {
    if (place.room().archived()) {
      throw Problem.notAllowed(Reason.ARCHIVED.text());
    }
    return place.room();
  }

  private User caller(Call call) {
    limits.programBy(call.userId());
    return users.find(call.userId()).orElseThrow(Problem::userDeleted);
  }

  private Said ask(@Nullable Program program, User caller, String type, Object data) {
    if (program == null) {
      throw failed("it has no address where it is asked");
    }
    byte[] question = Json.write(new Question(type, clock.instant(), data));
    return switch (programs.ask(program, caller.userId().value(), question)) {
      case Reply.Answered(String body) -> said(body);
      case Reply.Failed(String why) -> throw failed(why);
      case Reply.Busy() ->
          throw Problem.busy(
              "too many commands and buttons are waiting for a response; try again", RETRY);
    };
  }

  private static Said said(String body) {
    if (body.isEmpty()) {
      return Said.NOTHING;
    }
    try {
      return Json.read(body.getBytes(StandardCharsets.UTF_8), Said.class);
    } catch (Problem e) {
      throw ofProgram(e);
    }
  }

  /** Reports an invalid response as a failure of the integration, not of the caller. */
  private static Problem ofProgram(Problem problem) {
    return switch (problem.code()) {
      case INVALID, TOO_LARGE, NOT_ALLOWED -> failed("of its answer: " + problem.detail());
      default -> problem;
    };
  }

  private static Problem failed(String why) {
    return Problem.of(Code.BOT_FAILED, why);
  }

  private static Problem absent() {
    return Problem.notFound("button");
  }
}
