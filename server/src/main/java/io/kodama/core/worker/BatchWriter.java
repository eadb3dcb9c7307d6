package io.kodama.core.worker;

import io.kodama.core.ingest.IngestBatch.RejectedDraft;
import io.kodama.core.worker.BatchCommitter.Result;
import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.LogThrottle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a partition's batch of drafts as messages, in a group commit with other partitions if
 * possible and otherwise alone. Thread-safe; calls block.
 *
 * <p>If the store rejects a batch that is committed alone, the batch is split until the bad draft
 * is isolated. The other drafts keep their order. An unavailable store is retried indefinitely.
 */
final class BatchWriter {

  private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);

  /**
   * The result of a batch.
   *
   * @param rejected the drafts that could not be stored, with the reason
   * @param published completes when the delivery hint is published, or exceptionally if it was lost
   */
  record Outcome(List<RejectedDraft> rejected, CompletableFuture<Void> published) {}

  private final GroupCommit group;
  private final BatchCommitter committer;
  private final LogThrottle logThrottle = new LogThrottle();

  BatchWriter(GroupCommit group, BatchCommitter committer) {
    this.group = group;
    this.committer = committer;
  }

  /**
   * Stores all storable drafts in order and publishes the delivery hint without waiting for it.
   *
   * @param stopping whether to stop retrying an unavailable store
   * @throws StoreUnavailableException if stopped while the store is unavailable; unstored drafts
   *     must not be settled
   */
  Outcome write(List<Draft> drafts, BooleanSupplier stopping) throws InterruptedException {
    List<Result> results = new ArrayList<>(1);
    Optional<Result> result = group.commit(drafts);
    if (result.isPresent()) {
      results.add(result.get());
    } else {
      writeAlone(drafts, results, stopping);
    }
    return new Outcome(
        results.stream().flatMap(part -> part.rejected().stream()).toList(),
        CompletableFuture.allOf(
            results.stream()
                .map(part -> part.published().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)));
  }

  private void writeAlone(List<Draft> drafts, List<Result> results, BooleanSupplier stopping)
      throws InterruptedException {
    try {
      results.add(commitWithRetry(drafts, stopping));
    } catch (UnstorableException e) {
      if (drafts.size() == 1) {
        String reason = String.valueOf(e.getMessage());
        results.add(
            Result.ofRejected(
                new RejectedDraft(drafts.getFirst(), DraftRejection.UNSTORABLE, reason)));
        return;
      }
      int middle = drafts.size() / 2;
      writeAlone(drafts.subList(0, middle), results, stopping);
      writeAlone(drafts.subList(middle, drafts.size()), results, stopping);
    }
  }

  private Result commitWithRetry(List<Draft> drafts, BooleanSupplier stopping)
      throws InterruptedException {
    Backoff backoff =
        new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), RandomGenerator.getDefault());
    while (true) {
      try {
        Result result = committer.commitAlone(drafts);
        logThrottle.reset();
        return result;
      } catch (StoreUnavailableException e) {
        if (stopping.getAsBoolean()) {
          throw e;
        }
        if (logThrottle.isDue()) {
          LOG.warn("{} messages are waiting for the database: {}", drafts.size(), e.getMessage());
        }
        Thread.sleep(backoff.next());
      }
    }
  }
}
