package io.kodama.bench.live;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** MQTT 3.1.1 with QoS 0. Each packet has a type, a length and a body. */
final class MqttProtocol implements PubSubProtocol {

  private static final int CONNECT = 0x10;
  private static final int PUBLISH = 0x30;
  private static final int SUBSCRIBE = 0x82;
  private static final int SUBACK = 0x90;
  private static final String DATA = "x".repeat(LiveClient.DATA_BYTES);

  private final String clientId;
  private final int[] watched;

  /**
   * @param watched the numbers of the rooms to watch
   */
  MqttProtocol(String clientId, int... watched) {
    this.clientId = clientId;
    this.watched = watched.clone();
  }

  @Override
  public String path() {
    return "/mqtt";
  }

  @Override
  public String subprotocol() {
    return "mqtt";
  }

  @Override
  public void onOpen(LiveClient client) {
    ByteBuf connect =
        writeString(Unpooled.buffer(), "MQTT").writeByte(4).writeByte(2).writeShort(0);
    writeString(connect, clientId);
    ByteBuf subscribe = Unpooled.buffer().writeShort(1);
    for (int room : watched) {
      writeString(subscribe, "r/" + room).writeByte(0);
    }
    client.sendFrame(
        out -> {
          writePacket(CONNECT, connect, out);
          writePacket(SUBSCRIBE, subscribe, out);
        });
  }

  private static ByteBuf writeString(ByteBuf out, String text) {
    out.writeShort(text.length()).writeCharSequence(text, StandardCharsets.US_ASCII);
    return out;
  }

  private static void writePacket(int type, ByteBuf body, ByteBuf out) {
    out.writeByte(type);
    int left = body.readableBytes();
    do {
      out.writeByte(left > 127 ? (left & 127) | 128 : left);
      left >>= 7;
    } while (left > 0);
    out.writeBytes(body);
  }

  @Override
  public void onData(LiveClient client, ByteBuf in) {
    while (in.readableBytes() >= 2) {
      int start = in.readerIndex();
      int length = 0;
      int header = 1;
      int part;
      do {
        if (in.readableBytes() <= header) {
          return;
        }
        part = in.getByte(start + header);
        length |= (part & 127) << (7 * (header - 1));
        header++;
      } while ((part & 128) != 0);
      if (in.readableBytes() < header + length) {
        break;
      }
      int type = in.getUnsignedByte(start) & 0xF0;
      in.skipBytes(header + length);
      if (type == PUBLISH) {
        client.recordEvents(1);
      } else if (type == SUBACK) {
        client.markReady();
      }
    }
  }

  @Override
  public void encodePublish(int room, ByteBuf out) {
    ByteBuf body = writeString(Unpooled.buffer(), "r/" + room);
    body.writeCharSequence(DATA, StandardCharsets.US_ASCII);
    writePacket(PUBLISH, body, out);
  }
}
