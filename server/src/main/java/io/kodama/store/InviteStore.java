package io.kodama.store;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Invitations, known by the hash of their code. Each changing call is one transaction. */
public interface InviteStore {

  /** Most invitations of a user that are good at a time. */
  int MOST = 1_000;

  /** Keeps a new invitation; false when its user has {@link #MOST}. */
  boolean add(Invite invite, TokenHash code, Actor by);

  /** Gives an invitation that goes by e-mail another code; nothing when it is not good any more. */
  Optional<Addressee> renew(long id, TokenHash code, Instant now);

  /**
   * Invitations that are good, the newest first; {@link #MOST} at most.
   *
   * @param of whose they are; null for everybody's
   */
  List<Invite> list(@Nullable UserId of, Instant now);

  /**
   * Describes a valid invitation to the holder of its code.
   *
   * @param adminsOnly whether only invitations from administrators are valid
   */
  Optional<Invitation> find(TokenHash code, boolean adminsOnly, Instant now);

  /**
   * Has a user join its rooms. That costs a use, unless there is nothing to join or the user has
   * used it before.
   */
  Acceptance accept(TokenHash code, UserId user, Instant now);

  /**
   * Ends an invitation; false when there is none like it.
   *
   * @param of whose it has to be; null for anybody's
   */
  boolean end(long id, @Nullable UserId of, Actor by, Instant now);

  /**
   * @param userId who invites
   * @param usesLeft null for any number
   * @param email whom it goes to, and who comes by it then has; null for one that is handed on
   * @param undeliverable why it did not arrive, as far as that is known
   */
  record Invite(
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
  record Addressee(String email, @Nullable String invitedBy, Instant expiresAt) {}

  /**
   * @param invitedBy a display name; null for who asked for it themselves
   * @param rooms those to which the inviter may still add members
   */
  record Invitation(@Nullable String invitedBy, List<InvitedRoom> rooms, Instant expiresAt) {}

  record InvitedRoom(RoomId roomId, @Nullable String name) {}

  /** What came of {@link #accept}. */
  sealed interface Acceptance {

    /**
     * @param joined the rooms that the user was not in before
     */
    record Accepted(List<RoomId> joined) implements Acceptance {}

    /** There is no such invitation, or not any more. */
    record Invalid() implements Acceptance {}
  }
}
