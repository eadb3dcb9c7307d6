package io.kodama.core.intake;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.store.MessageStore;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decorates a log that confirms drafts before they are stored. It records each forward before the
 * ack, so that deleting the source afterwards neither removes the forward's files nor makes another
 * node reject a retry.
 */
public record ForwardRecordingLog(IngestLog delegate, MessageStore messages) implements IngestLog {

  private static final Logger LOG = LoggerFactory.getLogger(ForwardRecordingLog.class);

  /** The draft is already durable, so it is acknowledged after this time even without a record. */
  private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(3);

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    CompletionStage<Receipt> appended = delegate.append(draft);
    Forwarded source = draft.extras().forwarded();
    if (source == null) {
      return appended;
    }
    return appended.thenCompose(
        receipt ->
            receipt instanceof Receipt.Durable
                ? record(MessageKey.of(draft), source).thenApply(_ -> receipt)
                : appended);
  }

  private CompletionStage<Void> record(MessageKey forward, Forwarded source) {
    List<FileId> files = source.files().stream().map(Attachment::fileId).toList();
    return CompletableFuture.runAsync(
            () -> messages.recordQueuedForward(forward, files),
            Thread.ofVirtual().name("record-forward")::start)
        .orTimeout(RECORD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            failure -> {
              LOG.warn("Failed to record a queued forward: {}", failure.toString());
              return null;
            });
  }

  @Override
  public int partitions() {
    return delegate.partitions();
  }

  @Override
  public boolean isReady() {
    return delegate.isReady();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
