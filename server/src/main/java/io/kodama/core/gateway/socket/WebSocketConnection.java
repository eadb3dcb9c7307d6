package io.kodama.core.gateway.socket;

import io.kodama.core.protocol.CloseCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport side of a client connection: control frames, queued writes, backpressure,
 * heartbeats and the closing handshake. The subclass implements the chat protocol and owns the
 * connection state. Confined to the channel's event loop.
 *
 * <p>This is a superclass rather than a delegate so that a connection is one object. Fan-out visits
 * thousands of connections in a row, and each additional object is a likely CPU cache miss.
 */
public abstract class WebSocketConnection extends SimpleChannelInboundHandler<WebSocketFrame> {

  private static final Logger LOG = LoggerFactory.getLogger(WebSocketConnection.class);

  private final long id;
  private final Channel channel;
  private final SocketWriter writer;
  private final WriteQueue writeQueue;
  private final IdleTimer idleTimer;
  private final Backpressure backpressure;
  private boolean unflushed;
  private @Nullable MeteredFrameDecoder decoder;

  /** Whether the socket has unflushed data that bypassed the queue. */
  private boolean wroteDirectly;

  /** The number in the latest ping. */
  private int receipt;

  /** Whether the next number is sent as soon as the write queue is empty. */
  private boolean needsReceipt;

  protected WebSocketConnection(
      long id, SocketWriter writer, WriteQueue writeQueue, IdleTimer idleTimer) {
    this.id = id;
    this.channel = writer.channel();
    this.writer = writer;
    this.writeQueue = writeQueue;
    this.idleTimer = idleTimer;
    this.backpressure = new Backpressure(channel);
  }

  /**
   * Returns whether the client has been welcomed and the connection is not closing. Thread-safe.
   */
  public abstract boolean isOpen();

  /** Returns whether the connection is closing, in which case input and output are discarded. */
  protected abstract boolean isClosing();

  /** Returns the memory of the unacknowledged messages that pause reading, in KiB. */
  protected abstract int unacknowledged();

  /** Handles the UTF-8 payload of a text frame. */
  protected abstract void onText(byte[] text);

  /** Arranges one later call of {@link #flush}. */
  protected abstract void scheduleFlush();

  /** Called after each flush, when there may be space for more output. */
  protected abstract void onFlushed();

  /** Called when the client has confirmed all receipts up to this number. */
  protected abstract void onReceipt(long number);

  /** Reports what the subclass holds for the client. */
  protected abstract void measureState(BufferMeter meter);

  /** Called before the close frame is written. {@link #isClosing} must be true afterwards. */
  protected abstract void onClose(CloseCode code);

  public final long id() {
    return id;
  }

  public final Channel channel() {
    return channel;
  }

  public final SocketWriter writer() {
    return writer;
  }

  /** Returns the number of bytes in the write queue. */
  public final int outboxBytes() {
    return writeQueue.bytes();
  }

  /** Returns whether the connection is open and its write queue is empty. */
  public final boolean isIdle() {
    return writeQueue.isEmpty() && isOpen();
  }

