package io.kodama.core.intake;

import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a message, as known to the entry point (WebSocket or HTTP). Methods are called on
 * the thread that calls {@link Intake#submit} and may block only if that thread may. After a check
 * by the backend, {@link #isMemberOf} is called again by the executor of the {@link
 * #submissionQueue}, or else on a virtual thread.
 */
public interface MessageAuthor {

  UserId userId();

  /** Returns the connection to notify of a later rejection, or null if there is none. */
  Draft.@Nullable Origin origin();

  /**
   * Charges one message to the author's rate limit.
   *
   * @return null if the message may be sent now, or else the time until it may
   */
  @Nullable Duration acquirePermit();

  boolean isMemberOf(RoomId room);

  /**
   * Returns true if the author is exempt from slow mode and {@code posts_from}: an incoming
   * webhook, or the backend of a managed room. Called only for a member.
   */
  default boolean postsFreely() {
    return false;
  }

  /** Returns true if an API key with the manage right sends the message for the user. */
  default boolean isBackend() {
    return false;
  }

  /** Returns true if the message needs no {@code MessageCheck}, or has passed it earlier. */
  default boolean isApproved() {
    return isBackend();
  }

  /** Returns true if the message is only checked now, so that slow mode does not apply. */
  default boolean isDryRun() {
    return false;
  }

  /**
   * Returns false if the assignees of a request were checked when the message was scheduled. The
   * part of one who has left since then returns to the requester once the message is stored.
   */
  default boolean needsAssigneeCheck() {
    return true;
  }

  /** Returns true if a room is read-only. Called only for rooms of which the author is a member. */
  boolean isArchived(RoomId room);

  /**
   * Returns the newest sequence number that the author may have seen in a room, as far as the entry
   * point knows without a query. Called only for rooms of which the author is a member.
   */
  long newestSeq(RoomId room);

  /** Returns the queue of the author's connection, or null for a single request. */
  default @Nullable SubmissionQueue submissionQueue() {
    return null;
  }

  /**
   * Called on any thread when a message has passed all checks. From then on, it may be stored even
   * if the outcome is busy.
   */
  default void beforeAppend() {}
}
