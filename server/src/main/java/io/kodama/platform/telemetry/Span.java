package io.kodama.platform.telemetry;

import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One step of one message.
 *
 * @param parent 0 for the message itself
 * @param room empty but for the message itself, as is {@code seq}
 */
record Span(
    UUID trace,
    long id,
    long parent,
    String name,
    Instant from,
    Instant until,
    String room,
    long seq) {

  static Span below(UUID trace, long parent, String name, Instant from, Instant until) {
    long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    // Clocks of two nodes may differ by more than a step takes.
    return new Span(trace, id, parent, name, from, until.isBefore(from) ? from : until, "", 0);
  }
}
