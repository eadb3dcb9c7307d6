package io.kodama.feature.integrations.bots;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.Viewer;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bot accounts, each with one valid token. Thread-safe; calls block. Each write is one transaction.
 */
public record BotStore(ChatDatabase database) {

  public static final Sql DELETE_REVOKED_TOKENS = Sql.of("delete_revoked_tokens");

  private static final Sql INSERT = Sql.of("insert_bot");
  private static final Sql LIST = Sql.of("list_bots");
  private static final Sql FIND = Sql.of("find_bot");
  private static final Sql LIST_GLOBAL = Sql.of("list_global_bots");
  private static final Sql LIST_BOTS_IN_ROOM = Sql.of("list_bots_in_room");
  private static final Sql UPDATE_BOT = Sql.of("update_bot");
  private static final Sql UPDATE_BOT_ENDPOINT = Sql.of("update_bot_endpoint");
  private static final Sql SWITCH_TO_SOCKET_MODE = Sql.of("switch_bot_to_socket_mode");
  private static final Sql RECORD_BOT_USE = Sql.of("record_bot_use");
  private static final Sql REVOKE_BOT_TOKENS = Sql.of("revoke_bot_tokens");
  private static final Sql INSERT_TOKEN = Sql.of("insert_bot_token");
  private static final Sql FIND_BOT_BY_TOKEN = Sql.of("find_bot_by_token");
  private static final Sql FIND_TOKEN_ID = Sql.of("find_bot_token_id");
  public static final Sql DELETE = Sql.of("delete_bot");
  private static final Sql RELEASE_BOT_USERNAME = Sql.of("release_bot_username");

  /** Creates a bot with the names of the given account. Returns false if the username is taken. */
  public boolean create(NewUser account, Update bot, NewToken token, Actor by) {
    UserId user = account.userId();
    return database.transact(
        "add a bot",
        connection -> {
          if (UserStore.insert(connection, account, false).isEmpty()) {
            return false;
          }
          Query statement = INSERT.on(connection);
          bind(statement, user, bot);
          statement.set("now", account.now());
          statement.update();
          new StoreEvent.BotChanged(user, false).publish(connection);
          insertToken(connection, user, token);
          new AuditLogWriter(connection, by, account.now())
              .add(BotAudit.added(user, account.username(), bot));
          return true;
        });
  }

  private static void bind(Query statement, UserId user, Update bot) {
    statement.set("user_id", user);
    bind(statement, bot.callback());
    statement.setTexts("rights", bot.rights(), SqlValues::toColumnValue);
    statement.setTexts("grants", bot.grants(), SqlValues::toColumnValue);
    statement.set("protocol", bot.protocol());
    statement.set("features", bot.features().toJson().toString());
    statement.set("commands", CommandsJson.write(bot.commands()));
  }

  private static void bind(Query statement, @Nullable CallbackEndpoint endpoint) {
    statement.set("url", endpoint == null ? null : endpoint.url());
    statement.set("secret", endpoint == null ? null : endpoint.secret());
  }

  private static void insertToken(Connection connection, UserId user, NewToken token)
      throws SQLException {
    INSERT_TOKEN
        .on(connection)
        .set("token_id", token.id())
        .set("hash", token.hash().value())
        .set("user_id", user)
        .update();
  }

  /** Returns all bots, ordered by username. */
  public List<Bot> list() {
    return database.query(LIST).all(BotStore::readBot);
  }

  List<Bot> listGlobal() {
    return database.query(LIST_GLOBAL).all(BotStore::readBot);
  }

  public Optional<Bot> find(UserId user) {
    return database.query(FIND).set("user_id", user).one(BotStore::readBot);
  }

  /** Returns the bots that are members of a room, ordered by username. */
  public List<Bot> listInRoom(RoomId room) {
    return database.query(LIST_BOTS_IN_ROOM).set("room_id", room).all(BotStore::readBot);
  }

  private static Bot readBot(ResultSet row) throws SQLException {
    return new Bot(
        new UserId(row.getLong("user_id")),
        row.getString("username"),
        row.getString("display_name"),
        readEndpoint(row),
        readRights(row),
        CommandsJson.read(row.getString("commands")),
        SqlValues.instant(row, "created_at"),
        SqlValues.instantOrNull(row, "used_at"),
        readGrants(row),
        BotProtocol.valueOf(row.getString("protocol").toUpperCase(Locale.ROOT)),
        BotFeatures.fromJson(row.getString("features")));
  }

  public static @Nullable CallbackEndpoint readEndpoint(ResultSet row) throws SQLException {
    String url = row.getString("url");
    return url == null ? null : new CallbackEndpoint(url, row.getString("secret"));
  }

  private static Set<Right> readRights(ResultSet row) throws SQLException {
    return Rows.parsePermissions(row.getArray("rights"));
  }

  /** Ignores unknown values, so that a later release can add some. */
  private static Set<BotGrant> readGrants(ResultSet row) throws SQLException {
    List<String> stored = List.of((String[]) row.getArray("grants").getArray());
    Set<BotGrant> grants = EnumSet.allOf(BotGrant.class);
    grants.removeIf(grant -> !stored.contains(SqlValues.toColumnValue(grant)));
    return grants;
  }

  /** Updates a bot. Returns false if it does not exist. */
  public boolean update(UserId user, Update change, Actor by, Instant now) {
    return database.transact(
        "change a bot",
        connection -> {
          Bot before = FIND.on(connection).set("user_id", user).one(BotStore::readBot).orElse(null);
          Query statement = UPDATE_BOT.on(connection);
          bind(statement, user, change);
          if (before == null || !save(connection, statement, user)) {
            return false;
          }
          if (change.displayName() != null) {
            UserStore.rename(connection, user, change.displayName());
          }
          new AuditLogWriter(connection, by, now).add(BotAudit.changed(before, change));
          return true;
        });
  }

