package io.kodama.core.delivery.redis;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads data written by {@link WireWriter}. Throws {@link java.nio.BufferUnderflowException} or
 * {@link IllegalArgumentException} on malformed input. Not thread-safe.
 */
final class WireReader {

  private final ByteBuffer in;

  WireReader(byte[] bytes) {
    this(ByteBuffer.wrap(bytes));
  }

  private WireReader(ByteBuffer in) {
    this.in = in;
  }

  boolean hasMore() {
    return in.hasRemaining();
  }

  int octet() {
    return in.get() & 0xFF;
  }

  long varint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte part = in.get();
      value |= (long) (part & 0x7F) << shift;
      if (part >= 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("varint is longer than ten bytes");
  }

  long fixed() {
    return in.getLong();
  }

  UUID uuid() {
    return new UUID(fixed(), fixed());
  }

  String text() {
    int length = length();
    String text =
        new String(in.array(), in.arrayOffset() + in.position(), length, StandardCharsets.UTF_8);
    in.position(in.position() + length);
    return text;
  }

  <T> List<T> list(Supplier<T> read) {
    List<T> values = new ArrayList<>();
    for (long remaining = varint(); remaining > 0; remaining--) {
      values.add(read.get());
    }
    return values;
  }

  <T> @Nullable T optional(Supplier<T> read) {
    return octet() == 0 ? null : read.get();
  }

  /** Reads a length prefix and returns a separate reader for that many bytes. */
  WireReader slice() {
    int length = length();
    WireReader part = new WireReader(in.slice(in.position(), length));
    in.position(in.position() + length);
    return part;
  }

  private int length() {
    long length = varint();
    if (length < 0 || length > in.remaining()) {
      throw new IllegalArgumentException(
          "invalid length " + length + ", bytes remaining: " + in.remaining());
    }
    return (int) length;
  }
}
