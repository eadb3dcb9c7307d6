package io.kodama.core.gateway.live;

/**
 * A connection's subscription to the live events of a room. Confined to the connection's event
 * loop.
 */
final class Place {

  private static final int NOWHERE = -1;

  private final Viewer viewer;
  private final LiveRoom room;
  private int index = NOWHERE;
  private boolean left;

  Place(Viewer viewer, LiveRoom room) {
    this.viewer = viewer;
    this.room = room;
  }

  Viewer viewer() {
    return viewer;
  }

  LiveRoom room() {
    return room;
  }

  /** Returns the index in the list of its {@link Audience}. */
  int index() {
    return index;
  }

  boolean isTaken() {
    return index != NOWHERE;
  }

  void moveTo(int newIndex) {
    index = newIndex;
  }

  /** Cancels the subscription permanently. */
  void leave() {
    left = true;
    index = NOWHERE;
  }

  boolean isLeft() {
    return left;
  }
}
