package io.kodama.feature.integrations.bots;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Right;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bot accounts, each with one valid token. Thread-safe; calls block. Each write is one transaction.
 */
public final class BotStore {

  private static final Sql INSERT = Sql.of("bots", "insert_bot");
  private static final Sql LIST = Sql.of("bots", "list_bots");
  private static final Sql FIND = Sql.of("bots", "find_bot");
  private static final Sql IN_ROOM = Sql.of("bots", "bots_in_room");
  private static final Sql CHANGE = Sql.of("bots", "change_bot");
  private static final Sql SET_PROGRAM = Sql.of("bots", "set_program");
  private static final Sql USE = Sql.of("bots", "use_bot");
  private static final Sql END_TOKENS = Sql.of("bots", "end_bot_tokens");
  private static final Sql INSERT_TOKEN = Sql.of("bots", "insert_bot_token");
  private static final Sql HOLDER = Sql.of("bots", "holder_of_token");
  private static final Sql DELETE = Sql.of("bots", "delete_bot");
  private static final Sql FREE_NAME = Sql.of("bots", "free_name");

  private final PostgresDatabase database;

  public BotStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Creates a bot with the names of the given account. Returns false if the username is taken. */
  public boolean add(NewUser account, Change bot, NewToken token, Actor by) {
    UserId user = account.userId();
    return database.transact(
        "add a bot",
        connection -> {
          if (UserStore.insert(connection, account, false).isEmpty()) {
            return false;
          }
          try (Query statement = INSERT.on(connection)) {
            set(statement, user, bot);
            statement.set("now", account.now());
            statement.update();
          }
          insert(connection, user, token);
          new AuditLog(connection, by, account.now())
              .add(Action.BOT_ADDED, user.toString(), account.username());
          return true;
        });
  }

  private static void set(Query statement, UserId user, Change bot) throws SQLException {
    statement.set("user_id", user.value());
    set(statement, bot.program());
    statement.setTexts("rights", bot.rights(), SqlValues::word);
    statement.set("commands", CommandsJson.write(bot.commands()));
  }

  private static void set(Query statement, @Nullable Program program) throws SQLException {
    statement.set("url", program == null ? null : program.url());
    statement.set("secret", program == null ? null : program.secret());
  }

  private static void insert(Connection connection, UserId user, NewToken token)
      throws SQLException {
    try (Query statement = INSERT_TOKEN.on(connection)) {
      statement.set("token_id", token.id());
      statement.set("hash", token.hash().value());
      statement.set("user_id", user.value());
      statement.update();
    }
  }

  /** Returns all bots, ordered by username. */
  public List<Bot> list() {
    return database.autocommit(
        "list bots",
        connection -> {
          try (Query statement = LIST.on(connection)) {
            return statement.all(BotStore::bot);
          }
        });
  }

  public Optional<Bot> find(UserId user) {
    return database.autocommit(
        "find a bot",
        connection -> {
          try (Query statement = FIND.on(connection)) {
            statement.set("user_id", user.value());
            return statement.one(BotStore::bot);
          }
        });
  }

  /** Returns the bots that are members of a room, ordered by username. */
  public List<Bot> in(RoomId room) {
    return database.autocommit(
        "list the bots of a room",
        connection -> {
          try (Query statement = IN_ROOM.on(connection)) {
            statement.set("room_id", room.value());
            return statement.all(BotStore::bot);
          }
        });
  }

  private static Bot bot(ResultSet row) throws SQLException {
    return new Bot(
        new UserId(row.getLong(1)),
        row.getString(2),
        row.getString(3),
        program(row, 4),
        rights(row, 6),
        CommandsJson.read(row.getString(7)),
        SqlValues.instant(row, 8),
        SqlValues.instantOrNull(row, 9));
  }

  /** Reads an endpoint from two adjacent columns: its URL and its secret. */
  public static @Nullable Program program(ResultSet row, int column) throws SQLException {
    String url = row.getString(column);
    return url == null ? null : new Program(url, row.getString(column + 1));
  }

  private static Set<Right> rights(ResultSet row, int column) throws SQLException {
    return Rows.rights(row.getArray(column));
  }

