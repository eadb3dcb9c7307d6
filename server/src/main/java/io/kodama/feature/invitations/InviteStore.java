package io.kodama.feature.invitations;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Invitations, known by the hash of their code. Each changing call is one transaction. */
public final class InviteStore {

  /** Most invitations of a user that are good at a time. */
  public static final int MOST = 1_000;

  private static final Sql INSERT = Sql.of("invites", "insert_invite");
  private static final Sql LIST = Sql.of("invites", "list_invites");
  private static final Sql RENEW = Sql.of("invites", "renew_invite");
  private static final Sql END = Sql.of("invites", "end_invite");

  private final PostgresDatabase database;

  public InviteStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Keeps a new invitation; false when its user has {@link #MOST}. */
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

  public static boolean insert(Connection connection, Invite invite, TokenHash code, Actor by)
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

  /**
   * Invitations that are good, the newest first; {@link #MOST} at most.
   *
   * @param of whose they are; null for everybody's
   */
  public List<Invite> list(@Nullable UserId of, Instant now) {
    return database.autocommit(
        "list invitations",
        connection -> {
          try (Query statement = LIST.on(connection)) {
            statement.set("now", now);
            statement.set("of_user", of == null ? 0 : of.value());
            statement.set("limit", MOST);
            return statement.all(InviteStore::invite);
          }
        });
  }

  private static Invite invite(ResultSet row) throws SQLException {
    Long uses = SqlValues.longOrNull(row, 4);
    return new Invite(
        row.getLong(1),
        new UserId(row.getLong(2)),
        Arrays.stream((Long[]) row.getArray(3).getArray()).map(RoomId::new).toList(),
        uses == null ? null : Math.toIntExact(uses),
        SqlValues.instant(row, 5),
        SqlValues.instant(row, 6),
        row.getString(7),
        row.getString(8));
  }

  /** Gives an invitation that goes by e-mail another code; nothing when it is not good any more. */
  public Optional<Addressee> renew(long id, TokenHash code, Instant now) {
    return database.autocommit(
        "renew an invitation's code",
        connection -> {
          try (Query statement = RENEW.on(connection)) {
            statement.set("hash", code.value());
            statement.set("code_id", id);
            statement.set("now", now);
            return statement.one(
                row ->
                    new Addressee(row.getString(1), row.getString(2), SqlValues.instant(row, 3)));
          }
        });
  }

  /**
   * Describes a valid invitation to the holder of its code.
   *
   * @param adminsOnly whether only invitations from administrators are valid
   */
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

  /**
   * Has a user join its rooms. That costs a use, unless there is nothing to join or the user has
   * used it before.
   */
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

  /**
   * Ends an invitation; false when there is none like it.
   *
   * @param of whose it has to be; null for anybody's
   */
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

  /**
   * @param userId who invites
   * @param usesLeft null for any number
   * @param email whom it goes to, and who comes by it then has; null for one that is handed on
   * @param undeliverable why it did not arrive, as far as that is known
   */
  public record Invite(
      long id,
      UserId userId,
      List<RoomId> roomIds,
      @Nullable Integer usesLeft,
      Instant createdAt,
      Instant expiresAt,
      @Nullable String email,
      @Nullable String undeliverable) {}

  /**
   * @param invitedBy a display name; null for who asked for it themselves
   */
  public record Addressee(String email, @Nullable String invitedBy, Instant expiresAt) {}

  /**
   * @param invitedBy a display name; null for who asked for it themselves
   * @param rooms those to which the inviter may still add members
   */
  public record Invitation(
      @Nullable String invitedBy, List<InvitedRoom> rooms, Instant expiresAt) {}

  public record InvitedRoom(RoomId roomId, @Nullable String name) {}

  /** What came of {@link #accept}. */
  public sealed interface Acceptance {

    /**
     * @param joined the rooms that the user was not in before
     */
    record Accepted(List<RoomId> joined) implements Acceptance {}

    /** There is no such invitation, or not any more. */
    record Invalid() implements Acceptance {}
  }
}
