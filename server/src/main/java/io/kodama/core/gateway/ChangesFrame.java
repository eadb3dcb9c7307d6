package io.kodama.core.gateway;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;

/** Changes of messages for everybody in a room who asked to hear of them. */
@SuppressWarnings("ArrayRecordComponent") // handed on, never compared
record ChangesFrame(RoomId roomId, byte[] bytes, OwnFrames own) {

  byte[] of(UserId user) {
    return own.of(user, bytes);
  }
}
