package io.kodama.core.delivery.redis;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Packs items into envelopes for one gateway, starting a new one when the current one is full. An
 * item that exceeds the limit gets a separate envelope. Not thread-safe.
 */
final class Envelopes {

  /** The size at which a new envelope is started. */
  static final int MAX_BYTES = 1 << 20;

  private final long publisher;
  private final LongSupplier numbers;
  private final List<byte[]> full = new ArrayList<>();
  private @Nullable WireWriter open;

  Envelopes(long publisher, LongSupplier numbers) {
    this.publisher = publisher;
    this.numbers = numbers;
  }

  void add(Encoded item) {
    WireWriter into = open;
    if (into == null || into.size() + item.length() > MAX_BYTES) {
      into = begin();
    }
    item.writeTo(into);
  }

  /** Adds runs of messages as one item, or as several if they are large. */
  void add(Instant committedAt, List<Encoded> runs) {
    List<Encoded> part = new ArrayList<>();
    int bytes = 0;
    for (Encoded run : runs) {
      if (bytes + run.length() > MAX_BYTES / 2 && !part.isEmpty()) {
        add(Encoding.committed(committedAt, part));
        part.clear();
        bytes = 0;
      }
      part.add(run);
      bytes += run.length();
    }
    if (!part.isEmpty()) {
      add(Encoding.committed(committedAt, part));
    }
  }

  /** Ensures that there is at least an empty envelope, whose number reveals earlier losses. */
  void addNothing() {
    if (open == null) {
      begin();
    }
  }

  /** Returns the envelopes in order. */
  List<byte[]> finish() {
    close();
    return full;
  }

  private WireWriter begin() {
    close();
    WireWriter begun = Envelope.begin(publisher, numbers.getAsLong());
    open = begun;
    return begun;
  }

  private void close() {
    if (open != null) {
      full.add(open.toBytes());
      open = null;
    }
  }
}
