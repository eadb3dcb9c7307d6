package io.kodama.feature.integrations.bots;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.Arrivals;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.bots.BotStore.Change;
import io.kodama.feature.integrations.bots.BotStore.Command;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lets administrators manage bot accounts. */
public final class BotRoutes implements Routes {

  private static final String ALL = "/admin/bots";
  private static final String ONE = ALL + "/:user_id";
  private static final int MOST_COMMANDS = 50;
  private static final int LONGEST_HINT = 100;
  private static final int LONGEST_DESCRIPTION = 200;

  /** A slash command name. Letters of any script are allowed. */
  private static final Pattern COMMAND = Pattern.compile("[\\p{L}\\p{M}\\p{N}_-]{1,32}");

  private final Bots bots;
  private final RoomStore rooms;
  private final Arrivals arrivals;
  private final InstantSource clock;

  public BotRoutes(Bots bots, RoomStore rooms, Arrivals arrivals, InstantSource clock) {
    this.bots = bots;
    this.rooms = rooms;
    this.arrivals = arrivals;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", ALL, ADMIN_READ, this::list),
        Endpoint.of("POST", ALL, ADMIN_MANAGE, this::add),
        Endpoint.of("PATCH", ONE, ADMIN_MANAGE, this::change),
        Endpoint.of("POST", ONE + "/token", ADMIN_MANAGE, this::renew),
        Endpoint.of("DELETE", ONE, ADMIN_MANAGE, this::remove));
  }

  public record Wanted(
      @Nullable String username,
      @Nullable String displayName,
      @Nullable String url,
      @Nullable List<@Nullable String> rights,
      @Nullable List<@Nullable CommandFields> commands) {}

  /** A null field is left unchanged. */
  public record Changed(
      @Nullable String displayName,
      @Nullable String url,
      @Nullable List<@Nullable String> rights,
      @Nullable List<@Nullable CommandFields> commands) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CommandFields(
      @Nullable String name, @Nullable String hint, @Nullable String description) {}

  /**
   * @param usedAt accurate to the hour
   * @param token returned only once
   * @param secret the key that signs requests to {@code url}; returned only once
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record BotView(
      UserId userId,
      String username,
      String displayName,
      @Nullable String url,
      List<String> rights,
      List<CommandFields> commands,
      Instant createdAt,
      @Nullable Instant usedAt,
      @Nullable String token,
      @Nullable String secret) {

    static BotView of(Bot bot, @Nullable String token, @Nullable String secret) {
      Program program = bot.program();
      return new BotView(
          bot.userId(),
          bot.username(),
          bot.displayName(),
          program == null ? null : program.url(),
          bot.rights().stream().map(right -> right.name().toLowerCase(Locale.ROOT)).toList(),
          bot.commands().stream()
              .map(one -> new CommandFields(one.name(), one.hint(), one.description()))
              .toList(),
          bot.createdAt(),
          bot.usedAt(),
          token,
          secret);
    }
  }

  record All(List<BotView> bots) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Keys(String token, @Nullable String secret) {}

  private Answer list(Call call) {
    return Answer.ok(
        new All(bots.list().stream().map(bot -> BotView.of(bot, null, null)).toList()));
  }

  private Answer add(Call call) {
    Wanted wanted = call.body(Wanted.class);
    String username = Fields.newUsername(wanted.username());
    String displayName = Fields.displayName(Fields.required(wanted.displayName(), "display_name"));
    Program program = program(wanted.url(), null);
    Change bot = new Change(null, program, rights(wanted.rights()), commands(wanted.commands()));
    return bots.add(username, displayName, bot, call.actor())
        .map(added -> BotView.of(added.bot(), added.token(), secret(program)))
        .map(Answer::created)
        .orElseThrow(() -> Problem.of(Code.USERNAME_TAKEN, "somebody has this user name"));
  }

  private Answer change(Call call) {
    Changed wanted = call.body(Changed.class);
    Bot before = bots.find(call.userInPath()).orElseThrow(BotRoutes::absent);
    Program program =
        wanted.url() == null ? before.program() : program(wanted.url(), before.program());
    Change change =
        new Change(
            wanted.displayName() == null ? null : Fields.displayName(wanted.displayName()),
            program,
            wanted.rights() == null ? before.rights() : rights(wanted.rights()),
            wanted.commands() == null ? before.commands() : commands(wanted.commands()));
    return bots.change(before.userId(), change, call.actor())
        .map(bot -> BotView.of(bot, null, before.program() == null ? secret(program) : null))
        .map(Answer::ok)
        .orElseThrow(BotRoutes::absent);
  }

  /**
   * Returns the bot's endpoint, or null if it has none.
   *
   * @param url empty for no endpoint
   * @param before the previous endpoint, whose secret is kept
   */
  private static @Nullable Program program(@Nullable String url, @Nullable Program before) {
    return url == null || url.isEmpty()
        ? null
        : new Program(Fields.url(url), before == null ? Programs.newSecret() : before.secret());
  }

  private static @Nullable String secret(@Nullable Program program) {
    return program == null ? null : program.secret();
  }

  private static Set<Right> rights(@Nullable List<@Nullable String> words) {
    if (words == null) {
      return EnumSet.of(Right.READ, Right.WRITE);
    }
    Set<Right> rights = EnumSet.noneOf(Right.class);
    for (String word : words) {
      rights.add(
          switch (word) {
            case "read" -> Right.READ;
            case "write" -> Right.WRITE;
            case null, default -> throw Problem.invalid("rights are read and write");
          });
    }
    if (rights.isEmpty()) {
      throw Problem.invalid("rights are read, write or both");
    }
    return rights;
  }

  private static List<Command> commands(@Nullable List<@Nullable CommandFields> wanted) {
    List<Command> commands = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (CommandFields one : wanted == null ? List.<@Nullable CommandFields>of() : wanted) {
      CommandFields command = Fields.required(one, "commands");
      String name = Fields.required(command.name(), "commands.name");
      if (!COMMAND.matcher(name).matches() || !names.add(name.toLowerCase(Locale.ROOT))) {
        throw Problem.invalid(
            "a command's name is 1 to 32 letters, digits or _ -, and no other one's");
      }
      commands.add(
          new Command(
              name,
              line(command.hint(), LONGEST_HINT, "hint"),
              line(command.description(), LONGEST_DESCRIPTION, "description")));
    }
    if (commands.size() > MOST_COMMANDS) {
      throw Problem.invalid("a bot has at most %d commands".formatted(MOST_COMMANDS));
    }
    return List.copyOf(commands);
  }

  private static @Nullable String line(@Nullable String text, int longest, String field) {
    String line = text == null ? "" : VisibleText.name(text);
    if (line.codePointCount(0, line.length()) > longest
        || line.codePoints().anyMatch(Character::isISOControl)) {
      throw Problem.invalid("%s is one line of at most %d characters".formatted(field, longest));
    }
    return line.isEmpty() ? null : line;
  }

  private Answer renew(Call call) {
    Bot bot = bots.find(call.userInPath()).orElseThrow(BotRoutes::absent);
    Program before = bot.program();
    Program program = before == null ? null : new Program(before.url(), Programs.newSecret());
    return bots.renew(bot.userId(), program, call.actor())
        .map(token -> new Keys(token, secret(program)))
        .map(Answer::ok)
        .orElseThrow(BotRoutes::absent);
  }

  private Answer remove(Call call) {
    UserId user = call.userInPath();
    if (!bots.remove(user, call.actor())) {
      throw absent();
    }
    rooms.positionsOf(user).forEach(place -> leave(place.roomId(), user));
    return Answer.done();
  }

  /**
   * Removes the bot from a room. Direct rooms are left unchanged so that the other member keeps the
   * history.
   */
  private void leave(RoomId room, UserId user) {
    if (rooms.find(room).filter(found -> found.type() != RoomType.DIRECT).isPresent()) {
      arrivals.left(user, room, rooms.removeMember(room, user, clock.instant()));
    }
  }

  private static Problem absent() {
    return Problem.notFound("bot");
  }
}
