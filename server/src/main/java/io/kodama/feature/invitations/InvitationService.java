package io.kodama.feature.invitations;

import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.feature.invitations.InviteStore.AcceptResult;
import io.kodama.feature.invitations.InviteStore.Addressee;
import io.kodama.feature.invitations.InviteStore.Invitation;
import io.kodama.feature.invitations.InviteStore.Invite;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages invitations: codes with which users can register or join rooms. Only their hashes are
 * stored. Thread-safe and blocking.
 */
public final class InvitationService {

  private final InviteStore store;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Secrets secrets = new Secrets();

  public InvitationService(InviteStore store, LongSupplier ids, InstantSource clock) {
    this.store = store;
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * Creates an invitation. Its code is returned only here. Returns empty if the user already has
   * {@link InviteStore#MAX_ACTIVE_PER_USER}.
   *
   * @param rooms rooms to which the user may add members
   * @param uses null for unlimited
   */
  public Optional<Created> create(
      UserId user,
      List<RoomId> rooms,
      @Nullable Integer uses,
      Duration lifetime,
      GuestTerms guestTerms,
      Actor actor) {
    Instant now = clock.instant();
    Invite invite =
        new Invite(
            ids.getAsLong(), user, rooms, uses, now, now.plus(lifetime), null, null, guestTerms);
    String code = secrets.newCode();
    return store.add(invite, Secrets.hash(code), actor)
        ? Optional.of(new Created(invite, code))
        : Optional.empty();
  }

  /**
   * Returns a single-use invitation for an email address without storing it. Its code is generated
   * when the email is sent and appears only there, so using the code proves the address.
   */
  public Invite draft(
      UserId user, List<RoomId> rooms, String email, Duration lifetime, GuestTerms guestTerms) {
    Instant now = clock.instant();
    return new Invite(
        ids.getAsLong(), user, rooms, 1, now, now.plus(lifetime), email, null, guestTerms);
  }

  /**
   * Generates a new code for an email invitation. Returns empty if the invitation is no longer
   * valid.
   */
  public Optional<EmailInvitation> issueEmailCode(long id) {
    String code = secrets.newCode();
    return store
        .replaceCode(id, Secrets.hash(code), clock.instant())
        .map(to -> new EmailInvitation(to, code, store.findAccount(to.email()).orElse(null)));
  }

  /**
   * @param inviter the inviter, or null for all inviters
   */
  public List<Invite> list(@Nullable UserId inviter) {
    return store.list(inviter, clock.instant());
  }

  public Optional<Invitation> find(String code, InvitationPolicy policy) {
    return store.find(Secrets.hash(code), policy, clock.instant());
  }

  public AcceptResult accept(String code, UserId user) {
    return store.accept(Secrets.hash(code), user, clock.instant());
  }

  /**
   * Revokes an invitation.
   *
   * @param inviter the required inviter, or null for any
   */
  public boolean revoke(long id, @Nullable UserId inviter, Actor actor) {
    return store.revoke(id, inviter, actor, clock.instant());
  }

  /** The recipient of an invitation, with its code and the recipient's account, if any. */
  public record EmailInvitation(
      Addressee addressee, String code, @Nullable InvitedAccount account) {

    /** Omits the code. */
    @Override
    public String toString() {
      return "EmailInvitation[" + addressee.email() + "]";
    }
  }

  /** A new invitation with its code. */
  public record Created(Invite invite, String code) {

    /** Omits the code. */
    @Override
    public String toString() {
      return "Created[" + invite.id() + "]";
    }
  }
}
