package io.kodama.client.frame;

import java.util.List;

/**
 * The state of a room, read after the client added the room to its focus.
 *
 * @param expiredSeq the last message that retention has removed, or 0
 * @param stateRev changes with the room's members and events. Compare it only for equality.
 * @param readMarkers those of all members, or the two highest in a room with more than 50 members.
 *     A newer marker may already have arrived, so keep the highest one of each user.
 */
public record Head(
    String roomId,
    long lastSeq,
    long lastRev,
    long expiredSeq,
    String stateRev,
    List<ReadMarker> readMarkers) {

  public Head {
    readMarkers = List.copyOf(readMarkers);
  }

  /** The last message that a member has read. */
  public record ReadMarker(String userId, long seq) {}
}
