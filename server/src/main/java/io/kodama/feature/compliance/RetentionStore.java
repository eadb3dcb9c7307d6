package io.kodama.feature.compliance;

import io.kodama.core.store.Actor;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/**
 * How long messages are kept. Of what is over, the same is left as of any deleted message: its
 * place, and by which client id it was sent. So {@code seq} has no gaps, a repeat is recognised for
 * ever, and who holds the message learns of it as of any other change.
 *
 * <p>A message goes when it and all before it in its room are old enough.
 */
public interface RetentionStore {

  /** The room's own rule, in days, 0 for good; empty where the server's holds. */
  OptionalInt ruleOf(RoomId room);

  /**
   * Gives a room a rule of its own, or none.
   *
   * @param days empty: the server's holds
   */
  void setRule(RoomId room, OptionalInt days, Actor by, Instant now);

  /**
   * Rooms with messages that should be gone, the longest overdue first.
   *
   * @param serverDays what holds for rooms without a rule; 0 is for good
   */
  List<Overdue> overdue(int serverDays, Instant now, int limit);

  /**
   * @param since when the room's oldest message should have gone
   */
  record Overdue(RoomId roomId, Instant since) {}

  /** What one step did. */
  enum Step {
    /** Some messages went, and there may be more. */
    MORE,
    /** Nothing is left to do in the room. */
    DONE,
    /** Another server is at it. */
    TAKEN
  }

  /**
   * Deletes the oldest messages of a room that are over, as many as hold nobody up, in one
   * transaction; by the rules that hold now.
   */
  Step expire(RoomId room, int serverDays, Instant now);
}
