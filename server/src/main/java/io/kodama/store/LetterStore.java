package io.kodama.store;

import io.kodama.message.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Letters that wait to be sent by e-mail; {@link #MOST} at most. Nothing in them is secret: codes
 * are made when a letter is written. Several processes may take letters at once.
 */
public interface LetterStore {

  /** Letters that wait at a time. */
  int MOST = 20_000;

  /** Email invitations that a user other than an administrator may send in any 24 hours. */
  int INVITATIONS_PER_DAY = 100;

  /** Password reset emails that unauthenticated requests can cause for one account in any hour. */
  int RESETS_PER_HOUR = 3;

  /**
   * Stores invitations and queues an email for each, all or nothing.
   *
   * @param invites at least one, all by the same user and each with an address
   * @param limited whether {@link #INVITATIONS_PER_DAY} applies; the list must not be longer then
   */
  Queued addInvitations(
      List<InviteStore.Invite> invites, String language, boolean limited, Actor by);

  /** The result of {@link #addInvitations}. */
  sealed interface Queued {
    record All() implements Queued {}

    /**
     * @param retryAfter the time until the same number of invitations fits into the limit
     */
    record OverDailyLimit(Duration retryAfter) implements Queued {}

    /** The user would have more than {@link InviteStore#MOST} active invitations. */
    record TooManyActive() implements Queued {}

    /** More than {@link #MOST} emails would be queued. */
    record QueueFull() implements Queued {}
  }

  /**
   * Somebody says that they forgot their password; whether anybody is meant is seen later, when
   * nobody waits for an answer.
   *
   * @param typed a user name or an address
   */
  boolean addForgotten(String typed, String language, Instant now);

  /**
   * Somebody wants an account and says that this address is theirs; whether they have one already
   * is seen later too.
   */
  boolean addJoining(String email, String language, Instant now);

  /**
   * A link for a new password, to an address that the user has by then.
   *
   * @param language unless the user's devices say another
   */
  boolean addReset(UserId user, String language, Instant now);

  /**
   * The letter that is due longest. It is due again after a while, in case whoever took it dies.
   */
  Optional<Waiting> take(Instant now, Duration lease);

  /**
   * Puts letters to everybody who is meant in the place of this one, which somebody asked for who
   * is not signed in. Who wants an account and has none gets an invitation from nobody. Accounts
   * that have reached {@link #RESETS_PER_HOUR} are skipped.
   *
   * @param expires when that is good no more
   */
  void resolve(Waiting asked, Instant now, Instant expires);

  /** Whom a letter about a password goes to; nothing when they are gone or have no address. */
  Optional<Receiver> receiver(UserId user);

  void postpone(Waiting letter, Instant due);

  /** It was sent, or there is nobody to send it to. */
  void remove(Waiting letter);

  /** It can never be delivered, which the audit log and its invitation say. */
  void giveUp(Waiting letter, String address, String reason, Instant now);

  /** What a letter is about. */
  sealed interface Subject {
    record Forgotten(String typed) implements Subject {}

    record Joining(String email) implements Subject {}

    record Reset(UserId user) implements Subject {}

    record Invite(long id) implements Subject {}
  }

  /**
   * @param attempts this one included
   */
  record Waiting(long id, Subject subject, String language, int attempts, Instant createdAt) {}

  record Receiver(String username, String displayName, String address) {}
}
