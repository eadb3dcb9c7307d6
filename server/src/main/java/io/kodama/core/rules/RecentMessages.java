package io.kodama.core.rules;

import static io.kodama.platform.runtime.Hashes.mix;

import io.kodama.model.MessageKey;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Recognizes retries of the last 65,536 messages that this process appended to the ingest log,
 * which the store may not have yet. Thread-safe and lock-free.
 *
 * <p>It is a ring of 62-bit fingerprints (512 KiB). Adding allocates nothing. A lookup scans the
 * ring, and is needed only when a rule applies to a message.
 */
public final class RecentMessages {
  static final int CAPACITY = 1 << 16;
  private static final long USED_BIT = 2;
  private static final long ACCEPTED_BIT = 1;

  public enum State {
    UNKNOWN,
    /** The log has not confirmed the message yet. */
    PENDING,
    ACCEPTED
  }

  private final AtomicLongArray ring = new AtomicLongArray(CAPACITY);
  private final AtomicInteger next = new AtomicInteger();
  private final long seed = ThreadLocalRandom.current().nextLong();

  /** Adds a pending message and returns its slot for {@link #complete}. */
  public int add(MessageKey message) {
    int slot = next.getAndIncrement() & (CAPACITY - 1);
    ring.set(slot, fingerprint(message));
    return slot;
  }

  public void complete(int slot, MessageKey message, boolean accepted) {
    long pending = fingerprint(message);
    ring.compareAndSet(slot, pending, accepted ? pending | ACCEPTED_BIT : 0);
  }

  public State find(MessageKey message) {
    long pending = fingerprint(message);
    State state = State.UNKNOWN;
    for (int slot = 0; slot < CAPACITY; slot++) {
      long entry = ring.get(slot);
      if (entry == (pending | ACCEPTED_BIT)) {
        return State.ACCEPTED;
      }
      if (entry == pending) {
        state = State.PENDING;
      }
    }
    return state;
  }

  private long fingerprint(MessageKey message) {
    long hash = mix(seed ^ message.roomId().value());
    hash = mix(hash ^ message.userId().value());
    hash = mix(hash ^ message.clientId().getMostSignificantBits());
    hash = mix(hash ^ message.clientId().getLeastSignificantBits());
    return (hash << 2) | USED_BIT;
  }
}
