package io.kodama.platform.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * Traces a sample of messages from sender to recipients, across all processes.
 *
 * <p>Each message is one trace, and its {@code client_id}, which every step knows, is the trace ID.
 * No trace context has to be propagated. All processes sample the same messages, by the random part
 * of the ID as in W3C Trace Context and OpenTelemetry's consistent sampling. A {@code client_id}
 * from a log or a bug report is enough to find the trace.
 *
 * <p>Thread-safe; never blocks. An unsampled message costs one comparison and no allocation.
 */
public final class Traces implements AutoCloseable {

  /** The mask for the 56 random bits of a trace ID. */
  private static final long RANDOM = (1L << 56) - 1;

  private final long from;
  private final SpanExport export;

  private Traces(long from, SpanExport export) {
    this.from = from;
    this.export = export;
  }

  /** Returns a message's trace ID, for use in log lines. */
  public static String id(UUID message) {
    return message.toString().replace("-", "");
  }

  /** Returns a tracer that samples nothing. */
  public static Traces off() {
    return new Traces(RANDOM + 1, SpanExport.NONE);
  }

  /**
   * Returns a tracer that samples one in the given number of messages.
   *
   * @param export receives the spans and is closed with the tracer
   */
  static Traces oneIn(int messages, SpanExport export) {
    return new Traces(RANDOM + 1 - (RANDOM + 1) / messages, export);
  }

  /**
   * Returns a tracer that samples one in the given number of messages and exports to an OTLP/HTTP
   * collector.
   *
   * @param endpoint such as {@code http://localhost:4318}
   * @param server the name of this process
   */
  public static Traces oneIn(int messages, String endpoint, String server) {
    return oneIn(messages, new OtlpExport(endpoint, server));
  }

  /** Records that a message is durable and about to be acked. */
  public void acked(UUID message, Instant acceptedAt) {
    if (follows(message)) {
      tell(message, "ack", acceptedAt, Instant.now());
    }
  }

  /**
   * Records that a worker stored a message.
   *
   * @param began the start of the commit, from {@link System#nanoTime}
   * @param room the message's room; {@code seq} is its position there
   */
  public void committed(
      UUID message, Instant acceptedAt, Instant committedAt, long began, Object room, long seq) {
    if (follows(message)) {
      Instant taken = committedAt.minus(Duration.ofNanos(System.nanoTime() - began));
      export.take(
          new Span(
              message, root(message), 0, "message", acceptedAt, committedAt, room.toString(), seq));
      tell(message, "wait", acceptedAt, taken);
      tell(message, "commit", taken, committedAt);
    }
  }

  /** Records that a gateway has ordered a message and is delivering it to its recipients. */
  public void delivered(UUID message, Instant committedAt) {
    if (follows(message)) {
      tell(message, "deliver", committedAt, Instant.now());
    }
  }

  private boolean follows(UUID message) {
    return (message.getLeastSignificantBits() & RANDOM) >= from;
  }

  private void tell(UUID message, String name, Instant since, Instant until) {
    export.take(Span.below(message, root(message), name, since, until));
  }

  /** Derives the root span's ID from the message, because any child span may be exported first. */
  private static long root(UUID message) {
    return message.getLeastSignificantBits();
  }

  @Override
  public void close() {
    export.close();
  }
}
