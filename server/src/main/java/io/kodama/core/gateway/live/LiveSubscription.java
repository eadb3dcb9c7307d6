package io.kodama.core.gateway.live;

/**
 * A connection's subscription to the live events of a room. Confined to the connection's event
 * loop.
 */
final class LiveSubscription {

  private static final int NO_INDEX = -1;

  private final LiveEventWriter writer;
  private final LiveRoom room;
  private int index = NO_INDEX;
  private boolean cancelled;

  LiveSubscription(LiveEventWriter writer, LiveRoom room) {
    this.writer = writer;
    this.room = room;
  }

  LiveEventWriter writer() {
    return writer;
  }

  LiveRoom room() {
    return room;
  }

  /** Returns the index in the list of its {@link LiveFanout}. */
  int index() {
    return index;
  }

  boolean isActive() {
    return index != NO_INDEX;
  }

  void setIndex(int newIndex) {
    index = newIndex;
  }

  /** Cancels the subscription permanently. */
  void cancel() {
    cancelled = true;
    index = NO_INDEX;
  }

  boolean isCancelled() {
    return cancelled;
  }
}
