package io.kodama.feature.integrations.incoming;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Incoming webhooks: URLs at which integrations post messages to a room. Thread-safe; calls block.
 */
public record IncomingWebhookStore(ChatDatabase database) {

  /** The maximum number of webhooks per room. */
  public static final int MAX_WEBHOOKS_PER_ROOM = 50;

  public static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql INSERT = Sql.of("insert_webhook");
  private static final Sql LIST = Sql.of("list_webhooks");
  private static final Sql LOCK = Sql.of("lock_webhook");
  private static final Sql FIND = Sql.of("find_webhook");
  private static final Sql FIND_WEBHOOK_BY_BOT_ACCOUNT = Sql.of("find_webhook_by_bot_account");
  private static final Sql RECORD_WEBHOOK_USE = Sql.of("record_webhook_use");
  private static final Sql DELETE = Sql.of("delete_webhook");
  private static final Sql LIST_BOT_ACCOUNTS = Sql.of("list_bot_accounts");
  private static final Sql INSERT_BOT_ACCOUNT = Sql.of("insert_bot_account");

  /** Stores a new webhook. Returns false if its room already has {@link #MAX_WEBHOOKS_PER_ROOM}. */
  public boolean add(IncomingWebhook webhook, TokenHash secret, Actor by) {
    return database.transact(
        "add a webhook",
        connection -> {
          CredentialRevocation.requireValid(connection, by.credential());

          CallbackEndpoint endpoint = webhook.callback();
          boolean inserted =
              INSERT
                  .on(connection)
                  .set("webhook_id", webhook.id())
                  .set("hash", secret.value())
                  .set("room_id", webhook.roomId())
                  .set("name", webhook.name())
                  .set("made_by", webhook.madeBy())
                  .set("now", webhook.createdAt())
                  .set("url", endpoint == null ? null : endpoint.url())
                  .set("program_secret", endpoint == null ? null : endpoint.secret())
                  .set("most", MAX_WEBHOOKS_PER_ROOM)
                  .updateAny();
          if (!inserted) {
            return false;
          }
          new AuditLogWriter(connection, by, webhook.createdAt())
              .add(
                  Action.WEBHOOK_MADE
                      .on(webhook.roomId())
                      .in(webhook.roomId())
                      .withDetail(webhook.name()));
          return true;
        });
  }

  public List<IncomingWebhook> list(RoomId room) {
    return database.query(LIST).set("room_id", room).all(IncomingWebhookStore::readWebhook);
  }

  public Optional<IncomingWebhook> find(TokenHash secret) {
    return database.query(FIND).set("hash", secret.value()).one(IncomingWebhookStore::readWebhook);
  }

  /** Reads a row with the columns of {@code webhooks}. */
  public static IncomingWebhook readWebhook(ResultSet row) throws SQLException {
    return new IncomingWebhook(
        row.getLong("webhook_id"),
        new RoomId(row.getLong("room_id")),
        row.getString("name"),
        new UserId(row.getLong("made_by")),
        SqlValues.instant(row, "created_at"),
        SqlValues.instantOrNull(row, "used_at"),
        BotStore.readEndpoint(row));
  }

  /** Returns the webhook that posts as this account. */
  public Optional<IncomingWebhook> findByBotAccount(UserId user) {
    return database
        .query(FIND_WEBHOOK_BY_BOT_ACCOUNT)
        .set("user_id", user)
        .one(IncomingWebhookStore::readWebhook);
  }

  /** Records the time of last use. */
  public void recordUse(long id, Instant now) {
    database.write(RECORD_WEBHOOK_USE).set("webhook_id", id).set("now", now).update();
  }

  /** Deletes a webhook. Returns false if the room has no such webhook. */
  public boolean delete(long id, RoomId room, Actor by, Instant now) {
    return database.transact(
        "remove a webhook",
        connection -> {
          Optional<String> name =
              DELETE
                  .on(connection)
                  .set("webhook_id", id)
                  .set("room_id", room)
                  .one(row -> row.getString(1));
          if (name.isPresent()) {
            new StoreEvent.WebhookDeleted().publish(connection);
            new AuditLogWriter(connection, by, now)
                .add(Action.WEBHOOK_ENDED.on(room).in(room).withDetail(name.get()));
          }
          return name.isPresent();
        });
  }

  /**
   * Returns the bot accounts that a webhook posts as, by the display names that the integrations
   * supplied.
   */
  public Map<String, UserId> listBotAccounts(long id) {
    return database.autocommit(
        "list the accounts of a webhook", connection -> listBotAccounts(connection, id));
  }

  private static Map<String, UserId> listBotAccounts(Connection connection, long id)
      throws SQLException {
    return LIST_BOT_ACCOUNTS
        .on(connection)
        .set("webhook_id", id)
        .toMap(row -> row.getString(1), row -> new UserId(row.getLong(2)));
  }

  /**
   * Creates a bot account for a webhook, unless the webhook has one with that display name.
   *
   * @param maxAccounts the limit of accounts for this webhook
   * @return the account with that display name; empty when the limit is reached or the webhook was
   *     deleted
   */
  public Optional<UserId> addBotAccount(long id, NewUser account, int maxAccounts) {
    return database.transact(
        "create an account for a webhook",
        connection -> {
          if (LOCK.on(connection).set("webhook_id", id).one(_ -> true).isEmpty()) {
            return Optional.empty();
          }
          Map<String, UserId> botAccounts = listBotAccounts(connection, id);
          UserId existing = botAccounts.get(account.displayName());
          if (existing != null || botAccounts.size() >= maxAccounts) {
            return Optional.ofNullable(existing);
          }
          INSERT_BOT_ACCOUNT
              .on(connection)
              .set("webhook_id", id)
              .set("user_id", account.userId())
              .set("username", account.username())
              .set("username_key", SqlValues.nameKey(account.username()))
              .set("name", account.displayName())
              .set("display_key", SqlValues.nameKey(account.displayName()))
              .set("search_key", NameSearchKey.of(account.displayName(), account.username()))
              .set("now", account.now())
              .update();
          return Optional.of(account.userId());
        });
  }

  /**
   * An incoming webhook.
   *
   * @param usedAt the last use, accurate to the hour; null if never used
   * @param callback the endpoint that is called when a user presses a button; null for none
   */
  public record IncomingWebhook(
      long id,
      RoomId roomId,
      String name,
      UserId madeBy,
      Instant createdAt,
      @Nullable Instant usedAt,
      @Nullable CallbackEndpoint callback) {}
}
