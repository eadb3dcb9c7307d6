package io.kodama.platform.telemetry;

import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A trace span: one step in the processing of a message.
 *
 * @param parent 0 for the root span
 * @param room set only on the root span, like {@code seq}
 */
record TraceSpan(
    UUID trace,
    long id,
    long parent,
    String name,
    Instant from,
    Instant until,
    String room,
    long seq) {

  static TraceSpan child(UUID trace, long parent, String name, Instant from, Instant until) {
    long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    // The clock skew between two nodes may exceed the duration of a step.
    return new TraceSpan(trace, id, parent, name, from, until.isBefore(from) ? from : until, "", 0);
  }
}
