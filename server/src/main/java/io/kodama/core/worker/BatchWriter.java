package io.kodama.core.worker;

import io.kodama.core.ingest.IngestBatch.Refused;
import io.kodama.core.worker.Commit.Done;
import io.kodama.model.Draft;
import io.kodama.model.Refusal;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.Reminder;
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
   * @param refused the drafts that could not be stored, with the reason
   * @param told completes when the delivery hint is published, or exceptionally if it was lost
   */
  record Outcome(List<Refused> refused, CompletableFuture<Void> told) {}

  private final GroupCommit group;
  private final Commit commit;
  private final Reminder reminder = new Reminder();

  BatchWriter(GroupCommit group, Commit commit) {
    this.group = group;
    this.commit = commit;
  }

  /**
   * Stores all storable drafts in order and publishes the delivery hint without waiting for it.
   *
   * @param stopping whether to stop retrying an unavailable store
   * @throws StoreUnavailableException if stopped while the store is unavailable; unstored drafts
   *     must not be settled
   */
  Outcome write(List<Draft> drafts, BooleanSupplier stopping) throws InterruptedException {
    List<Done> parts = new ArrayList<>(1);
    Optional<Done> done = group.commit(drafts);
    if (done.isPresent()) {
      parts.add(done.get());
    } else {
      writeAlone(drafts, parts, stopping);
    }
    return new Outcome(
        parts.stream().flatMap(part -> part.refused().stream()).toList(),
        CompletableFuture.allOf(
            parts.stream()
                .map(part -> part.told().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)));
  }

  private void writeAlone(List<Draft> drafts, List<Done> parts, BooleanSupplier stopping)
      throws InterruptedException {
    try {
      parts.add(commitPatiently(drafts, stopping));
    } catch (UnstorableException e) {
      if (drafts.size() == 1) {
        String why = String.valueOf(e.getMessage());
        parts.add(Done.refused(new Refused(drafts.getFirst(), Refusal.UNSTORABLE, why)));
        return;
      }
      int middle = drafts.size() / 2;
      writeAlone(drafts.subList(0, middle), parts, stopping);
      writeAlone(drafts.subList(middle, drafts.size()), parts, stopping);
    }
  }

  private Done commitPatiently(List<Draft> drafts, BooleanSupplier stopping)
      throws InterruptedException {
    Backoff backoff =
        new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), RandomGenerator.getDefault());
    while (true) {
      try {
        Done done = commit.alone(drafts);
        reminder.reset();
        return done;
      } catch (StoreUnavailableException e) {
        if (stopping.getAsBoolean()) {
          throw e;
        }
        if (reminder.isDue()) {
          LOG.warn("{} drafts wait for the store: {}", drafts.size(), e.getMessage());
        }
        Thread.sleep(backoff.next());
      }
    }
  }
}
