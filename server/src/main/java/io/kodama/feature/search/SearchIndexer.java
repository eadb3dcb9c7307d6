package io.kodama.feature.search;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.IndexBatchReader.Batch;
import io.kodama.feature.search.index.IndexCheckpoints;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server's search index in sync with the store. The index can always be rebuilt from the
 * store, so no write waits for it. It falls behind while the machine is busy or the disk is low,
 * and catches up afterwards.
 */
final class SearchIndexer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SearchIndexer.class);

  /** A longer pass continues in the next run, so that its job does not appear to hang. */
  private static final Duration MAX_RUN_TIME = Duration.ofSeconds(30);

  /** A pass of up to this many messages is short enough to ignore those that arrive during it. */
  private static final int SHORT_PASS_SIZE = 2_500;

  /** A backlog above this size is logged. */
  private static final int BACKLOG_LOG_THRESHOLD = 50_000;

  /**
   * Indexing is prioritized for this long after a search, because the user may search for newer
   * messages next.
   */
  private static final Duration PRIORITY_DURATION = Duration.ofMinutes(1);

  /**
   * Older messages are prioritized too. They come from an import or a rebuild, which would take
   * hours on a busy machine at the background rate.
   */
  private static final Duration MAX_BACKGROUND_AGE = Duration.ofHours(1);

  private static final Duration DEFAULT_SEARCH_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CATCH_UP_CHECK_INTERVAL = Duration.ofMillis(10);

  private static final Duration COMMIT_INTERVAL = Duration.ofMinutes(1);

  /** A purge can rewrite the whole index, so its interval grows with the index, up to a day. */
  private static final long PURGED_BYTES_PER_MINUTE = 2 << 20;

  private final SearchStore store;
  private final SearchIndex index;
  private final InstantSource clock;
  private final IndexCheckpoints positions;
  private final FileTextIndexer fileTexts;
  private final IndexThrottle throttle;
  private final Duration searchTimeout;
  private final ItemGuard guard;
  private final PendingRooms rooms;
  private final IndexLag lag;
  private Instant nextPurge = Instant.MIN;
  private Instant lastCommit;
  private @Nullable IndexBatchReader unfinishedPass;
  private long passSize;
  private boolean dirty;
  private long previousPassSize = Long.MAX_VALUE;
  private volatile long lastSearch = System.nanoTime() - PRIORITY_DURATION.toNanos();

  /** Counts the passes of {@link #runOnce}, and the pass that must finish before a search runs. */
  private volatile long passesStarted;

  private volatile long ended;
  private volatile long awaitedPass;
  private volatile boolean closing;
  private volatile long backlog;
  private volatile boolean caughtUp;
  private volatile boolean caughtUpWithFiles;

  /**
   * @throws IOException if the index cannot be read
   */
  SearchIndexer(SearchStore store, SearchIndex index, ItemGuard guard, InstantSource clock)
      throws IOException {
    this(store, index, guard, clock, IndexThrottle.forSystemLoad(), DEFAULT_SEARCH_TIMEOUT);
  }

  /**
   * @param searchTimeout how long a search waits for the index to catch up
   */
  SearchIndexer(
      SearchStore store,
      SearchIndex index,
      ItemGuard guard,
      InstantSource clock,
      IndexThrottle throttle,
      Duration searchTimeout)
      throws IOException {
    this.searchTimeout = searchTimeout;
    this.store = store;
    this.index = index;
    this.positions = index.checkpoints();
    this.fileTexts = new FileTextIndexer(store, index, positions, guard);
    this.guard = guard;
    this.rooms = new PendingRooms(store, index, positions);
    this.lag = new IndexLag(store.changes(), clock);
    this.throttle = throttle;
    this.clock = clock;
    this.lastCommit = clock.instant();
    this.dirty = index.hasDeletions();
  }

  /**
   * Prioritizes indexing for a while because of a search. If indexing was throttled, waits up to a
   * timeout for it to catch up with earlier messages. Thread-safe and blocking.
   */
  void onSearch() {
    if (!isPrioritized()) {
      awaitedPass = passesStarted + 1;
      store.changes().signal();
    }
    long now = System.nanoTime();
    lastSearch = now;
    while (throttle.isBusy() && ended < awaitedPass && !closing) {
      Cancellation.current().throwIfCancelled();
      if (System.nanoTime() - now > searchTimeout.toNanos()) {
        awaitedPass = 0; // later searches need not wait either
      }
      LockSupport.parkNanos(CATCH_UP_CHECK_INTERVAL.toNanos());
    }
  }

  /** Keeps indexing for a while even if the machine is busy. Thread-safe and non-blocking. */
  void prioritize() {
    lastSearch = System.nanoTime();
  }

  private boolean isPrioritized() {
    return closing || System.nanoTime() - lastSearch < PRIORITY_DURATION.toNanos();
  }

  /** Returns the number of messages and changes that are not indexed yet. Thread-safe. */
  long backlog() {
    return backlog;
  }

  /** Returns whether the index has caught up at least once. Thread-safe. */
  boolean hasCaughtUp() {
    return caughtUp;
  }

  /** Returns whether the text of all files has been indexed at least once. Thread-safe. */
  boolean hasCaughtUpWithFiles() {
    return caughtUpWithFiles;
  }

  /** Returns whether recent messages may be missing for longer than usual. Thread-safe. */
  boolean isLagging() {
    return lag.isExcessive();
  }

  /** Returns whether the text of a file in these rooms waits to be indexed. Thread-safe. */
  boolean lacksFilesIn(Set<RoomId> searched) {
    return fileTexts.isBehindIn(searched);
  }

  /**
   * Indexes everything that was in the store when the run started. Returns whether another run is
   * needed even if the store does not change.
   */
  synchronized boolean runOnce() {
    lag.onRunStarted();
    boolean isResumed = unfinishedPass != null;
    long deadlineNanos = System.nanoTime() + MAX_RUN_TIME.toNanos();
    try {
      // A pass follows each batch of files, so that files do not delay new messages.
      do {
        if (!mayContinue(deadlineNanos) || !runPass(deadlineNanos)) {
          return true;
        }
        indexFiles();
      } while (fileTexts.hasWork());
      caughtUpWithFiles = caughtUp;
      commitIfDue();
      lag.onRunEnded();
      // A resumed pass has missed the changes that were signaled between its runs.
      return isResumed || !caughtUp || backlog > 0;
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write the search index", e);
    }
  }

  private boolean mayContinue(long deadlineNanos) {
    return !closing && System.nanoTime() - deadlineNanos < 0 && index.hasDiskSpace();
  }

  /** Starts or resumes a pass over the new messages and changes. Returns whether it has ended. */
  private boolean runPass(long deadlineNanos) throws IOException {
    IndexBatchReader batches = unfinishedPass == null ? startPass() : unfinishedPass;
    unfinishedPass = null;
    while (batches.hasNext()) {
      if (!mayContinue(deadlineNanos)) {
        unfinishedPass = batches;
        return false;
      }
      if (fileTexts.isFull()) {
        indexFiles();
      } else {
        Batch batch = batches.next();
        long startNanos = System.nanoTime();
        indexBatch(batch);
        afterWork(startNanos, hasOld(batch.messages()) || hasOld(batch.changed()));
      }
    }
    updateCaughtUp();
    ended = passesStarted;
    lag.onPassEnded();
    return true;
  }

  private void indexFiles() throws IOException {
    long startNanos = System.nanoTime();
    if (!closing && fileTexts.indexBatch()) {
      dirty = true;
      afterWork(startNanos, false);
    }
  }

  private boolean hasOld(List<Message> messages) {
    Instant limit = clock.instant().minus(MAX_BACKGROUND_AGE);
    for (Message message : messages) {
      if (message.timestamp().isBefore(limit)) {
        return true;
      }
    }
    return false;
  }

  private void afterWork(long startNanos, boolean isOverdue) throws IOException {
    commitIfDue();
    throttle.pauseAfterWork(System.nanoTime() - startNanos, () -> isOverdue || isPrioritized());
  }

  /**
   * A long pass misses the messages that arrived during it. The index has caught up after a short
   * pass, or when passes no longer get shorter, which is the normal lag of a busy server.
   */
  private void updateCaughtUp() throws IOException {
    if (!caughtUp && !closing && (passSize <= SHORT_PASS_SIZE || passSize >= previousPassSize)) {
      index.refresh();
      caughtUp = true;
    }
    previousPassSize = passSize;
  }

  private IndexBatchReader startPass() throws IOException {
    long pass = passesStarted + 1;
    passesStarted = pass;
    lag.onPassStarted();
    fileTexts.skipIfEmpty();
    dirty |= rooms.poll();
    backlog = rooms.countBacklog();
    if (backlog > BACKLOG_LOG_THRESHOLD) {
      LOG.info("Indexing a backlog of {} messages for search", backlog);
    }
    passSize = backlog;
    return new IndexBatchReader(store, guard, rooms.ranges());
  }

  private void indexBatch(Batch batch) throws IOException {
    dirty = true;
    // The other changed messages will be read in their current state.
    List<Message> changed =
        index.filterChanged(
            batch.changed().stream()
                .filter(message -> positions.includes(MessagePosition.of(message)))
                .toList());
    try {
      guard.<Message, IOException>run(
          batch.messages(), SearchIndexer::keyOf, index::add, index::remove);
      guard.<Message, IOException>run(changed, SearchIndexer::keyOf, index::replace, index::remove);
    } catch (RuntimeException e) {
      if (index.writeFailure().isEmpty()) {
        index.remove(batch.messages()); // the next pass adds them again
      }
      throw e;
    }
    fileTexts.enqueue(batch.messages());
    fileTexts.enqueue(changed);
    rooms.advance(batch);
    backlog = rooms.countBacklog();
  }

  private static String keyOf(Message message) {
    return "message " + message.roomId() + "/" + message.seq();
  }

  private void commitIfDue() throws IOException {
    if (dirty
        && Duration.between(lastCommit, clock.instant()).abs().compareTo(COMMIT_INTERVAL) > 0) {
      commit();
    }
  }

  /** Does nothing while the disk is low. */
  synchronized void commit() throws IOException {
    if (!index.hasDiskSpace()) {
      return;
    }
    boolean awaitsPurge = index.writeFailure().isEmpty() && purgeIfDue();
    index.commit(positions);
    lastCommit = clock.instant();
    dirty = awaitsPurge;
  }

  /** Returns whether deleted words remain, which a later commit must remove. */
  private boolean purgeIfDue() throws IOException {
    if (index.hasDeletions() && !clock.instant().isBefore(nextPurge)) {
      nextPurge = inMinutes(index.sizeInBytes() / PURGED_BYTES_PER_MINUTE, Duration.ofDays(1));
      index.purgeDeletions();
    }
    return index.hasDeletions();
  }

  private Instant inMinutes(long minutes, Duration max) {
    return clock.instant().plus(Duration.ofMinutes(Math.min(minutes, max.toMinutes())));
  }

  /** Stops after the current batch, and waits for it. */
  void stop() {
    closing = true;
    synchronized (this) {
      unfinishedPass = null;
    }
  }

  /** Stops and commits the index. */
  @Override
  public void close() {
    stop();
    try {
      if (dirty && index.writeFailure().isEmpty()) {
        commit();
      }
    } catch (IOException e) {
      LOG.warn(
          "Failed to commit the search index; recent messages will be indexed again: {}",
          StartupException.rootMessage(e));
    }
  }
}
