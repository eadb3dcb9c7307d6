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

/** Invitations, identified by the hash of their code. Each write is one transaction. */
public final class InviteStore {

  /** The maximum number of active invitations per user. */
  public static final int MOST = 1_000;

  private static final Sql INSERT = Sql.of("invites", "insert_invite");
  private static final Sql LIST = Sql.of("invites", "list_invites");
  private static final Sql RENEW = Sql.of("invites", "renew_invite");
  private static final Sql END = Sql.of("invites", "end_invite");

  private final PostgresDatabase database;

  public InviteStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Stores a new invitation. Returns false if its user already has {@link #MOST}. */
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
   * Returns up to {@link #MOST} active invitations, newest first.
   *
   * @param of the inviter; null for all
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

  /**
   * Replaces the code of an email invitation. Returns empty if the invitation is no longer valid.
   */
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
   * Adds a user to the invitation's rooms. This consumes one use, unless there is no room to join
   * or the user has used the invitation before.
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
   * Revokes an invitation. Returns false if it does not exist.
   *
   * @param of the required inviter; null for any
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
   * An invitation.
   *
   * @param userId the inviter
   * @param usesLeft null for unlimited
   * @param email the recipient's address, which the new account receives; null for a shareable link
   * @param undeliverable the reason why delivery failed, if known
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
   * The recipient of an email invitation.
   *
   * @param invitedBy the inviter's display name; null for self-registration
   */
  public record Addressee(String email, @Nullable String invitedBy, Instant expiresAt) {}

  /**
   * The details that an invited user sees.
   *
   * @param invitedBy the inviter's display name; null for self-registration
   * @param rooms the rooms to which the inviter may still add members
   */
  public record Invitation(
      @Nullable String invitedBy, List<InvitedRoom> rooms, Instant expiresAt) {}

  public record InvitedRoom(RoomId roomId, @Nullable String name) {}

  /** The result of {@link #accept}. */
  public sealed interface Acceptance {

    /**
     * The invitation was accepted.
     *
     * @param joined the rooms of which the user was not a member before
     */
    record Accepted(List<RoomId> joined) implements Acceptance {}

    /** The invitation does not exist or is no longer valid. */
    record Invalid() implements Acceptance {}
  }
}
