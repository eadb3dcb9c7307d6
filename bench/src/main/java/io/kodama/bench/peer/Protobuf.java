package io.kodama.bench.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes and reads the two wire types of Protocol Buffers that Centrifugo uses, without a schema.
 */
final class Protobuf {

  private static final int VARINT = 0;
  private static final int DELIMITED = 2;

  private final ByteBuf bytes = Unpooled.buffer();

  Protobuf number(int field, long value) {
    writeVarint(bytes, field << 3 | VARINT);
    writeVarint(bytes, value);
    return this;
  }

  /** Appends a string of ASCII characters. */
  Protobuf string(int field, String value) {
    writeVarint(bytes, field << 3 | DELIMITED);
    writeVarint(bytes, value.length());
    bytes.writeCharSequence(value, StandardCharsets.US_ASCII);
    return this;
  }

  Protobuf message(int field, Protobuf value) {
    writeVarint(bytes, field << 3 | DELIMITED);
    value.writeDelimited(bytes);
    return this;
  }

  /** Writes the length of this message, and then the message. */
  void writeDelimited(ByteBuf out) {
    writeVarint(out, bytes.readableBytes());
    out.writeBytes(bytes, 0, bytes.readableBytes());
  }

  private static void writeVarint(ByteBuf out, long value) {
    long rest = value;
    for (; rest >= 0x80; rest >>>= 7) {
      out.writeByte((int) rest | 0x80);
    }
    out.writeByte((int) rest);
  }

  static long readVarint(ByteBuf in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.readByte();
      value |= (long) (next & 0x7F) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  /**
   * Advances to the value of the next occurrence of a field.
   *
   * @param end the index at which the message ends
   * @return false if the field does not occur before the end
   */
  static boolean seek(ByteBuf in, int end, int field) {
    while (in.readerIndex() < end) {
      long tag = readVarint(in);
      if (tag >>> 3 == field) {
        return true;
      }
      long value = readVarint(in);
      if ((tag & 7) == DELIMITED) {
        in.skipBytes((int) value);
      }
    }
    return false;
  }

  /** Returns every value of a string or message field. Does not consume the message. */
  static List<ByteBuf> values(ByteBuf message, int field) {
    ByteBuf in = message.slice();
    List<ByteBuf> values = new ArrayList<>();
    while (seek(in, in.writerIndex(), field)) {
      values.add(in.readSlice((int) readVarint(in)));
    }
    return values;
  }

  /** Returns a string field, or its default. Does not consume the message. */
  static String stringValue(ByteBuf message, int field) {
    List<ByteBuf> values = values(message, field);
    return values.isEmpty() ? "" : values.getLast().toString(StandardCharsets.UTF_8);
  }

  /** Returns a number field, or its default. Does not consume the message. */
  static long numberValue(ByteBuf message, int field) {
    ByteBuf in = message.slice();
    return seek(in, in.writerIndex(), field) ? readVarint(in) : 0;
  }
}