  /** Updates a bot. Returns false if it does not exist. */
  public boolean change(UserId user, Change change, Actor by, Instant now) {
    return database.transact(
        "change a bot",
        connection -> {
          try (Query statement = CHANGE.on(connection)) {
            set(statement, user, change);
            if (statement.update() == 0) {
              return false;
            }
          }
          if (change.displayName() != null) {
            UserStore.rename(connection, user, change.displayName());
          }
          new AuditLog(connection, by, now).add(Action.BOT_CHANGED, user.toString());
          return true;
        });
  }

  /**
   * Replaces a bot's token and revokes the previous one. Returns false if the bot does not exist.
   */
  public boolean renew(
      UserId user, NewToken token, @Nullable Program program, Actor by, Instant now) {
    return database.transact(
        "renew the token of a bot",
        connection -> {
          try (Query statement = SET_PROGRAM.on(connection)) {
            statement.set("user_id", user.value());
            set(statement, program);
            if (statement.update() == 0) {
              return false;
            }
          }
          endTokens(connection, user, now);
          insert(connection, user, token);
          new AuditLog(connection, by, now).add(Action.BOT_RENEWED, user.toString());
          return true;
        });
  }

  private static void endTokens(Connection connection, UserId user, Instant now)
      throws SQLException {
    try (Query statement = END_TOKENS.on(connection)) {
      statement.set("user_id", user.value());
      statement.set("now", now);
      statement.update();
    }
  }

  /** Returns the token's bot, or empty if the token is revoked or the bot may not sign in. */
  public Optional<Holder> holder(TokenHash token) {
    return database.autocommit(
        "find whose token this is",
        connection -> {
          try (Query statement = HOLDER.on(connection)) {
            statement.set("hash", token.value());
            return statement.one(
                row ->
                    new Holder(
                        new UserId(row.getLong(1)),
                        row.getLong(2),
                        rights(row, 3),
                        SqlValues.instantOrNull(row, 4)));
          }
        });
  }

  /** Records the time of last use. */
  public void use(UserId user, Instant now) {
    database.transact(
        "note the use of a bot",
        connection -> {
          try (Query statement = USE.on(connection)) {
            statement.set("user_id", user.value());
            statement.set("now", now);
            return statement.update();
          }
        });
  }

  /**
   * Deletes a bot and revokes its token. Its messages remain under its name, and its username
   * becomes available. Returns false if the bot does not exist.
   */
  public boolean remove(UserId user, Actor by, Instant now) {
    return database.transact(
        "remove a bot",
        connection -> {
          try (Query statement = DELETE.on(connection)) {
            statement.set("user_id", user.value());
            if (statement.update() == 0) {
              return false;
            }
          }
          endTokens(connection, user, now);
          try (Query statement = FREE_NAME.on(connection)) {
            statement.set("user_id", user.value());
            statement.update();
          }
          new AuditLog(connection, by, now).add(Action.BOT_REMOVED, user.toString());
          return true;
        });
  }

  /**
   * A bot.
   *
   * @param program the endpoint that is called when users interact with the bot; null for none
   * @param usedAt the last use, accurate to the hour; null if never used
   */
  public record Bot(
      UserId userId,
      String username,
      String displayName,
      @Nullable Program program,
      Set<Right> rights,
      List<Command> commands,
      Instant createdAt,
      @Nullable Instant usedAt) {}

  /**
   * A slash command.
   *
   * @param name the text after the slash
   * @param hint describes the arguments
   */
  public record Command(String name, @Nullable String hint, @Nullable String description) {}

  /**
   * A token to store.
   *
   * @param id shares its ID space with sessions; connections that use the token are closed when it
   *     is revoked
   */
  public record NewToken(long id, TokenHash hash) {}

  /** The bot that a token belongs to. */
  public record Holder(UserId userId, long tokenId, Set<Right> rights, @Nullable Instant usedAt) {}

  /**
   * The new settings of a bot.
   *
   * @param displayName null to keep the current name
   */
  public record Change(
      @Nullable String displayName,
      @Nullable Program program,
      Set<Right> rights,
      List<Command> commands) {}
}
