package io.kodama.core.worker;

import io.kodama.core.worker.BatchCommitter.Result;
import io.kodama.model.Draft;
import io.kodama.platform.runtime.RequestBatcher;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the batches of several partitions in one transaction, which costs little more than
 * committing one of them.
 *
 * <p>The shared transaction is tried once and does not wait for a room that is locked elsewhere. If
 * it fails for any reason, each partition commits its batch separately, so that a bad message or a
 * locked room delays only its own partition.
 */
public final class GroupCommit {

  private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);

  private final BatchCommitter committer;
  private final RequestBatcher<List<Draft>, Optional<Result>> combiner;

  /**
   * Creates a group commit.
   *
   * @param maxDrafts the maximum number of drafts per transaction; a larger batch gets its own
   *     transaction
   */
  GroupCommit(BatchCommitter committer, int maxDrafts) {
    this.committer = committer;
    this.combiner = new RequestBatcher<>(maxDrafts, List::size, this::tryCommit);
  }

  /**
   * Commits a batch together with others. Blocks until the outcome is known.
   *
   * @return empty if the batch must be committed alone; none of it was stored
   * @throws InterruptedException if interrupted while waiting; another thread may still commit the
   *     batch
   */
  Optional<Result> commit(List<Draft> drafts) throws InterruptedException {
    return combiner.submit(drafts);
  }

  boolean isCommitting() {
    return combiner.isBusy();
  }

  /** Returns the number of batches waiting for the next transaction. */
  int waitingCount() {
    return combiner.pendingCount();
  }

  private List<Optional<Result>> tryCommit(List<List<Draft>> parts) {
    try {
      return committer.commitTogether(parts).stream().map(Optional::of).toList();
    } catch (RuntimeException | Error e) {
      LOG.debug(
          "Group commit failed; committing {} partitions separately: {}",
          parts.size(),
          e.toString());
      return Collections.nCopies(parts.size(), Optional.empty());
    }
  }
}
