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
 * Writes live events to one connection while it is writable and has no messages pending. Other
 * events go to a backlog. Confined to the connection's event loop.
 */
final class Viewer {

  /** Bytes of backlog written before writability is checked again. */
  private static final int WRITE_BYTES = 32 * 1024;

  /**
   * Limits unsent data in the kernel. A phone that regains its connection should receive the newest
   * value instead of everything the kernel has buffered.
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
   * @param frames the encoded events; shared, and still owned by the caller
   */
  void tell(ByteBuf frames, List<LiveEvent> events) {
    if (untold.isClear() && writer.isWritable() && outlet.isFree()) {
      writer.write(frames.retain());
      flushSoon();
    } else {
      tell(events);
    }
  }

  /**
   * Sends events through the backlog. Used for events specific to this connection, and when the
   * socket is busy.
   */
  void tell(List<LiveEvent> events) {
    events.forEach(untold::add);
    proceed();
  }

  /** Writes the backlog while the socket is writable. */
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
