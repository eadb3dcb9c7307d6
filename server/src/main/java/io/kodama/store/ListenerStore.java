package io.kodama.store;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing webhooks, and how far each has received its room.
 *
 * <p>A webhook pauses in the transaction in which its owner leaves the room, is removed, stops
 * being a room admin, or is deactivated or deleted. Only {@link #confirm} ends a pause. Any thread;
 * blocks.
 */
public interface ListenerStore {

  /** The most webhooks in one room. */
  int MOST = 20;

  /** Stores a webhook, which receives the events from now on. */
  Added add(Listener listener, String secret, Actor by);

  /** The result of {@link #add}. */
  enum Added {
    DONE,
    /** The room has {@link #MOST}. */
    TOO_MANY,
    /** The owner is not an active admin of the room. */
    NOT_ADMIN
  }

  List<Listener> list(RoomId room);

  /** Deletes a webhook; returns false when the room has none with this id. */
  boolean remove(long id, RoomId room, Actor by, Instant now);

  /** Makes a room admin the owner of a webhook, and resumes it where it paused. */
  Confirmed confirm(long id, RoomId room, UserId owner, Actor by, Instant now);

  /** The result of {@link #confirm}. */
  enum Confirmed {
    DONE,
    NOT_FOUND,
    /** The new owner is not an active admin of the room. */
    NOT_ADMIN
  }

  /** Leases the active webhook with pending events that has been due for longest. */
  Optional<Task> take(Instant now, Instant until, Excluded excluded);

  /** Whether the lease still holds: the webhook was not paused, deleted or leased again. */
  boolean holds(Task task);

  /** Ends the lease, if it still holds. The webhook is due again at the given time. */
  void release(Task task, Instant due);

  /** Pauses the webhook as {@link Pause#GONE}, if the lease still holds. */
  void disable(Task task, String error);

  /** Records up to where all events were delivered or skipped. */
  void advance(long id, RoomHead done);

  /** Counts a failed attempt at the next event. */
  void noteFailure(long id, String error);

  /** Returns when a message last changed; empty when that is not stored. */
  Optional<Instant> changedAt(RoomId room, long seq);

  /**
   * Records a skipped event.
   *
   * @param forgotten records older than this are deleted
   */
  void giveUp(long id, Untold untold, Instant forgotten);

  /** Returns the skipped events. */
  List<Untold> untold(long id, RoomId room);

  /** Returns the first skipped events that are marked for redelivery. */
  List<Untold> again(long id, int limit);

  /** Marks all skipped events for redelivery; returns false when there are none. */
  boolean tellAgain(long id, RoomId room);

  /** Deletes the record of a skipped event. */
  void forget(long id, Untold told);

  /** Why a webhook is paused. */
  enum Pause {
    OWNER_LOST_ACCESS,
    /** The receiver answered 410. */
    GONE
  }

  /**
   * @param madeBy the owner: the user who created it or last confirmed it
   * @param error of the last attempt; null on success
   * @param untold the number of skipped events
   * @param paused null while it is active
   */
  record Listener(
      long id,
      RoomId roomId,
      String url,
      UserId madeBy,
      Instant createdAt,
      @Nullable String error,
      long untold,
      @Nullable Pause paused) {}

  /** The webhooks that {@link #take} passes over: all of some owners, and some rooms of others. */
  record Excluded(Collection<UserId> owners, Collection<OwnerInRoom> rooms) {}

  /** The webhooks of one owner in one room. */
  record OwnerInRoom(UserId owner, RoomId room) {}

  /**
   * A leased webhook.
   *
   * @param attempts the failed attempts at the next event
   * @param activeSince when its last pause ended; the epoch when it was never paused
   * @param lease when the lease expires; identifies the lease
   */
  record Task(
      long id,
      RoomId roomId,
      UserId owner,
      String url,
      String secret,
      RoomHead done,
      int attempts,
      Instant activeSince,
      Instant lease) {}

  /**
   * A skipped event.
   *
   * @param rev of a change; 0 for a new message
   * @param again whether it is marked for redelivery
   */
  record Untold(long seq, long rev, Instant givenUpAt, String error, boolean again) {}
}
