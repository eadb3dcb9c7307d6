package io.kodama.core.gateway.call;

import io.kodama.core.call.Call;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.protocol.CallFrames;

/** A version of a call with its two frames, which all recipients share. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record EncodedCall(Call call, byte[] silent, byte[] ringing) {

  EncodedCall(Call call) {
    this(call, CallFrames.call(call, false), CallFrames.call(call, true));
  }

  /** Sends the frame for the connection's user, if the connection has the {@code calls} feature. */
  void sendTo(CallConnection connection) {
    Session session = connection.callSession();
    if (session != null) {
      connection.send(call.ringing().contains(session.userId()) ? ringing : silent);
    }
  }
}
