package io.kodama.core.gateway.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Performs all writes to a client's socket. Confined to the connection's event loop.
 *
 * <p>The common case is one small buffer that the socket accepts completely. Such a buffer is
 * written directly to the kernel, because Netty's pipeline and outbound buffer are a dozen objects
 * per connection, none of them in the CPU cache when thousands of sockets are written in a row.
 * Netty handles everything else: multiple buffers, partial writes, failures, TLS and other
 * transports.
 */
public final class SocketWriter {

  /** Held bytes do not count towards {@link #isWritable}. */
  private static final int MAX_HELD_BYTES = 16 * 1024;

  private final Channel channel;

  /** Null if all writes must go through the pipeline. */
  private final @Nullable Socket socket;

  private final @Nullable TextChannel texts;
  private final BufferGrowth growth;

  /** Whether Netty is known to have no pending data that a direct write could overtake. */
  private boolean isDirect;

  private @Nullable ByteBuf held;

  public SocketWriter(Channel channel, BufferGrowth growth) {
    this.channel = channel;
    this.growth = growth;
    this.texts = channel instanceof TextChannel text ? text : null;
    this.socket =
        channel.pipeline().get(SslHandler.class) == null
                && channel instanceof UnixChannel unix
                && unix.fd() instanceof Socket nativeSocket
            ? nativeSocket
            : null;
  }

  Channel channel() {
    return channel;
  }

  /** Returns the account for all data that waits for this client. */
  public BufferGrowth growth() {
    return growth;
  }

  /** Returns true if text frames must be written with {@link #writeText}. */
  public boolean takesText() {
    return texts != null;
  }

  /** Buffers the text of a frame for the next {@link #flush}. */
  public void writeText(byte[] text) {
    Objects.requireNonNull(texts).writeText(text);
  }

  /** Reports the output that the client has not accepted, and the input of a text channel. */
  void measure(BufferMeter meter) {
    if (texts != null) {
      texts.measure(meter);
    } else if (!isDirect) {
      meter.addOwn(pendingBytes() / BufferMeter.OFF_HEAP_DIVISOR);
    }
  }

  /** Returns true if the client has read enough for more data to be written. */
  public boolean isWritable() {
    return isDirect || channel.isWritable();
  }

  /**
   * Buffers frames for the next {@link #flush}, which the caller must invoke.
   *
   * @param frames released once and never modified, so they may be shared
   */
  public void write(ByteBuf frames) {
    if (isDirect
        && held == null
        && frames.hasMemoryAddress()
        && frames.readableBytes() <= MAX_HELD_BYTES) {
      held = frames;
    } else {
      fallBackToNetty(0);
      channel.write(frames.duplicate(), channel.voidPromise());
    }
  }

  public void writeAndFlush(ByteBuf frames) {
    write(frames);
    flush();
  }

  /**
   * Writes and flushes the last frame. The future completes when the kernel has accepted all data.
   */
  public ChannelFuture writeLast(ByteBuf frame) {
    fallBackToNetty(0);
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
        fallBackToNetty(sent);
      }
    }
    if (!isDirect) {
      channel.flush();
      long unsent = pendingBytes();
      isDirect = socket != null && unsent == 0 && channel.unsafe().outboundBuffer() != null;
      if (texts != null) {
        texts.flushText();
      } else if (unsent > 0) {
        growth.add(unsent / BufferMeter.OFF_HEAP_DIVISOR);
      }
    }
  }

  /** Returns the number of bytes that the socket accepted. */
  private int send(ByteBuf frames) {
    if (socket == null || !socket.isOpen()) {
      return 0; // the file descriptor may have been reused
    }
    try {
      return socket.sendAddress(frames.memoryAddress(), frames.readerIndex(), frames.writerIndex());
    } catch (IOException e) {
      return 0; // Netty will fail too and close the channel
    }
  }

  private void fallBackToNetty(int sentBytes) {
    ByteBuf frames = held;
    held = null;
    isDirect = false;
    if (frames != null) {
      channel.write(frames.duplicate().skipBytes(sentBytes), channel.voidPromise());
    }
  }

  private long pendingBytes() {
    ChannelOutboundBuffer outbound = channel.unsafe().outboundBuffer();
    return outbound == null ? 0 : outbound.totalPendingWriteBytes();
  }
}
