package io.kodama.feature.compliance;

import io.kodama.core.store.Actor;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/**
 * Message retention. An expired message leaves the same tombstone as a deleted one: its position
 * and its client ID. As a result, {@code seq} has no gaps, duplicates are always detected, and
 * clients learn of the expiry like any other change.
 *
 * <p>A message expires when it and all earlier messages in its room are old enough.
 */
public interface RetentionStore {

  /**
   * Returns the room's own retention period in days (0 for forever), or empty if the server default
   * applies.
   */
  OptionalInt findRetentionDays(RoomId room);

  /**
   * Sets or clears a room's own retention period.
   *
   * @param days empty to use the server default
   */
  void setRetentionDays(RoomId room, OptionalInt days, Actor by, Instant now);

  /**
   * Returns rooms with expired messages, longest overdue first.
   *
   * @param serverDays the period for rooms without their own; 0 for forever
   */
  List<OverdueRoom> listOverdue(int serverDays, Instant now, int limit);

  /**
   * A room with expired messages.
   *
   * @param since when its oldest message expired
   */
  record OverdueRoom(RoomId roomId, Instant since) {}

  /** The result of one expiry step. */
  enum ExpiryResult {
    /** Some messages were deleted, and more may be expired. */
    MORE,
    /** The room has no expired messages left. */
    DONE,
    /** Another server holds the retention lock, which covers all rooms. */
    TAKEN
  }

  /**
   * Deletes a room's oldest expired messages according to the current policy, in one transaction.
   * The batch is small enough not to delay writers.
   */
  ExpiryResult expire(RoomId room, int serverDays, Instant now);
}
