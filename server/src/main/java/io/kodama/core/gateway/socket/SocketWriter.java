package io.kodama.core.gateway.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The only way by which bytes go to a client. On the event loop of its connection.
 *
 * <p>Mostly one small buffer is flushed to a socket that takes all of it. That one goes straight to
 * the kernel: Netty's pipeline and outbound buffer are a dozen objects for each connection, none of
 * which is in the processor's cache when thousands are written to in a row. Everything else is left
 * to Netty: several buffers, what the socket did not take, failures, TLS and other transports.
 */
public final class SocketWriter {

  /** What is held does not count towards {@link #isWritable}. */
  private static final int MOST_HELD_BYTES = 16 * 1024;

  private final Channel channel;

  /** Null where everything has to pass the pipeline. */
  private final @Nullable Socket socket;

  /** Whether Netty is known to have nothing that a write to the socket could overtake. */
  private boolean isDirect;

  private @Nullable ByteBuf held;

  public SocketWriter(Channel channel) {
    this.channel = channel;
    this.socket =
        channel.pipeline().get(SslHandler.class) == null
                && channel instanceof UnixChannel unix
                && unix.fd() instanceof Socket its
            ? its
            : null;
  }

  /** Whether the client has taken enough of what it was sent. */
  public boolean isWritable() {
    return isDirect || channel.isWritable();
  }

  /**
   * Adds to what leaves with the next {@link #flush}, which has to follow.
   *
   * @param frames released once, and not changed: they may be shared
   */
  public void write(ByteBuf frames) {
    if (isDirect
        && held == null
        && frames.hasMemoryAddress()
        && frames.readableBytes() <= MOST_HELD_BYTES) {
      held = frames;
    } else {
      leaveToNetty(0);
      channel.write(frames.duplicate(), channel.voidPromise());
    }
  }

  public void writeAndFlush(ByteBuf frames) {
    write(frames);
    flush();
  }

  /** The same for the last frame; completes when the kernel has all. */
  public ChannelFuture end(ByteBuf frame) {
    leaveToNetty(0);
    return channel.writeAndFlush(frame);
  }

  public void flush() {
    ByteBuf frames = held;
    if (frames != null) {
      int sent = send(frames);
      if (sent == frames.readableBytes()) {
        held = null;
        frames.release();
      } else {
        leaveToNetty(sent);
      }
    }
    if (!isDirect) {
      channel.flush();
      isDirect = socket != null && isDrained();
    }
  }

  /** How many bytes the socket took. */
  private int send(ByteBuf frames) {
    if (socket == null || !socket.isOpen()) {
      return 0; // its number may be another socket's by now
    }
    try {
      return socket.sendAddress(frames.memoryAddress(), frames.readerIndex(), frames.writerIndex());
    } catch (IOException e) {
      return 0; // Netty fails too, and closes the channel
    }
  }

  private void leaveToNetty(int sentBytes) {
    ByteBuf frames = held;
    held = null;
    isDirect = false;
    if (frames != null) {
      channel.write(frames.duplicate().skipBytes(sentBytes), channel.voidPromise());
    }
  }

  private boolean isDrained() {
    ChannelOutboundBuffer outbound = channel.unsafe().outboundBuffer();
    return outbound != null && outbound.totalPendingWriteBytes() == 0;
  }
}
