package io.kodama.core.gateway.live;

import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.netty.channel.Channel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The view of a connection that live events need. Confined to the connection's event loop. */
public interface LiveConnection {

  /** Returns the channel. Write through {@link #writer}, not to the channel directly. */
  Channel channel();

  SocketWriter writer();

  /** Returns true if the connection is open and has nothing but events waiting to be written. */
  boolean isIdle();

  /** Schedules a write of the other waiting frames, which may have been deferred. */
  void flushSoon();

  /** Returns the session id sent in {@code welcome}. */
  String sessionId();

  UserId userId();

  boolean isMember(RoomId room);

  /**
   * Responds to a frame with an error about a room.
   *
   * @param room the room id as sent by the client
   */
  void reject(
      ClientFrame.Live frame,
      String room,
      ErrorCode code,
      String message,
      @Nullable Duration retryAfter);
}
