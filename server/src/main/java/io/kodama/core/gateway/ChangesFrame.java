package io.kodama.core.gateway;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;

/** A frame of message changes for the room members who subscribed to changes. */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
record ChangesFrame(RoomId roomId, byte[] bytes, OwnFrames own) {

  byte[] of(UserId user) {
    return own.of(user, bytes);
  }
}
