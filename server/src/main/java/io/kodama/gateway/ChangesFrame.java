package io.kodama.gateway;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;

/** Changes of messages for everybody in a room who asked to hear of them. */
@SuppressWarnings("ArrayRecordComponent") // handed on, never compared
record ChangesFrame(RoomId roomId, byte[] bytes, OwnFrames own) {

  byte[] of(UserId user) {
    return own.of(user, bytes);
  }
}
