package io.kodama.feature.invitations;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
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
public record InviteStore(ChatDatabase database) {

  /** The maximum number of active invitations per user. */
  public static final int MAX_ACTIVE_PER_USER = 1_000;

  static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql INSERT = Sql.of("insert_invite");
  private static final Sql LIST = Sql.of("list_invites");
  private static final Sql REPLACE_INVITE_CODE = Sql.of("replace_invite_code");
  private static final Sql REVOKE_INVITE = Sql.of("revoke_invite");

  /**
   * Stores a new invitation. Returns false if its user already has {@link #MAX_ACTIVE_PER_USER}.
   */
  public boolean add(Invite invite, TokenHash code, Actor by) {
    return database.transact(
        "add invitation",
        connection -> {
          CredentialRevocation.requireValid(connection, by.credential());

          if (!insert(connection, invite, code, by)) {
            return false;
          }
          new AuditLogWriter(connection, by, invite.createdAt()).add(invite.toAuditEvent());
          return true;
        });
  }

  public static boolean insert(Connection connection, Invite invite, TokenHash code, Actor by)
      throws SQLException {
    Integer uses = invite.usesLeft();
    return INSERT
        .on(connection)
        .set("code_id", invite.id())
        .set("hash", code.value())
        .set("user_id", invite.userId())
        .setLongs("room_ids", invite.roomIds(), RoomId::value)
        .setOrNull("uses_left", uses == null ? null : uses.longValue())
        .set("email", invite.email())
        .set("now", invite.createdAt())
        .set("expires_at", invite.expiresAt())
        .set("issuer", by.userId() == null ? null : by.credential().withOwner(null).encode())
        .set("for_guests", invite.guestTerms().guest())
        .setOrNull("guest_seconds", invite.guestTerms().guestExpiresIn())
        .set("most", MAX_ACTIVE_PER_USER)
        .updateAny();
  }

  /**
   * Returns up to {@link #MAX_ACTIVE_PER_USER} active invitations, newest first.
   *
   * @param inviter the inviter; null for all
   */
  public List<Invite> list(@Nullable UserId inviter, Instant now) {
    return database
        .query(LIST)
        .set("now", now)
        .set("of_user", inviter == null ? 0 : inviter.value())
        .set("limit", MAX_ACTIVE_PER_USER)
        .all(InviteStore::readInvite);
  }

  private static Invite readInvite(ResultSet row) throws SQLException {
    Long uses = SqlValues.longOrNull(row, "uses_left");
    return new Invite(
        row.getLong("code_id"),
        new UserId(row.getLong("user_id")),
        Arrays.stream((Long[]) row.getArray("room_ids").getArray()).map(RoomId::new).toList(),
        uses == null ? null : Math.toIntExact(uses),
        SqlValues.instant(row, "created_at"),
        SqlValues.instant(row, "expires_at"),
        row.getString("email"),
        row.getString("undeliverable"),
        new GuestTerms(row.getBoolean("for_guests"), SqlValues.longOrNull(row, "guest_seconds")));
  }

  /**
   * Replaces the code of an email invitation. Returns empty if the invitation is no longer valid.
   */
  public Optional<Addressee> replaceCode(long id, TokenHash code, Instant now) {
    return database
        .query(REPLACE_INVITE_CODE)
        .set("hash", code.value())
        .set("code_id", id)
        .set("now", now)
        .one(row -> new Addressee(row.getString(1), row.getString(2), SqlValues.instant(row, 3)));
  }

  /** Returns the account that has an invited address. */
  Optional<InvitedAccount> findAccount(String email) {
    return database.autocommit(
        "find an invited account", connection -> InvitedAccount.find(connection, email));
  }

  /** Describes a valid invitation to the holder of its code. */
  public Optional<Invitation> find(TokenHash code, InvitationPolicy policy, Instant now) {
    return database.transact(
        "find invitation",
        connection -> {
          Optional<InviteRedemption> found =
              InviteRedemption.find(connection, code, now)
                  .filter(invite -> invite.allowsRegistration(policy));
          return found.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  new Invitation(
                      found.get().invitedBy(),
                      found.get().rooms(),
                      found.get().expiresAt(),
                      found.get().guestTerms(),
                      found.get().account().orElse(null)));
        });
  }

  /**
   * Adds a user to the invitation's rooms. This consumes one use, unless there is no room to join
   * or the user has used the invitation before.
   */
  public AcceptResult accept(TokenHash code, UserId user, Instant now) {
    return database.transact(
        "accept invitation",
        connection -> {
          Optional<InviteRedemption> found = InviteRedemption.lock(connection, code, now);
          if (found.isEmpty()) {
            return new AcceptResult.Invalid();
          }
          InviteRedemption invite = found.get();
          if (invite.wasUsedBy(user)) {
            return new AcceptResult.Accepted(List.of());
          }
          if (invite.isExhausted()) {
            return new AcceptResult.Invalid();
          }
          List<RoomId> joined = invite.join(user, now);
          if (!joined.isEmpty()) {
            invite.recordUse(user);
          }
          return new AcceptResult.Accepted(joined);
        });
  }

  /**
   * Revokes an invitation. Returns false if it does not exist.
   *
   * @param inviter the required inviter; null for any
   */
  public boolean revoke(long id, @Nullable UserId inviter, Actor by, Instant now) {
    return database.transact(
        "revoke invitation",
        connection -> {
          Optional<Boolean> wasActive =
              REVOKE_INVITE
                  .on(connection)
                  .set("now", now)
                  .set("code_id", id)
                  .set("of_user", inviter == null ? 0 : inviter.value())
                  .one(row -> row.getBoolean(1));
          if (wasActive.orElse(false)) {
            new AuditLogWriter(connection, by, now).add(Action.INVITE_ENDED, Long.toString(id));
          }
          return wasActive.isPresent();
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
      @Nullable String undeliverable,
      GuestTerms guestTerms) {

    public AuditEvent toAuditEvent() {
      return Action.INVITE_MADE
          .on(id)
          .in(roomIds)
          .with("inviter_id", userId)
          .with("email", email)
          .with("max_uses", usesLeft)
          .with("expires_at", expiresAt)
          .with("guest", guestTerms.guest())
          .with("guest_expires_in", guestTerms.guestExpiresIn());
    }
  }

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
      @Nullable String invitedBy,
      List<InvitedRoom> rooms,
      Instant expiresAt,
      GuestTerms guestTerms,
      @Nullable InvitedAccount account) {}

  public record InvitedRoom(RoomId roomId, @Nullable String name) {}

  /** The result of {@link #accept}. */
  public sealed interface AcceptResult {

    /**
     * The invitation was accepted.
     *
     * @param joined the rooms of which the user was not a member before
     */
    record Accepted(List<RoomId> joined) implements AcceptResult {}

    /** The invitation does not exist or is no longer valid. */
    record Invalid() implements AcceptResult {}
  }
}
