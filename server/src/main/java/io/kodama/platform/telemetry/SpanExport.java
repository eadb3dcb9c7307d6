package io.kodama.platform.telemetry;

/** The destination of spans. */
interface SpanExport extends AutoCloseable {

  SpanExport NONE = span -> {};

  /** Queues a span. Thread-safe; never blocks. */
  void take(Span span);

  @Override
  default void close() {}
}
