package io.kodama.verify.workload;

import io.kodama.verify.history.Event;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.zip.CRC32;

/**
 * Numbers the messages of a run. The number is encoded in the {@code client_id}, and the content is
 * derived from it. Thread-safe.
 */
public final class MessageNumbers {

  private static final int PREFIX_LENGTH = 24;
  private static final int DIGITS = 12;
  private static final int TRACKED_MESSAGES = 1 << 16;
  private static final String WORDS = "こだま echo ".repeat(12);

  private final String prefix;
  private final AtomicLong next = new AtomicLong();
  private final AtomicLongArray creationTimes = new AtomicLongArray(TRACKED_MESSAGES);

  public MessageNumbers(UUID run) {
    // the UUID's version and variant (RFC 9562) are in the first 24 characters and stay intact
    this.prefix = run.toString().substring(0, PREFIX_LENGTH);
  }

  /** Returns the prefix shared by all client IDs of the run. */
  public String prefix() {
    return prefix;
  }

  /** Allocates a message number and records its creation time. */
  long next(long now) {
    long n = next.getAndIncrement();
    creationTimes.set((int) (n % TRACKED_MESSAGES), now);
    return n;
  }

  /** Returns a message's creation time. Only the last 65,536 messages are tracked. */
  long createdAt(long n) {
    return next.get() - n > TRACKED_MESSAGES ? 0 : creationTimes.get((int) (n % TRACKED_MESSAGES));
  }

  /** Returns the number of messages created so far. */
  public long count() {
    return next.get();
  }

  UUID clientId(long n) {
    return UUID.fromString(text(n));
  }

  String text(long n) {
    return prefix + "%012x".formatted(n);
  }

  /** Returns the number in a client ID, or {@link Event#FOREIGN} if the ID is not from this run. */
  long number(String clientId) {
    if (clientId.length() != PREFIX_LENGTH + DIGITS || !clientId.startsWith(prefix)) {
      return Event.FOREIGN;
    }
    try {
      return Long.parseLong(clientId.substring(PREFIX_LENGTH), 16);
    } catch (NumberFormatException e) {
      return Event.FOREIGN;
    }
  }

  static String content(long n) {
    return "no. " + n + " " + WORDS.substring(0, (int) (n % 60));
  }

  static int checksum(String type, String content) {
    CRC32 crc = new CRC32();
    crc.update(type.getBytes(StandardCharsets.UTF_8));
    crc.update(0);
    crc.update(content.getBytes(StandardCharsets.UTF_8));
    return (int) crc.getValue();
  }
}
