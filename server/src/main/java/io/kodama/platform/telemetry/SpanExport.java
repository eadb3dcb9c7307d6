package io.kodama.platform.telemetry;

/** Where spans go. */
interface SpanExport extends AutoCloseable {

  SpanExport NONE = span -> {};

  /** Any thread; never blocks. */
  void take(Span span);

  @Override
  default void close() {}
}
