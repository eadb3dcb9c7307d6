package io.kodama.feature.mailbox;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.feature.integrations.incoming.IncomingWebhookStore;
import io.kodama.feature.integrations.incoming.IncomingWebhookStore.IncomingWebhook;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The email addresses of rooms. Thread-safe and blocking. */
record RoomAddressStore(Database database, InstantSource clock) {

  private static final Sql INSERT = Sql.of("insert_address");
  private static final Sql LIST_OF_ROOM = Sql.of("list_addresses_of_room");
  private static final Sql LIST = Sql.of("list_addresses");
  private static final Sql FIND = Sql.of("find_addresses");
  private static final Sql LOCK = Sql.of("lock_address");
  private static final Sql SET_ALIAS = Sql.of("set_alias");
  private static final Sql SUMMARIZE = Sql.of("summarize_addresses");

  private static final String UNIQUE_VIOLATION = "23505";

  /**
   * @param oldest the creation of the first address
   * @param version changes when a skipped email may now be posted: after a new alias, or when a
   *     room is unarchived
   */
  public record Summary(Instant oldest, String version) {}

  private record Locked(RoomId room, @Nullable String alias) {}

  RoomAddress add(IncomingWebhook webhook, String language) {
    var address =
        new RoomAddress(
            webhook, AddressTokens.generate(), null, webhook.createdAt(), language, null, false);
    return database.transact(
        "add an email address",
        connection -> {
          INSERT
              .on(connection)
              .set("webhook_id", webhook.id())
              .set("token", address.token())
              .set("now", address.assignedAt())
              .set("language", language)
              .update();
          new AuditLogWriter(connection, address.assignedAt())
              .add(
                  MailboxAction.EMAIL_ADDRESS_ADDED
                      .on(address.room())
                      .in(address.room())
                      .withDetail(webhook.name()));
          return address;
        });
  }

  List<RoomAddress> list(RoomId room) {
    return database.query(LIST_OF_ROOM).set("room_id", room).all(RoomAddressStore::read);
  }

  List<RoomAddress> list(long afterId, int limit) {
    return database
        .query(LIST)
        .set("after", afterId)
        .set("limit", limit)
        .all(RoomAddressStore::read);
  }

  /** Returns the addresses that have one of the tokens or aliases, oldest first. */
  List<RoomAddress> find(Collection<String> tokens, Collection<String> aliases) {
    return database
        .query(FIND)
        .setTexts("tokens", tokens, token -> token)
        .setTexts("aliases", aliases, alias -> alias)
        .all(RoomAddressStore::read);
  }

  /** Another address has the alias. */
  static final class AliasTakenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AliasTakenException(SQLException cause) {
      super(cause);
    }
  }

  /**
   * Replaces or removes an alias. Returns false if the address does not exist.
   *
   * @throws AliasTakenException if another address has the alias
   */
  boolean setAlias(long id, @Nullable String alias) {
    return database.transact(
        "set an email alias",
        connection -> {
          Locked before =
              LOCK.on(connection)
                  .set("webhook_id", id)
                  .one(row -> new Locked(new RoomId(row.getLong(1)), row.getString(2)))
                  .orElse(null);
          if (before == null || Objects.equals(before.alias(), alias)) {
            return before != null;
          }
          try {
            SET_ALIAS
                .on(connection)
                .set("webhook_id", id)
                .set("alias", alias)
                .set("is_removal", alias == null)
                .set("now", clock.instant())
                .update();
          } catch (SQLException e) {
            if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
              throw new AliasTakenException(e);
            }
            throw e;
          }
          new AuditLogWriter(connection, clock.instant())
              .add(
                  MailboxAction.EMAIL_ALIAS_CHANGED
                      .on(before.room())
                      .in(before.room())
                      .changed("alias", before.alias(), alias));
          return true;
        });
  }

  Summary summarize() {
    return database.query(SUMMARIZE).single(Query.mapTo(Summary.class));
  }

  private static RoomAddress read(ResultSet row) throws SQLException {
    return new RoomAddress(
        IncomingWebhookStore.readWebhook(row),
        row.getString("token"),
        row.getString("alias"),
        SqlValues.instant(row, "assigned_at"),
        row.getString("language"),
        row.getString("room_name"),
        SqlValues.instantOrNull(row, "archived_at") != null);
  }
}
