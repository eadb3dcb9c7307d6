package io.kodama.core.store.changes;

import io.kodama.core.store.RoomHead;

/**
 * The values of a room that the {@link RoomChangeFeed} follows.
 *
 * @param stateRev the version of its members, events and bans
 */
public record RoomState(long lastSeq, long lastRev, long stateRev, boolean archived) {

  public RoomHead head() {
    return new RoomHead(lastSeq, lastRev);
  }
}
