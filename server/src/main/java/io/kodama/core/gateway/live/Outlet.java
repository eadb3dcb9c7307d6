package io.kodama.core.gateway.live;

import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.netty.channel.Channel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A connection, as live events need it. On its event loop. */
public interface Outlet {

  /** Not to be written to: {@link #writer} is for that. */
  Channel channel();

  SocketWriter writer();

  /** Whether it is open and nothing waits to be written to it but events. */
  boolean isFree();

  /** As {@code welcome} calls it. */
  String sessionId();

  UserId userId();

  boolean isMember(RoomId room);

  /**
   * Answers a frame with an error about a room.
   *
   * @param room as the client wrote it
   */
  void refuse(
      ClientFrame.Live frame,
      String room,
      ErrorCode code,
      String message,
      @Nullable Duration retryAfter);
}
