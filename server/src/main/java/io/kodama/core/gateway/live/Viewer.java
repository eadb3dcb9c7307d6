package io.kodama.core.gateway.live;

import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.gateway.socket.WebSocketFrames;
import io.kodama.core.live.LiveEvent;
import io.kodama.model.RoomId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.epoll.EpollChannelOption;
import java.util.List;

/**
 * Writes events to one connection, as long as it takes them and has no messages to be written; what
 * it does not take waits. On its event loop.
 */
final class Viewer {

  /** What is written of a backlog before the socket is asked again. */
  private static final int WRITE_BYTES = 32 * 1024;

  /**
   * What the kernel takes beyond what is on its way: a phone in a tunnel is to get the newest value
   * when it is back, not all that the kernel has stored for it.
   */
  private static final long UNSENT_BYTES = 16 * 1024;

  private final Outlet outlet;
  private final SocketWriter writer;
  private final LiveLoop loop;
  private final Untold untold;
  private boolean unflushed;

  Viewer(Outlet outlet, LiveLoop loop, int maxPassingBytes) {
    this.outlet = outlet;
    this.writer = outlet.writer();
    this.loop = loop;
    this.untold = new Untold(maxPassingBytes);
    outlet.channel().config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES);
  }

  /**
   * @param frames the events as they go to the socket; shared, stays the caller's
   */
  void tell(ByteBuf frames, List<LiveEvent> events) {
    if (untold.isClear() && writer.isWritable() && outlet.isFree()) {
      writer.write(frames.retain());
      flushSoon();
    } else {
      tell(events);
    }
  }

  /** What this connection alone is told, or what it cannot take now. */
  void tell(List<LiveEvent> events) {
    events.forEach(untold::add);
    proceed();
  }

  /** Goes on with what waits, as far as the socket takes it. */
  void proceed() {
    while (!untold.isEmpty() && writer.isWritable() && outlet.isFree()) {
      ByteBuf frames = allocator().ioBuffer(WRITE_BYTES / 4);
      while (!untold.isEmpty() && frames.readableBytes() < WRITE_BYTES) {
        byte[] text = untold.next().frame();
        WebSocketFrames.writeTextHeader(frames, text.length);
        frames.writeBytes(text);
      }
      writer.write(frames);
      flushSoon();
    }
  }

  private void flushSoon() {
    if (!unflushed) {
      unflushed = true;
      loop.flushSoon(this);
    }
  }

  ByteBufAllocator allocator() {
    return outlet.channel().alloc();
  }

  void flush() {
    unflushed = false;
    writer.flush();
  }

  void forget(RoomId room) {
    untold.forget(room);
  }
}
