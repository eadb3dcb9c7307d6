package io.kodama.platform.telemetry;

/** The destination of spans. */
interface SpanExporter extends AutoCloseable {

  SpanExporter NONE = span -> {};

  /** Queues a span. Thread-safe; never blocks. */
  void export(TraceSpan span);

  @Override
  default void close() {}
}
