package io.kodama.feature.invitations;

import io.kodama.core.permissions.Grantee;
import io.kodama.core.room.MembershipChange;
import io.kodama.core.store.Credential;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.feature.invitations.InviteStore.InvitedRoom;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Redeems an invitation that is unexpired and whose issuer's credential is not revoked. An
 * invitation is invalid while its inviter is a guest. Bound to one connection.
 */
public final class InviteRedemption {

  private static final Sql FIND = Sql.of("find_invite");
  private static final Sql LOCK = Sql.of("lock_invite");
  private static final Sql LIST_INVITE_ROOMS = Sql.of("list_invite_rooms");
  private static final Sql HAS_USED_INVITE = Sql.of("has_used_invite");
  private static final Sql RECORD_INVITE_USE = Sql.of("record_invite_use");

  private final Connection connection;
  private final Row row;

  private record Row(
      long id,
      @Nullable Long usesLeft,
      Instant expiresAt,
      @Nullable Long inviter,
      @Nullable String invitedBy,
      @Nullable String email,
      @Nullable String issuer,
      boolean byAdmin,
      boolean byUserManager,
      GuestTerms guestTerms) {}

  private InviteRedemption(Connection connection, Row row) {
    this.connection = connection;
    this.row = row;
  }

  public static Optional<InviteRedemption> find(Connection connection, TokenHash code, Instant now)
      throws SQLException {
    return find(connection, FIND, code, now);
  }

  /**
   * Finds an invitation and locks its row until the transaction ends, so that uses are counted
   * correctly.
   */
  public static Optional<InviteRedemption> lock(Connection connection, TokenHash code, Instant now)
      throws SQLException {
    return find(connection, LOCK, code, now);
  }

  private static Optional<InviteRedemption> find(
      Connection connection, Sql sql, TokenHash code, Instant now) throws SQLException {
    Optional<Row> found =
        sql.on(connection).set("hash", code.value()).set("now", now).one(Query.mapTo(Row.class));
    boolean revoked =
        found.isPresent()
            && CredentialRevocation.isRevoked(connection, Credential.parse(found.get().issuer()));
    return revoked ? Optional.empty() : found.map(row -> new InviteRedemption(connection, row));
  }

  public long id() {
    return row.id();
  }

  /** Returns the inviter's display name, or null for self-registration. */
  @Nullable String invitedBy() {
    return row.invitedBy();
  }

  public GuestTerms guestTerms() {
    return row.guestTerms();
  }

  Instant expiresAt() {
    return row.expiresAt();
  }

  /** Returns the address that the invitation was sent to. Only that recipient has seen the code. */
  public @Nullable String email() {
    return row.email();
  }

  /** Returns the account that has the invited address now. */
  public Optional<InvitedAccount> account() throws SQLException {
    return InvitedAccount.find(connection, row.email());
  }

  /**
   * Returns whether the invitation allows another registration. Permissions do not apply to those
   * without an issuer, such as the operator's.
   */
  public boolean allowsRegistration(InvitationPolicy policy) {
    Grantee inviter = inviter();
    String email = row.email();
    if (inviter == null && email != null && !policy.selfRegistration().test(email)) {
      return false;
    }
    return !isExhausted()
        && (inviter == null
            || row.issuer() == null
            || policy.allows(inviter, guestTerms().guest()));
  }

  /** Returns whether the policy forbids a username with this invitation. */
  public boolean forbidsUsername(InvitationPolicy policy, String username) {
    Grantee inviter = inviter();
    return inviter != null && policy.reserves(inviter, username);
  }

  private @Nullable Grantee inviter() {
    Long id = row.inviter();
    return id == null ? null : new Grantee(new UserId(id), row.byAdmin(), row.byUserManager());
  }

  boolean isExhausted() {
    Long remaining = row.usesLeft();
    return remaining != null && remaining == 0;
  }

  boolean wasUsedBy(UserId user) throws SQLException {
    return HAS_USED_INVITE
        .on(connection)
        .set("code_id", row.id())
        .set("user_id", user)
        .single(found -> found.getBoolean(1));
  }

  /** Returns the rooms to which the inviter may still add members. */
  List<InvitedRoom> rooms() throws SQLException {
    return LIST_INVITE_ROOMS
        .on(connection)
        .set("code_id", row.id())
        .all(room -> new InvitedRoom(new RoomId(room.getLong(1)), room.getString(2)));
  }

  public List<RoomId> roomIds() throws SQLException {
    return rooms().stream().map(InvitedRoom::roomId).toList();
  }

  /** Adds the user to the rooms. Returns those of which the user was not a member before. */
  public List<RoomId> join(UserId user, Instant now) throws SQLException {
    if (Objects.equals(row.inviter(), user.value())) {
      return List.of(); // An inviter who is being removed must not add themselves back.
    }
    List<RoomId> joined = new ArrayList<>();
    for (InvitedRoom room : rooms()) {
      MembershipChange change = new MembershipChange(connection, room.roomId(), user);
      UserId inviter = row.inviter() == null ? user : new UserId(row.inviter());
      if (change.join(inviter, now) == PutMemberResult.ADDED) {
        joined.add(room.roomId());
      }
    }
    return joined;
  }

  /** Records one use. */
  public void recordUse(UserId user) throws SQLException {
    RECORD_INVITE_USE.on(connection).set("code_id", row.id()).set("user_id", user).update();
  }
}
