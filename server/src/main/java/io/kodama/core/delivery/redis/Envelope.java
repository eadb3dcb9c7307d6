package io.kodama.core.delivery.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one publish carries to one gateway: a version (1 byte), the publisher (8 bytes), the number
 * of the envelope among those from this publisher to this gateway (varint), then items to the end.
 * An item is a {@link Kind} (1 byte), the length of its body (varint) and its body.
 *
 * @param publisher a random number, other at each start of a process
 * @param number 1, 2, 3 …; one that is missing was lost
 * @param isComplete whether everything in it could be read
 */
record Envelope(long publisher, long number, List<Hint> hints, boolean isComplete) {

  private static final int VERSION = 1;

  /** Begins an envelope. */
  static WireWriter begin(long publisher, long number) {
    return new WireWriter(1024).octet(VERSION).fixed(publisher).varint(number);
  }

  /** Reads one; empty when it is of another version or no envelope at all. */
  static Optional<Envelope> read(byte[] bytes) {
    try {
      WireReader in = new WireReader(bytes);
      if (in.octet() != VERSION) {
        return Optional.empty();
      }
      long publisher = in.fixed();
      long number = in.varint();
      List<Hint> hints = new ArrayList<>();
      boolean isComplete = true;
      while (in.hasMore()) {
        isComplete &= readItem(in.octet(), in.part(), hints);
      }
      return Optional.of(new Envelope(publisher, number, hints, isComplete));
    } catch (RuntimeException unreadable) {
      return Optional.empty();
    }
  }

  private static boolean readItem(int code, WireReader body, List<Hint> hints) {
    Kind kind = Kind.of(code);
    if (kind == null) {
      return false;
    }
    try {
      hints.add(Decoding.hint(kind, body));
      return true;
    } catch (RuntimeException unreadable) {
      return false;
    }
  }
}
