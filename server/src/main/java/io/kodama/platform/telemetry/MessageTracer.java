package io.kodama.platform.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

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
public final class MessageTracer implements AutoCloseable {

  /** The mask for the 56 random bits of a trace ID. */
  private static final long RANDOM_MASK = (1L << 56) - 1;

  private final long threshold;

  /** Null if tracing is off, so that the SDK is never loaded. */
  private final @Nullable MessageSpans spans;

  private MessageTracer(long threshold, @Nullable MessageSpans spans) {
    this.threshold = threshold;
    this.spans = spans;
  }

  /** Returns a message's trace ID, for use in log lines. */
  public static String traceId(UUID clientId) {
    return clientId.toString().replace("-", "");
  }

  /** Returns a tracer that samples nothing. */
  public static MessageTracer disabled() {
    return new MessageTracer(RANDOM_MASK + 1, null);
  }

  /**
   * Returns a tracer that samples one in the given number of messages and exports to an OTLP/HTTP
   * collector.
   *
   * @param endpoint such as {@code http://localhost:4318}
   * @param server the name of this process
   */
  public static MessageTracer sampling(int messages, String endpoint, String server) {
    return new MessageTracer(
        RANDOM_MASK + 1 - (RANDOM_MASK + 1) / messages, new MessageSpans(endpoint, server));
  }

  /** Records that a message is durable and about to be acked. */
  public void recordAck(UUID clientId, Instant acceptedAt) {
    if (spans != null && isSampled(clientId)) {
      spans.recordChild(clientId, "ack", acceptedAt, Instant.now());
    }
  }

  /**
   * Records that a worker stored a message.
   *
   * @param startNanos the start of the commit, from {@link System#nanoTime}
   * @param room the message's room; {@code seq} is its position there
   */
  public void recordCommit(
      UUID clientId,
      Instant acceptedAt,
      Instant committedAt,
      long startNanos,
      Object room,
      long seq) {
    if (spans != null && isSampled(clientId)) {
      Instant commitStart = committedAt.minus(Duration.ofNanos(System.nanoTime() - startNanos));
      spans.recordRoot(clientId, acceptedAt, committedAt, room.toString(), seq);
      spans.recordChild(clientId, "wait", acceptedAt, commitStart);
      spans.recordChild(clientId, "commit", commitStart, committedAt);
    }
  }

  /** Records that a gateway has ordered a message and is delivering it to its recipients. */
  public void recordDelivery(UUID clientId, Instant committedAt) {
    if (spans != null && isSampled(clientId)) {
      spans.recordChild(clientId, "deliver", committedAt, Instant.now());
    }
  }

  private boolean isSampled(UUID clientId) {
    return (clientId.getLeastSignificantBits() & RANDOM_MASK) >= threshold;
  }

  @Override
  public void close() {
    if (spans != null) {
      spans.close();
    }
  }
}
