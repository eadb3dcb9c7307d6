package io.kodama.bench.workday;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads single fields of a frame without parsing it, which would take CPU time from the server. */
final class RawFrames {

  static final byte[] ROOM_ID = "\"room_id\":\"".getBytes(StandardCharsets.UTF_8);
  static final byte[] USER_ID = "\"user_id\":\"".getBytes(StandardCharsets.UTF_8);
  static final byte[] SEQ = "\"seq\":".getBytes(StandardCharsets.UTF_8);
  static final byte[] REV = "\"rev\":".getBytes(StandardCharsets.UTF_8);
  static final byte[] AFTER_REV = "\"after_rev\":".getBytes(StandardCharsets.UTF_8);
  static final byte[] LAST_REV = "\"last_rev\":".getBytes(StandardCharsets.UTF_8);

  private RawFrames() {}

  static boolean contains(byte[] text, int from, int to, String part) {
    return new String(text, from, to - from, StandardCharsets.UTF_8).contains(part);
  }

  /** Returns the decimal number that follows the first occurrence of a key, or 0. */
  static long numberAfter(byte[] key, byte[] text, int from, int to) {
    for (int at = from; at + key.length < to; at++) {
      if (text[at + 1] == key[1] && Arrays.equals(text, at, at + key.length, key, 0, key.length)) {
        return number(text, at + key.length, to);
      }
    }
    return 0;
  }

  static long number(byte[] text, int from, int to) {
    long number = 0;
    for (int at = from; at < to && text[at] >= '0' && text[at] <= '9'; at++) {
      number = number * 10 + text[at] - '0';
    }
    return number;
  }
}
