package io.kodama.core.gateway.rooms;

import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.List;

/**
 * A frame of message changes for the room members who subscribed to changes.
 *
 * @param messages ascending by {@code rev}
 * @param actors the connections of the users who may have a variant in {@code own}
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
record ChangesFrame(
    RoomId roomId,
    long afterRev,
    long rev,
    List<Message> messages,
    byte[] bytes,
    PersonalizedFrames own,
    List<RoomConnection> actors) {

  /** Returns the connection's variant of the frame, or else {@link #bytes}. */
  byte[] bytesFor(RoomConnection connection) {
    Viewer viewer = connection.viewer();
    return viewer == null ? bytes : own.forViewer(viewer, bytes);
  }
}
