package io.kodama.core.gateway.live;

/** A connection's place in the audience of a room. On its event loop. */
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

  /** Where it stands in the list of its audience. */
  int index() {
    return index;
  }

  boolean isTaken() {
    return index != NOWHERE;
  }

  void moveTo(int newIndex) {
    index = newIndex;
  }

  /** It is not taken again. */
  void leave() {
    left = true;
    index = NOWHERE;
  }

  boolean isLeft() {
    return left;
  }
}
