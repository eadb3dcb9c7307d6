package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket subscriber that only counts events, to minimize the load generator's CPU use. Methods
 * run on its event loop unless noted otherwise.
 */
public final class LiveClient extends ByteToMessageDecoder {

  /** Payload size of every event. */
  public static final int DATA_BYTES = 100;

  private static final int BINARY = 0x2;
  private static final int TEXT = 0x1;
  private static final int CLOSE = 0x8;
  private static final int PING = 0x9;
  private static final int PONG = 0xA;

  private final URI server;
  private final ClientProtocol wireProtocol;
  private final boolean usesTextFrames;
  private final EventCounter counter;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private @Nullable Channel channel;
  private @Nullable ByteBuf remainder;
  private boolean upgraded;

  /**
   * @param usesTextFrames whether to send text frames instead of binary frames
   * @param counter the counter of this client's event loop
   */
  LiveClient(
      URI server, ClientProtocol wireProtocol, boolean usesTextFrames, EventCounter counter) {
    this.server = server;
    this.wireProtocol = wireProtocol;
    this.usesTextFrames = usesTextFrames;
    this.counter = counter;
  }

  /** Returns a future that completes when the client is subscribed. */
  CompletableFuture<Void> ready() {
    return ready;
  }

  public void markReady() {
    ready.complete(null);
  }

  /** Closes the connection, and fails the wait for a client that is not subscribed yet. */
  public void fail(String reason) {
    ready.completeExceptionally(new IllegalStateException(reason));
    close();
  }

  /** Returns the event loop. Thread-safe. */
  public EventLoop loop() {
    return Objects.requireNonNull(channel).eventLoop();
  }

  /** Returns whether the connection is open. Thread-safe. */
  boolean isOpen() {
    return Objects.requireNonNull(channel).isActive();
  }

  public void recordEvents(int events) {
    counter.add(events);
  }

  /** Sends one frame. */
  public void sendFrame(Consumer<ByteBuf> payload) {
    Channel open = Objects.requireNonNull(channel);
    ByteBuf text = open.alloc().buffer();
    payload.accept(text);
    open.write(
        frameHeader(usesTextFrames ? TEXT : BINARY, text.readableBytes()), open.voidPromise());
    open.writeAndFlush(text, open.voidPromise());
  }

  /** Sends one frame of ASCII text. */
  public void sendText(String text) {
    sendFrame(out -> out.writeCharSequence(text, StandardCharsets.US_ASCII));
  }

  /** Sends the same frame several times, in one write. Thread-safe. */
  void sendRepeated(Consumer<ByteBuf> payload, int times) {
    Channel open = Objects.requireNonNull(channel);
    open.eventLoop()
        .execute(
            () -> {
              ByteBuf one = open.alloc().buffer(256);
              payload.accept(one);
              ByteBuf head = frameHeader(usesTextFrames ? TEXT : BINARY, one.readableBytes());
              int length = head.readableBytes() + one.readableBytes();
              ByteBuf frames = open.alloc().buffer(times * length);
              for (int i = 0; i < times; i++) {
                frames
                    .writeBytes(head, 0, head.readableBytes())
                    .writeBytes(one, 0, one.readableBytes());
              }
              head.release();
              one.release();
              open.writeAndFlush(frames, open.voidPromise());
            });
  }

  /** Closes the connection. Thread-safe. */
  void close() {
    Channel open = channel;
    if (open != null) {
      open.close();
    }
  }

  /** Returns a frame header. The masking key is zero, so the payload needs no masking. */
  private ByteBuf frameHeader(int opcode, int length) {
    ByteBuf head = Objects.requireNonNull(channel).alloc().buffer(14);
    head.writeByte(0x80 | opcode);
    if (length < 126) {
      head.writeByte(0x80 | length);
    } else if (length < 65_536) {
      head.writeByte(0x80 | 126).writeShort(length);
    } else {
      head.writeByte(0x80 | 127).writeLong(length);
    }
    return head.writeInt(0);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    String protocol = wireProtocol.subprotocol();
    String request =
        "GET "
            + wireProtocol.path()
            + " HTTP/1.1\r\nHost: "
            + server.getRawAuthority()
            + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13"
            + (protocol == null ? "" : "\r\nSec-WebSocket-Protocol: " + protocol)
            + "\r\nSec-WebSocket-Key: a29kYW1hLWJlbmNoLTAwMQ==\r\n\r\n";
    ByteBuf bytes = context.alloc().buffer(request.length());
    bytes.writeCharSequence(request, StandardCharsets.US_ASCII);
    context.writeAndFlush(bytes, context.voidPromise());
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (!upgraded) {
      String head = in.toString(StandardCharsets.ISO_8859_1);
      int end = head.indexOf("\r\n\r\n");
      if (end < 0) {
        return;
      }
      if (!head.startsWith("HTTP/1.1 101")) {
        fail(head.lines().findFirst().orElse(""));
        return;
      }
      in.skipBytes(end + 4);
      upgraded = true;
      wireProtocol.onOpen(this);
    }
    while (decodeFrame(context, in)) {}
  }

  private boolean decodeFrame(ChannelHandlerContext context, ByteBuf in) {
    if (in.readableBytes() < 2) {
      return false;
    }
    int start = in.readerIndex();
    long length = in.getByte(start + 1) & 0x7F;
    int header = length < 126 ? 2 : length == 126 ? 4 : 10;
    if (in.readableBytes() < header) {
      return false;
    }
    if (length == 126) {
      length = in.getUnsignedShort(start + 2);
    } else if (length == 127) {
      length = in.getLong(start + 2);
    }
    if (in.readableBytes() < header + length) {
      return false;
    }
    int opcode = in.getByte(start) & 0xF;
    in.skipBytes(header);
    if (opcode == PING) {
      ByteBuf payload = in.readBytes((int) length);
      context.write(frameHeader(PONG, (int) length), context.voidPromise());
      context.writeAndFlush(payload, context.voidPromise());
    } else if (opcode == CLOSE || opcode == PONG) {
      in.skipBytes((int) length);
    } else {
      handlePayload(context, in.readSlice((int) length));
    }
    return true;
  }

  /**
   * Prepends unconsumed bytes to the payload, because some servers split protocol messages across
   * frames.
   */
  private void handlePayload(ChannelHandlerContext context, ByteBuf payload) {
    ByteBuf buffered = remainder;
    if (buffered == null) {
      wireProtocol.onData(this, payload);
      if (payload.isReadable()) {
        remainder = context.alloc().buffer().writeBytes(payload);
      }
      return;
    }
    buffered.writeBytes(payload);
    wireProtocol.onData(this, buffered);
    if (buffered.isReadable()) {
      buffered.discardReadBytes();
    } else {
      buffered.release();
      remainder = null;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    super.channelInactive(context);
    ready.completeExceptionally(new IllegalStateException("the connection was lost"));
    if (remainder != null) {
      remainder.release();
      remainder = null;
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    ready.completeExceptionally(failure);
    context.close();
  }
}
