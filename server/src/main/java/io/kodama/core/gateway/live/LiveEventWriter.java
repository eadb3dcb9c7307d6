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
final class LiveEventWriter {

  /** Bytes of backlog written before writability is checked again. */
  private static final int WRITE_BYTES = 32 * 1024;

  /**
   * Limits unsent data in the kernel. A phone that regains its connection should receive the newest
   * value instead of everything the kernel has buffered.
   */
  private static final long MAX_UNSENT_BYTES = 16 * 1024;

  private final LiveConnection connection;
  private final SocketWriter writer;
  private final LiveEventScheduler loop;
  private final LiveEventBacklog backlog;
  private boolean unflushed;

  LiveEventWriter(LiveConnection connection, LiveEventScheduler loop, int maxTransientBytes) {
    this.connection = connection;
    this.writer = connection.writer();
    this.loop = loop;
    this.backlog = new LiveEventBacklog(maxTransientBytes);
    connection.channel().config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, MAX_UNSENT_BYTES);
  }

  /**
   * @param frames the encoded events; shared, and still owned by the caller
   */
  void send(ByteBuf frames, List<LiveEvent> events) {
    if (backlog.isClear() && !writer.takesText() && writer.isWritable() && connection.isIdle()) {
      writer.write(frames.retain());
      flushSoon();
    } else {
      send(events);
    }
  }

  /**
   * Sends events through the backlog. Used for events specific to this connection, and when the
   * socket is busy.
   */
  void send(List<LiveEvent> events) {
    int bytes = 0;
    for (LiveEvent event : events) {
      backlog.add(event);
      bytes += event.frame().length;
    }
    writer.growth().addShared(events, bytes);
    drainBacklog();
    if (!backlog.isEmpty()) {
      writer.growth().add((long) events.size() * LiveEventBacklog.ENTRY_BYTES);
      if (writer.isWritable()) {
        connection.flushSoon(); // the events wait for its write queue
      }
    }
  }

  /** Writes the backlog while the socket is writable. */
  void drainBacklog() {
    while (!backlog.isEmpty() && writer.isWritable() && connection.isIdle()) {
      if (writer.takesText()) {
        writer.writeText(backlog.next().frame());
      } else {
        writer.write(encodeNext());
      }
      flushSoon();
    }
  }

  private ByteBuf encodeNext() {
    ByteBuf frames = allocator().ioBuffer(WRITE_BYTES / 4);
    while (!backlog.isEmpty() && frames.readableBytes() < WRITE_BYTES) {
      byte[] text = backlog.next().frame();
      WebSocketFrames.writeTextHeader(frames, text.length);
      frames.writeBytes(text);
    }
    return frames;
  }

  private void flushSoon() {
    if (!unflushed) {
      unflushed = true;
      loop.flushSoon(this);
    }
  }

  boolean isMember(RoomId room) {
    return connection.isMember(room);
  }

  ByteBufAllocator allocator() {
    return connection.channel().alloc();
  }

  void flush() {
    unflushed = false;
    writer.flush();
  }

  LiveEventBacklog backlog() {
    return backlog;
  }

  void removeRoom(RoomId room) {
    backlog.removeRoom(room);
  }
}
