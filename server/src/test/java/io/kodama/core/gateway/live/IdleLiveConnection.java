package io.kodama.core.gateway.live;

import io.kodama.core.gateway.socket.BufferGrowth;
import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A connection without any other outbound traffic. */
record IdleLiveConnection(EmbeddedChannel channel, SocketWriter writer) implements LiveConnection {

  IdleLiveConnection(EmbeddedChannel channel) {
    this(channel, new SocketWriter(channel, new BufferGrowth(Long.MAX_VALUE, () -> {})));
  }

  /** Returns a time long ago, as the last time that the event loop wrote a message. */
  static long lastWriteNanos() {
    return System.nanoTime() - TimeUnit.HOURS.toNanos(1);
  }

  /** Runs all pending rounds, and returns what was written since the last call. */
  String drainOutput() {
    for (int round = 0; round < 10; round++) {
      channel.runPendingTasks();
      channel.advanceTimeBy(1, TimeUnit.SECONDS);
    }
    channel.flush();
    StringBuilder all = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      all.append(part.toString(StandardCharsets.ISO_8859_1));
      part.release();
    }
    return all.toString();
  }

  @Override
  public boolean isIdle() {
    return true;
  }

  @Override
  public void flushSoon() {}

  @Override
  public String sessionId() {
    return "here:1";
  }

  @Override
  public UserId userId() {
    return new UserId(1);
  }

  @Override
  public boolean isMember(RoomId roomId) {
    return true;
  }

  @Override
  public void reject(
      ClientFrame.Live frame,
      String about,
      ErrorCode code,
      String message,
      @Nullable Duration retryAfter) {
    throw new AssertionError(message);
  }
}
