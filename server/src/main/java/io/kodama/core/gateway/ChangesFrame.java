package io.kodama.core.gateway;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;

/** A frame of message changes for the room members who subscribed to changes. */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
record ChangesFrame(RoomId roomId, byte[] bytes, PersonalizedFrames own) {

  byte[] bytesFor(UserId user) {
    return own.forUser(user, bytes);
  }
}
