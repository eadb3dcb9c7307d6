package io.kodama.core.store;

import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Migrates messages between the database and the external message store while the server is
 * running. A message is always in at least one of them, and reads find it in either.
 *
 * <p>Each step moves a batch from one room, locks that room briefly, and is complete when it
 * returns. After a stop or a crash, the caller can resume or restart, and can reverse the direction
 * at any time. Calls block and throw {@link StoreUnavailableException} if the outcome of a step is
 * unknown.
 */
public interface TierMigration {

  /** The position before the first message. */
  MessagePosition START = new MessagePosition(new RoomId(1), 0);

  enum Direction {
    /** To the external store. */
    OUT,
    /** To the database. */
    BACK
  }

  /**
   * Routes new messages in the same direction, regardless of the settings of the servers that use
   * the store: either to the store, if they may write there, or only to the database. Call it
   * before the first step.
   */
  void begin(Direction direction);

  /**
   * Moves the next batch.
   *
   * @param after the position at which the previous step ended
   */
  Step move(Direction direction, MessagePosition after);

  /**
   * The result of a step.
   *
   * @param messages the number of messages moved or verified
   * @param next the position to continue from; null after the last message
   */
  record Step(int messages, @Nullable MessagePosition next) {}

  /** Returns the number of messages left to move. Large numbers are estimates. */
  long countRemaining(Direction direction);

  /**
   * Verifies that a batch of messages is stored where it should be.
   *
   * @param after the position at which the previous batch ended, or any position for a sample
   */
  Verification verify(MessagePosition after);

  /**
   * The result of verifying a batch.
   *
   * @param lost the messages that are in neither store
   * @param outdated the room, if this batch began a room whose newest migrated change is missing
   *     from the external store. The store has then reverted to an older state, and its messages
   *     may be stale
   */
  record Verification(Step step, List<MessagePosition> lost, Optional<RoomId> outdated) {}

  /**
   * Permanently marks the lost messages of a verified batch as deleted, unless they have
   * reappeared. Call it for the batches in order, so that the room has no gaps before this
   * position.
   *
   * @param first the first lost message of the batch
   * @param ids generates the IDs of the placeholder messages
   * @return the number of messages marked as deleted
   */
  int markLostAsDeleted(MessagePosition first, LongSupplier ids, Instant now);

  /**
   * Allows servers to run without the external store. Call it only after a full pass back from
   * {@link #START} has moved nothing.
   */
  void detachStore();
}
