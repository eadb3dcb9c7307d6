package io.kodama.core.gateway;

import io.kodama.core.gateway.ConnectionState.Identity;
import io.kodama.core.store.RoomHead;
import java.util.List;

/**
 * What was found out for a connection before its welcome.
 *
 * @param rooms newest activity first; each held for the connection
 */
record Joined(Identity identity, List<Room> rooms) {

  /**
   * @param stored where the room stood in the store, read after the subscription was in place
   * @param readSeq the user's read marker
   */
  record Room(RoomFeed feed, RoomHead stored, long readSeq) {}
}
