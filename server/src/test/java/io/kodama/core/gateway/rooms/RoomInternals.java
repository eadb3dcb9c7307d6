package io.kodama.core.gateway.rooms;

import io.kodama.model.RoomId;

/** The limits and state of this package, for the tests of the whole gateway. */
public final class RoomInternals {

  public static final int MAX_BACKLOG_TICKS = ChangeFanOut.MAX_BACKLOG_TICKS;
  public static final int MAX_IMMEDIATE_OBSERVERS = ChangeFanOut.MAX_IMMEDIATE_OBSERVERS;
  public static final int MIN_SUBSCRIBERS_FOR_PACING = ChangeFanOut.MIN_SUBSCRIBERS_FOR_PACING;
  public static final int OBSERVERS_PER_TICK = ChangeFanOut.OBSERVERS_PER_TICK;
  public static final int MAX_UNCROWDED = RoomFeed.MAX_UNCROWDED;
  public static final int SMALL_ROOM = TypingLimiter.SMALL_ROOM;

  private RoomInternals() {}

  public static boolean hasObservers(LoopShard shard, RoomId room, boolean essential) {
    return shard.hasObservers(room, essential);
  }
}