  /** Runs an update that returns whether the URL changed. Returns false for an unknown bot. */
  private static boolean save(Connection connection, Query update, UserId bot) throws SQLException {
    Optional<Boolean> hasNewUrl = update.one(row -> row.getBoolean(1));
    if (hasNewUrl.isPresent()) {
      new StoreEvent.BotChanged(bot, hasNewUrl.get()).publish(connection);
    }
    return hasNewUrl.isPresent();
  }

  /** Switches a bot without a URL to the Slack protocol. Returns whether the bot changed. */
  boolean useSocketMode(UserId user, Actor by, Instant now) {
    return database.transact(
        "switch a bot to Socket Mode",
        connection -> {
          if (!SWITCH_TO_SOCKET_MODE.on(connection).set("user_id", user).updateAny()) {
            return false;
          }
          new StoreEvent.BotChanged(user, false).publish(connection);
          new AuditLogWriter(connection, by, now)
              .add(
                  Action.BOT_CHANGED
                      .on(user)
                      .withDetail("protocol: slack")
                      .changed("protocol", BotProtocol.KODAMA, BotProtocol.SLACK));
          return true;
        });
  }

  /**
   * Replaces a bot's token and revokes the previous one. Returns false if the bot does not exist.
   */
  public boolean rotateToken(
      UserId user, NewToken token, @Nullable CallbackEndpoint endpoint, Actor by, Instant now) {
    return database.transact(
        "regenerate a bot token",
        connection -> {
          CredentialRevocation.requireValid(connection, by.credential());

          Query statement = UPDATE_BOT_ENDPOINT.on(connection).set("user_id", user);
          bind(statement, endpoint);
          if (!save(connection, statement, user)) {
            return false;
          }
          revokeTokens(connection, user, now);
          insertToken(connection, user, token);
          new AuditLogWriter(connection, by, now).add(Action.BOT_RENEWED, user.toString());
          return true;
        });
  }

  private static void revokeTokens(Connection connection, UserId user, Instant now)
      throws SQLException {
    REVOKE_BOT_TOKENS.on(connection).set("user_id", user).set("now", now).update();
  }

  /** Returns the token's bot, or empty if the token is revoked or the bot may not sign in. */
  public Optional<TokenOwner> findByToken(TokenHash token) {
    return database
        .query(FIND_BOT_BY_TOKEN)
        .set("hash", token.value())
        .one(
            row ->
                new TokenOwner(
                    new UserId(row.getLong("user_id")),
                    row.getLong("token_id"),
                    readRights(row),
                    readGrants(row),
                    SqlValues.instantOrNull(row, "used_at")));
  }

  Optional<Long> findTokenId(UserId user) {
    return database.query(FIND_TOKEN_ID).set("user_id", user).one(row -> row.getLong(1));
  }

  /** Records the time of last use. */
  public void recordUse(UserId user, Instant now) {
    database.write(RECORD_BOT_USE).set("user_id", user).set("now", now).update();
  }

  /**
   * Deletes a bot and revokes its token. Its messages remain under its name, and its username
   * becomes available. Returns false if the bot does not exist.
   */
  public boolean delete(UserId user, Actor by, Instant now) {
    return database.transact(
        "remove a bot",
        connection -> {
          if (!DELETE.on(connection).set("user_id", user).updateAny()) {
            return false;
          }
          revokeTokens(connection, user, now);
          RELEASE_BOT_USERNAME.on(connection).set("user_id", user).update();
          new StoreEvent.UsersChanged(List.of(user)).publish(connection);
          new AuditLogWriter(connection, by, now).add(Action.BOT_REMOVED, user.toString());
          return true;
        });
  }

  /**
   * A bot.
   *
   * @param callback the endpoint that is called when users interact with the bot; null for none
   * @param usedAt the last use, accurate to the hour; null if never used
   */
  public record Bot(
      UserId userId,
      String username,
      String displayName,
      @Nullable CallbackEndpoint callback,
      Set<Right> rights,
      List<Command> commands,
      Instant createdAt,
      @Nullable Instant usedAt,
      Set<BotGrant> grants,
      BotProtocol protocol,
      BotFeatures features) {

    /** Returns an update that changes nothing. */
    Update settings() {
      return new Update(null, callback, rights, commands, grants, protocol, features);
    }

    /** Returns the bot as the recipient of a callback. */
    public Viewer viewer() {
      return new Viewer(userId, Credential.NONE, rights.contains(Right.READ));
    }
  }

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
  public record TokenOwner(
      UserId userId,
      long tokenId,
      Set<Right> rights,
      Set<BotGrant> grants,
      @Nullable Instant usedAt) {}

  /**
   * The new settings of a bot.
   *
   * @param displayName null to keep the current name
   */
  public record Update(
      @Nullable String displayName,
      @Nullable CallbackEndpoint callback,
      Set<Right> rights,
      List<Command> commands,
      Set<BotGrant> grants,
      BotProtocol protocol,
      BotFeatures features) {

    /** The settings of a bot with the default protocol and no grants. */
    public Update(
        @Nullable String displayName,
        @Nullable CallbackEndpoint callback,
        Set<Right> rights,
        List<Command> commands) {
      this(
          displayName,
          callback,
          rights,
          commands,
          Set.of(),
          BotProtocol.KODAMA,
          BotFeatures.DEFAULT);
    }
  }
}
