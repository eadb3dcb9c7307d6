package io.kodama.core.ingest;

import io.kodama.model.Draft;
import java.util.concurrent.CompletionStage;

/** The producer side of the ingest log, used by the gateway and the API. */
public interface IngestLog extends AutoCloseable {

  /**
   * Appends a draft without blocking. Callable from any thread, including event loops. Drafts that
   * one thread appends for one room keep their order, even across a reconnect to the broker. The
   * stage always completes normally within the configured timeout, including on shutdown ({@link
   * Receipt.Busy}).
   */
  CompletionStage<Receipt> append(Draft draft);

  /** Returns the number of partitions, which is fixed for the life of the log. */
  int partitions();

  /** Returns true if appends are likely to be accepted. Used for readiness. */
  boolean isReady();

  /** Returns whether the disk that stores messages is known to be full. Does not block. */
  default boolean isDiskFull() {
    return false;
  }

  /**
   * Rejects further appends and lets in-flight appends finish within the configured timeout.
   * Idempotent.
   */
  @Override
  void close();
}
