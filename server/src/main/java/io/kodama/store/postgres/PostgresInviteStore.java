package io.kodama.store.postgres;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.Actor;
import io.kodama.store.AuditStore.Action;
import io.kodama.store.InviteStore;
import io.kodama.store.TokenHash;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Invitations on PostgreSQL. */
public final class PostgresInviteStore implements InviteStore {

  private static final Sql INSERT = Sql.of("invites", "insert_invite");
  private static final Sql LIST = Sql.of("invites", "list_invites");
  private static final Sql RENEW = Sql.of("invites", "renew_invite");
  private static final Sql END = Sql.of("invites", "end_invite");

  private final PostgresDatabase database;

  public PostgresInviteStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
  public boolean add(Invite invite, TokenHash code, Actor by) {
    return database.transact(
        "add invitation",
        connection -> {
          if (!insert(connection, invite, code, by)) {
            return false;
          }
          new AuditLog(connection, by, invite.createdAt())
              .add(Action.INVITE_MADE, Long.toString(invite.id()));
          return true;
        });
  }

  static boolean insert(Connection connection, Invite invite, TokenHash code, Actor by)
      throws SQLException {
    Integer uses = invite.usesLeft();
    try (Query statement = INSERT.on(connection)) {
      statement.set("code_id", invite.id());
      statement.set("hash", code.value());
      statement.set("user_id", invite.userId().value());
      statement.setLongs("room_ids", invite.roomIds(), RoomId::value);
      statement.setOrNull("uses_left", uses == null ? null : uses.longValue());
      statement.set("email", invite.email());
      statement.set("now", invite.createdAt());
      statement.set("expires_at", invite.expiresAt());
      statement.set(
          "issuer", by.userId() == null ? null : by.credential().withOwner(null).encode());
      statement.set("most", MOST);
      return statement.update() > 0;
    }
  }

  @Override
  public List<Invite> list(@Nullable UserId of, Instant now) {
    return database.autocommit(
        "list invitations",
        connection -> {
          try (Query statement = LIST.on(connection)) {
            statement.set("now", now);
            statement.set("of_user", of == null ? 0 : of.value());
            statement.set("limit", MOST);
            return statement.all(PostgresInviteStore::invite);
          }
        });
  }

  private static Invite invite(ResultSet row) throws SQLException {
    Long uses = Rows.longOrNull(row, 4);
    return new Invite(
        row.getLong(1),
        new UserId(row.getLong(2)),
        Arrays.stream((Long[]) row.getArray(3).getArray()).map(RoomId::new).toList(),
        uses == null ? null : Math.toIntExact(uses),
        Rows.instant(row, 5),
        Rows.instant(row, 6),
        row.getString(7),
        row.getString(8));
  }

  @Override
  public Optional<Addressee> renew(long id, TokenHash code, Instant now) {
    return database.autocommit(
        "renew an invitation's code",
        connection -> {
          try (Query statement = RENEW.on(connection)) {
            statement.set("hash", code.value());
            statement.set("code_id", id);
            statement.set("now", now);
            return statement.one(
                row -> new Addressee(row.getString(1), row.getString(2), Rows.instant(row, 3)));
          }
        });
  }

  @Override
  public Optional<Invitation> find(TokenHash code, boolean adminsOnly, Instant now) {
    return database.transact(
        "find invitation",
        connection -> {
          Optional<InviteUse> found =
              InviteUse.find(connection, code, now).filter(invite -> invite.admits(adminsOnly));
          return found.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  new Invitation(
                      found.get().invitedBy(), found.get().rooms(), found.get().expiresAt()));
        });
  }

  @Override
  public Acceptance accept(TokenHash code, UserId user, Instant now) {
    return database.transact(
        "accept invitation",
        connection -> {
          Optional<InviteUse> found = InviteUse.lock(connection, code, now);
          if (found.isEmpty()) {
            return new Acceptance.Invalid();
          }
          InviteUse invite = found.get();
          if (invite.wasUsedBy(user)) {
            return new Acceptance.Accepted(List.of());
          }
          if (invite.isUsedUp()) {
            return new Acceptance.Invalid();
          }
          List<RoomId> joined = invite.join(user, now);
          if (!joined.isEmpty()) {
            invite.count(user);
          }
          return new Acceptance.Accepted(joined);
        });
  }

  @Override
  public boolean end(long id, @Nullable UserId of, Actor by, Instant now) {
    return database.transact(
        "end invitation",
        connection -> {
          Optional<Boolean> wasGood;
          try (Query statement = END.on(connection)) {
            statement.set("now", now);
            statement.set("code_id", id);
            statement.set("of_user", of == null ? 0 : of.value());
            wasGood = statement.one(row -> row.getBoolean(1));
          }
          if (wasGood.orElse(false)) {
            new AuditLog(connection, by, now).add(Action.INVITE_ENDED, Long.toString(id));
          }
          return wasGood.isPresent();
        });
  }
}
