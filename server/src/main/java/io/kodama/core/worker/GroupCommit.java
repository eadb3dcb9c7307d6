package io.kodama.core.worker;

import io.kodama.core.worker.Commit.Done;
import io.kodama.model.Draft;
import io.kodama.platform.runtime.Combiner;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the batches of several partitions in one transaction, which costs little more than one of
 * them alone.
 *
 * <p>The shared transaction is tried once, and does not wait for a room that is locked elsewhere.
 * If it fails for any reason, each partition commits its own batch by itself, so that a bad message
 * or a locked room delays only the partition it is in.
 */
public final class GroupCommit {

  private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);

  private final Commit commit;
  private final Combiner<List<Draft>, Optional<Done>> combiner;

  /**
   * @param maxDrafts most drafts in one transaction; a larger batch has one of its own
   */
  GroupCommit(Commit commit, int maxDrafts) {
    this.commit = commit;
    this.combiner = new Combiner<>(maxDrafts, List::size, this::together);
  }

  /**
   * Commits a batch together with others. Blocks until it is decided.
   *
   * @return empty when it has to be committed alone; nothing of it was stored
   * @throws InterruptedException while it waits for its turn; others may still commit it
   */
  Optional<Done> commit(List<Draft> drafts) throws InterruptedException {
    return combiner.ask(drafts);
  }

  boolean isCommitting() {
    return combiner.isBusy();
  }

  /** How many batches wait for the next transaction. */
  int waiting() {
    return combiner.waiting();
  }

  private List<Optional<Done>> together(List<List<Draft>> parts) {
    try {
      return commit.together(parts).stream().map(Optional::of).toList();
    } catch (RuntimeException | Error e) {
      LOG.debug("{} partitions commit alone: {}", parts.size(), e.toString());
      return Collections.nCopies(parts.size(), Optional.empty());
    }
  }
}
