package io.kodama.core.gateway.socket;

import io.kodama.core.protocol.CloseCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

/**
 * Encodes server-side WebSocket frames (RFC 6455, 5.2). Frames are unfragmented and unmasked, and
 * are written directly into the outgoing buffer so that one write can carry many frames.
 */
public final class WebSocketFrames {

  /** Maximum header size of a server frame. */
  public static final int MAX_HEADER_BYTES = 10;

  private static final int FINAL = 0x80;
  private static final int TEXT = 0x1;
  private static final int CLOSE = 0x8;
  private static final int PING = 0x9;
  private static final int PONG = 0xA;

  private WebSocketFrames() {}

  /** Writes the header of a text frame. The caller appends the payload. */
  public static void writeTextHeader(ByteBuf out, int payloadBytes) {
    writeHeader(out, TEXT, payloadBytes);
  }

  /** Returns a text frame that many sockets can share. */
  public static ByteBuf text(byte[] text) {
    ByteBuf frame = Unpooled.directBuffer(MAX_HEADER_BYTES + text.length);
    writeTextHeader(frame, text.length);
    return frame.writeBytes(text);
  }

  public static ByteBuf close(ByteBufAllocator allocator, CloseCode code) {
    int reasonBytes = ByteBufUtil.utf8Bytes(code.reason());
    ByteBuf frame = allocator.buffer(4 + reasonBytes);
    writeHeader(frame, CLOSE, 2 + reasonBytes);
    frame.writeShort(code.number());
    ByteBufUtil.writeUtf8(frame, code.reason());
    return frame;
  }

  /**
   * @param receipt the number that the client's pong confirms, or 0 for an empty payload
   */
  public static ByteBuf ping(ByteBufAllocator allocator, long receipt) {
    ByteBuf frame = allocator.buffer(2 + Long.BYTES);
    writeHeader(frame, PING, receipt == 0 ? 0 : Long.BYTES);
    return receipt == 0 ? frame : frame.writeLong(receipt);
  }

  /**
   * @param payload the payload of the ping, at most 125 bytes; not released
   */
  public static ByteBuf pong(ByteBufAllocator allocator, ByteBuf payload) {
    ByteBuf frame = allocator.buffer(2 + payload.readableBytes());
    writeHeader(frame, PONG, payload.readableBytes());
    frame.writeBytes(payload, payload.readerIndex(), payload.readableBytes());
    return frame;
  }

  /** Reads one control frame that this class has encoded. The result is a view of the buffer. */
  public static WebSocketFrame readControl(ByteBuf frames) {
    int opcode = frames.readUnsignedByte() & ~FINAL;
    ByteBuf payload = frames.readSlice(frames.readUnsignedByte());
    return switch (opcode) {
      case CLOSE -> new CloseWebSocketFrame(true, 0, payload);
      case PING -> new PingWebSocketFrame(payload);
      case PONG -> new PongWebSocketFrame(payload);
      default -> throw new IllegalArgumentException("unknown opcode " + opcode);
    };
  }

  private static void writeHeader(ByteBuf out, int opcode, int payloadBytes) {
    out.writeByte(FINAL | opcode);
    if (payloadBytes < 126) {
      out.writeByte(payloadBytes);
    } else if (payloadBytes < 65_536) {
      out.writeByte(126);
      out.writeShort(payloadBytes);
    } else {
      out.writeByte(127);
      out.writeLong(payloadBytes);
    }
  }
}
