package io.kodama.bench.wire;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Generates and parses the {@code client_id}s of one run. Each is a canonical UUID whose first 24
 * characters identify the run and whose last 12 hold the message number, so ledger lookups need no
 * map or parser. Immutable.
 */
public final class ClientIdCodec {

  /** Length of a UUID in characters. */
  static final int LENGTH = 36;

  private static final int PREFIX_LENGTH = 24;
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private final byte[] prefix;

  public ClientIdCodec(UUID run) {
    // The first 24 characters keep the version and variant bits that RFC 9562 requires.
    prefix = run.toString().substring(0, PREFIX_LENGTH).getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns the message number in an ID, or -1 if the ID is not from this run. */
  long parse(byte[] text, int from) {
    for (int i = 0; i < PREFIX_LENGTH; i++) {
      if (text[from + i] != prefix[i]) {
        return -1;
      }
    }
    long number = 0;
    for (int i = PREFIX_LENGTH; i < LENGTH; i++) {
      int digit = Character.digit(text[from + i], 16);
      if (digit < 0) {
        return -1;
      }
      number = (number << 4) | digit;
    }
    return number;
  }

  /** Returns the message number in an ID, or -1 if the ID is not from this run. */
  public long parse(String id) {
    byte[] bytes = id.getBytes(StandardCharsets.UTF_8);
    return bytes.length == LENGTH ? parse(bytes, 0) : -1;
  }

  /** Overwrites 36 bytes at the given offset with the ID of a message. */
  void write(long number, ByteBuf into, int at) {
    into.setBytes(at, prefix);
    long rest = number;
    for (int i = LENGTH - 1; i >= PREFIX_LENGTH; i--) {
      into.setByte(at + i, HEX[(int) (rest & 0xF)]);
      rest >>>= 4;
    }
  }

  public String format(long number) {
    return new String(prefix, StandardCharsets.US_ASCII) + "%012x".formatted(number);
  }
}
