package io.kodama.bench.wire;

import io.kodama.client.frame.ClientFrame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A minimal WebSocket client that is the only handler of its channel.
 *
 * <p>Frames use a zero masking key, which costs the generator nothing and the server as much as any
 * other key. Methods run on its event loop unless noted otherwise.
 */
public final class MinimalWebSocket extends ByteToMessageDecoder {

  private static final int TEXT = 0x1;
  private static final int CLOSE = 0x8;
  private static final int PING = 0x9;
  private static final int PONG = 0xA;
  private static final int MAX_HEADER_BYTES = 16 * 1024;

  private final WebSocketConnector sockets;
  private final URI server;
  private final FrameListener listener;
  private @Nullable Channel channel;
  private boolean upgraded;
  private boolean dirty;
  private String closeReason = "the connection was lost";

  MinimalWebSocket(WebSocketConnector sockets, URI server, FrameListener listener) {
    this.sockets = sockets;
    this.server = server;
    this.listener = listener;
  }

  /** Sends a frame immediately. */
  public void send(ClientFrame frame) {
    write(TEXT, sockets.codec().encodeUtf8(frame));
    flush();
  }

  /** Sends a frame that is already encoded as JSON immediately. */
  public void send(String json) {
    write(TEXT, json.getBytes(StandardCharsets.UTF_8));
    flush();
  }

  /** Buffers a message until {@link #flush}. */
  public void write(SendTemplate template, long message) {
    ByteBuf frame = frame(TEXT, template.length());
    template.write(message, frame);
    write(frame);
  }

  public void flush() {
    Channel open = channel;
    if (dirty && open != null) {
      dirty = false;
      open.flush();
    }
  }

  /** Closes the connection. Thread-safe. */
  public void close() {
    Channel open = channel;
    if (open != null) {
      open.close();
    }
  }

  private void write(int opcode, byte[] payload) {
    write(frame(opcode, payload.length).writeBytes(payload));
  }

  private void write(ByteBuf frame) {
    Channel open = Objects.requireNonNull(channel);
    open.write(frame, open.voidPromise());
    dirty = true;
  }

  /**
   * Allocates a frame and writes its header. The masking key is zero, so the payload needs no
   * masking.
   */
  private ByteBuf frame(int opcode, int length) {
    ByteBuf frame = Objects.requireNonNull(channel).alloc().buffer(14 + length);
    frame.writeByte(0x80 | opcode);
    if (length < 126) {
      frame.writeByte(0x80 | length);
    } else if (length < 65_536) {
      frame.writeByte(0x80 | 126).writeShort(length);
    } else {
      frame.writeByte(0x80 | 127).writeLong(length);
    }
    return frame.writeInt(0);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    String request =
        "GET /ws HTTP/1.1\r\nHost: "
            + server.getRawAuthority()
            + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13"
            + "\r\nSec-WebSocket-Protocol: kodama.v1\r\nSec-WebSocket-Key: a29kYW1hLWJlbmNoLTAwMQ=="
            + "\r\n\r\n";
    ByteBuf bytes = context.alloc().buffer(request.length());
    bytes.writeCharSequence(request, StandardCharsets.US_ASCII);
    context.writeAndFlush(bytes, context.voidPromise());
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (!upgraded && !upgrade(context, in)) {
      return;
    }
    while (frame(context, in)) {}
  }

  private boolean upgrade(ChannelHandlerContext context, ByteBuf in) {
    String head = in.toString(StandardCharsets.ISO_8859_1);
    int end = head.indexOf("\r\n\r\n");
    if (end < 0) {
      if (in.readableBytes() > MAX_HEADER_BYTES) {
        fail(context, "the upgrade response headers are too long");
      }
      return false;
    }
    if (!head.startsWith("HTTP/1.1 101")) {
      fail(context, "upgrade refused: " + head.substring(0, head.indexOf("\r\n")));
      return false;
    }
    in.skipBytes(end + 4);
    upgraded = true;
    listener.onUpgraded(this);
    return true;
  }

  /** Decodes one frame. Returns false if no complete frame is available. */
  private boolean frame(ChannelHandlerContext context, ByteBuf in) {
    int available = in.readableBytes();
    if (available < 2) {
      return false;
    }
    int start = in.readerIndex();
    int length = in.getByte(start + 1) & 0x7F;
    int header = length < 126 ? 2 : length == 126 ? 4 : 10;
    if (available < header) {
      return false;
    }
    if (length == 126) {
      length = in.getUnsignedShort(start + 2);
    } else if (length == 127) {
      length = Math.toIntExact(in.getLong(start + 2));
    }
    if (available < header + length) {
      return false;
    }
    int opcode = in.getByte(start) & 0xF;
    FastFrameParser text = sockets.parserForCurrentLoop();
    byte[] payload = text.scratch(length);
    in.getBytes(start + header, payload, 0, length);
    in.skipBytes(header + length);
    switch (opcode) {
      case TEXT -> text.parse(payload, length, listener);
      case PING -> {
        write(PONG, java.util.Arrays.copyOf(payload, length));
        flush();
      }
      case CLOSE -> fail(context, closeReason(payload, length));
      default -> {} // unsolicited pongs
    }
    return true;
  }

  private static String closeReason(byte[] payload, int length) {
    return length < 2
        ? "closed"
        : "closed with "
            + (((payload[0] & 0xFF) << 8) | (payload[1] & 0xFF))
            + " "
            + new String(payload, 2, length - 2, StandardCharsets.UTF_8);
  }

  private void fail(ChannelHandlerContext context, String reason) {
    closeReason = reason;
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    super.channelInactive(context);
    listener.onClosed(closeReason);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    fail(context, String.valueOf(failure));
  }
}
