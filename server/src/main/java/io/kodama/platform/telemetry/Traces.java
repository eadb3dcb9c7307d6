package io.kodama.platform.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * Follows some messages from their sender to their readers, through every process they meet.
 *
 * <p>A message is a trace, and its {@code client_id}, which every step knows, is the trace's id. So
 * nothing has to travel with a message for this, all processes choose the same ones (by the random
 * part of the id, as W3C Trace Context and OpenTelemetry's consistent sampling do), and whoever has
 * a {@code client_id} from a log or a complaint has the trace.
 *
 * <p>Any thread; never blocks. A message that is not followed costs one comparison, and no memory.
 */
public final class Traces implements AutoCloseable {

  /** A trace's random part, 56 bits. */
  private static final long RANDOM = (1L << 56) - 1;

  private final long from;
  private final SpanExport export;

  private Traces(long from, SpanExport export) {
    this.from = from;
    this.export = export;
  }

  /** What the trace of a message is called, for a log line about it. */
  public static String id(UUID message) {
    return message.toString().replace("-", "");
  }

  /** Follows none. */
  public static Traces off() {
    return new Traces(RANDOM + 1, SpanExport.NONE);
  }

  /**
   * Follows one message in so many.
   *
   * @param export takes what there is to tell, and is closed with this
   */
  static Traces oneIn(int messages, SpanExport export) {
    return new Traces(RANDOM + 1 - (RANDOM + 1) / messages, export);
  }

  /**
   * Follows one message in so many, and tells a collector that speaks OTLP over HTTP.
   *
   * @param endpoint such as {@code http://localhost:4318}
   * @param server names this process
   */
  public static Traces oneIn(int messages, String endpoint, String server) {
    return oneIn(messages, new OtlpExport(endpoint, server));
  }

  /** The message is kept, and its sender is about to be told so. */
  public void acked(UUID message, Instant acceptedAt) {
    if (follows(message)) {
      tell(message, "ack", acceptedAt, Instant.now());
    }
  }

  /**
   * A worker stored the message.
   *
   * @param began when it began to, by {@link System#nanoTime}
   * @param room and {@code seq}, where the message stands now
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

  /** A gateway has the message in order and hands it to its readers. */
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

  /** All steps hang below the message itself, which any of them may have to name first. */
  private static long root(UUID message) {
    return message.getLeastSignificantBits();
  }

  @Override
  public void close() {
    export.close();
  }
}
