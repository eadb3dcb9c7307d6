package io.kodama.core.store;

import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves messages between the database and the store that may keep them, while people chat. A
 * message is always in one of both, and read wherever it is.
 *
 * <p>Each step moves some messages of one room, holds it up for a moment, and is done once it
 * returns. So whoever stops, or dies, may go on where they were or begin anew, and may turn back at
 * any time. Calls block; {@link StoreUnavailableException} when it is not known what a step did.
 */
public interface RemoteMoves {

  /** Before the first message. */
  MessagePlace START = new MessagePlace(new RoomId(1), 0);

  enum Way {
    /** Into the store. */
    OUT,
    /** Into the database. */
    BACK
  }

  /**
   * Has new messages go that way too, whatever servers were told that know the store: from now on
   * to the store if they may put them there, or none of them. Before the first step.
   */
  void begin(Way way);

  /**
   * Moves what comes next.
   *
   * @param after where the step before ended
   */
  Step move(Way way, MessagePlace after);

  /**
   * @param messages how many were moved, or looked at
   * @param next where to go on; null after the last message
   */
  record Step(int messages, @Nullable MessagePlace next) {}

  /** How many are still to be moved; when they are many, about as many. */
  long left(Way way);

  /**
   * Looks whether messages are where they have to be.
   *
   * @param after where the look before ended, or anywhere for a sample
   */
  Look look(MessagePlace after);

  /**
   * @param lost those that are in neither place
   * @param outdated the room, when the look began one whose newest change that was moved is not in
   *     the store: that has gone back in time, and messages may be as they were before
   */
  record Look(Step step, List<MessagePlace> lost, Optional<RoomId> outdated) {}

  /**
   * Has what a look found lost count as deleted, for good, unless it is there by now. For one look
   * after the other: the room is whole before this place.
   *
   * @param first of those that the look found
   * @param ids for what takes their places
   * @return how many were given up
   */
  int giveUp(MessagePlace first, LongSupplier ids, Instant now);

  /**
   * Lets servers do without the store. Only once moving back from {@link #START} to the end has
   * moved nothing.
   */
  void endUse();
}
