package io.kodama.core.gateway;

import io.kodama.core.store.Viewer;
import io.kodama.model.RoomId;

/** A frame of message changes for the room members who subscribed to changes. */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
record ChangesFrame(RoomId roomId, byte[] bytes, PersonalizedFrames own) {

  byte[] bytesFor(Viewer viewer) {
    return own.forViewer(viewer, bytes);
  }
}