  /** See {@link WriteQueue#mergeFrames}. */
  protected final void mergeFrames() {
    writeQueue.mergeFrames();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    decoder = context.pipeline().get(MeteredFrameDecoder.class);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
    idleTimer.reset();
    if (isClosing()) {
      return;
    }
    switch (frame) {
      case TextWebSocketFrame text -> onText(ByteBufUtil.getBytes(text.content()));
      case BinaryWebSocketFrame _ -> close(CloseCode.NOT_TEXT);
      case PingWebSocketFrame ping -> pong(ping.content());
      case CloseWebSocketFrame _ -> close(CloseCode.NORMAL);
      case PongWebSocketFrame pong when pong.content().readableBytes() == Long.BYTES ->
          onReceipt(pong.content().readLong());
      default -> {} // any other pong only resets the idle timer
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof InputBuffered(long bytes)) {
      writer.growth().add(bytes);
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  /** Reports the input and output that the connection holds. */
  public final void measure(BufferMeter meter) {
    if (!channel.isOpen()) {
      return;
    }
    measureState(meter);
    writeQueue.measure(meter);
    writer.measure(meter);
    if (decoder != null) {
      meter.addOwn(decoder.bufferedBytes());
    }
  }

  /**
   * Asks the client to confirm, with a pong, that it has read up to the next frame that is sent.
   * The ping precedes that frame if it can, so that the pong precedes the client's reaction.
   *
   * @return the number for {@link #onReceipt}
   */
  public final long requestReceipt() {
    long number = receipt + 1L;
    if (!isClosing()) {
      needsReceipt = true;
      wroteDirectly |= writeQueued();
      flushSoon();
    }
    return number;
  }

  /** A pong may be skipped while an earlier one is still pending (RFC 6455, 5.5.3). */
  private void pong(ByteBuf payload) {
    flushIfQueued();
    if (writer.isWritable()) {
      writer.writeAndFlush(WebSocketFrames.pong(channel.alloc(), payload));
    }
  }

  /** Queues a text frame. Closes the connection if the client reads too slowly. */
  public final void send(byte[] text) {
    if (enqueue(text)) {
      flushSoon();
    }
  }

  /** Schedules a flush, unless one is scheduled. */
  public final void flushSoon() {
    if (!unflushed) {
      unflushed = true;
      scheduleFlush();
    }
  }

  /**
   * Queues a text frame without scheduling a flush. It is written with the next frame, or when the
   * caller flushes.
   *
   * @return false if the connection is closing
   */
  public final boolean enqueue(byte[] text) {
    if (isClosing()) {
      return false;
    }
    if (!writeQueue.offer(text)) {
      close(CloseCode.TOO_SLOW);
      return false;
    }
    writer.growth().addShared(text, text.length);
    updateBackpressure();
    return true;
  }

  /**
   * Writes a frame that is shared with other connections, without copying it.
   *
   * @param frame remains owned by the caller
   * @return false if other data must be written first, in which case the frame must be queued
   */
  public final boolean writeShared(ByteBuf frame) {
    if (unflushed
        || !writeQueue.isEmpty()
        || !isOpen()
        || writer.takesText()
        || !writer.isWritable()) {
      return false;
    }
    writer.write(frame.retain());
    wroteDirectly = true;
    unflushed = true;
    scheduleFlush();
    return true;
  }

  /** Writes as much of the write queue as the socket accepts. */
  public final void flush() {
    unflushed = false;
    boolean wroteBefore = wroteDirectly;
    wroteDirectly = false;
    if (writeQueued() || wroteBefore) {
      writer.flush();
      if (backpressure.isPaused()) {
        idleTimer.reset(); // reading is paused, but the client is accepting data
        updateBackpressure();
      }
    }
    onFlushed();
  }

  public final void flushIfQueued() {
    if (outboxBytes() > 0) {
      flush();
    }
  }

  /** Pauses or resumes reading. Call after {@link #unacknowledged} has changed. */
  protected final void updateBackpressure() {
    if (isOpen()) {
      backpressure.update(unacknowledged(), writeQueue.bytes());
    }
  }

  private boolean writeQueued() {
    boolean written = false;
    while (!writeQueue.isEmpty() && writer.isWritable()) {
      if (writer.takesText()) {
        writer.writeText(writeQueue.nextText());
      } else {
        writer.write(writeQueue.next(channel.alloc()));
      }
      written = true;
    }
    if (needsReceipt && writeQueue.isEmpty() && !isClosing()) {
      needsReceipt = false;
      writer.write(WebSocketFrames.ping(channel.alloc(), ++receipt));
      written = true;
    }
    return written;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (writer.isWritable()) {
      flush();
    }
  }

  /** Advances the idle timer by one tick, and pings or closes an idle client. */
  protected final void checkIdle() {
    writeQueue.trim();
    switch (idleTimer.tick()) {
      case NOTHING -> {}
      case PING -> {
        flushIfQueued();
        if (writer.isWritable()) {
          writer.writeAndFlush(WebSocketFrames.ping(channel.alloc(), receipt));
        }
      }
      case CLOSE -> close(CloseCode.NO_HEARTBEAT);
    }
  }

  /** Closes the connection. This is the only server-side way to end it. Idempotent. */
  public final void close(CloseCode code) {
    if (isClosing()) {
      return;
    }
    if (code != CloseCode.TOO_SLOW) {
      writeQueued();
    }
    writeQueue.clear();
    onClose(code);
    writer
        .writeLast(WebSocketFrames.close(channel.alloc(), code))
        .addListener(
            (ChannelFutureListener)
                written -> {
                  if (written.isSuccess() && channel instanceof DuplexChannel duplex) {
                    duplex.shutdownOutput();
                  } else {
                    channel.close();
                  }
                });
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || cause instanceof PrematureChannelClosureException) {
      channel.close(); // the client is gone, so no close frame is sent
      return;
    }
    CloseCode code = closeCode(cause);
    if (code == CloseCode.INTERNAL_ERROR) {
      LOG.atError()
          .addKeyValue("connectionId", id)
          .setCause(cause)
          .log("WebSocket connection failed");
    }
    close(code);
  }

  /** Returns the close code for a connection that failed with this exception. */
  private static CloseCode closeCode(Throwable failure) {
    return switch (failure) {
      case TooLongFrameException _ -> CloseCode.FRAME_TOO_LARGE;
      case CorruptedWebSocketFrameException corrupted -> {
        int status = corrupted.closeStatus().code();
        if (status == CloseCode.FRAME_TOO_LARGE.number()) {
          yield CloseCode.FRAME_TOO_LARGE;
        }
        yield status == CloseCode.INVALID_UTF8.number()
            ? CloseCode.INVALID_UTF8
            : CloseCode.PROTOCOL_ERROR;
      }
      default -> CloseCode.INTERNAL_ERROR;
    };
  }
}
