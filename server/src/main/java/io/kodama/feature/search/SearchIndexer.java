package io.kodama.feature.search;

import io.kodama.core.store.EpochChange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.feature.search.IndexBatchReader.Batch;
import io.kodama.feature.search.IndexBatchReader.PendingRange;
import io.kodama.feature.search.index.IndexCheckpoints;
import io.kodama.feature.search.index.IndexCheckpoints.Checkpoint;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server's search index in sync with the store. The index can always be rebuilt from the
 * store, so no write waits for it. It falls behind while the machine is busy and catches up
 * afterwards.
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
  private final Map<RoomId, RoomHead> pendingRooms = new LinkedHashMap<>();
  private long cursor = RoomChangeFeed.START;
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

  /**
   * @throws IOException if the index cannot be read
   */
  SearchIndexer(SearchStore store, SearchIndex index, InstantSource clock) throws IOException {
    this(store, index, clock, IndexThrottle.forSystemLoad(), DEFAULT_SEARCH_TIMEOUT);
  }

  /**
   * @param searchTimeout how long a search waits for the index to catch up
   */
  SearchIndexer(
      SearchStore store,
      SearchIndex index,
      InstantSource clock,
      IndexThrottle throttle,
      Duration searchTimeout)
      throws IOException {
    this.searchTimeout = searchTimeout;
    this.store = store;
    this.index = index;
    this.positions = index.checkpoints();
    this.fileTexts = new FileTextIndexer(store, index, positions);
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

  /**
   * Indexes everything that was in the store when the pass started. Returns whether another pass is
   * needed even if the store does not change.
   */
  synchronized boolean runOnce() {
    if (closing) {
      return true;
    }
    boolean isResumed = unfinishedPass != null;
    long deadlineNanos = System.nanoTime() + MAX_RUN_TIME.toNanos();
    try {
      IndexBatchReader batches = unfinishedPass == null ? startPass() : unfinishedPass;
      unfinishedPass = null;
      while (!closing) {
        Optional<Batch> batch = batches.next();
        if (batch.isEmpty()) {
          break;
        }
        long startNanos = System.nanoTime();
        indexBatch(batch.get());
        backlog = countBacklog();
        commitIfDue();
        throttle.pauseAfterWork(System.nanoTime() - startNanos, this::isPrioritized);
        if (System.nanoTime() - deadlineNanos > 0) {
          unfinishedPass = batches;
          return true;
        }
      }
      // One batch in each run, so that the texts of many old files do not delay new messages.
      boolean hasNewTexts = !closing && fileTexts.indexBatch();
      dirty |= hasNewTexts;
      updateCaughtUp();
      ended = passesStarted;
      commitIfDue();
      // A resumed pass has missed the changes that were signaled between its runs.
      return isResumed || !caughtUp || backlog > 0 || hasNewTexts;
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to write the search index", e);
    }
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
    fileTexts.skipIfEmpty();
    pollHeads();
    passSize = backlog;
    return new IndexBatchReader(store, pendingRanges());
  }

  private void pollHeads() throws IOException {
    ChangedRooms changed = store.findChangedRooms(cursor);
    for (RoomId room : changed.deleted(positions::rooms)) {
      removeRoom(room);
    }
    if (changed.complete()) {
      removeRestoredRooms();
    }
    for (var room : changed.rooms().entrySet()) {
      onRoomHead(room.getKey(), room.getValue().head());
    }
    cursor = changed.cursor();
    backlog = countBacklog();
    if (backlog > BACKLOG_LOG_THRESHOLD) {
      LOG.info("Indexing a backlog of {} messages for search", backlog);
    }
  }

  /** Removes the rooms in which a restore has lost indexed text, even if they have grown since. */
  private void removeRestoredRooms() throws IOException {
    EpochChange change = store.findEpochChange(positions.epoch(), positions.rooms());
    if (change.epoch() == positions.epoch()) {
      return;
    }
    pendingRooms.clear();
    for (RoomId room : positions.rooms()) {
      Checkpoint position = positionOf(room);
      if (change.hasLost(room, new RoomHead(position.seq(), position.rev()))) {
        removeRoom(room);
      }
    }
    positions.setEpoch(change.epoch());
    dirty = true;
  }

  private void onRoomHead(RoomId room, RoomHead head) throws IOException {
    Checkpoint position = positions.get(room);
    if (position != null && (head.seq() < position.seq() || head.rev() < position.rev())) {
      removeRoom(room); // the store was restored from an older backup
      position = null;
    }
    if (position == null) {
      // Its messages will be read in their current state, which includes all earlier changes.
      position = new Checkpoint(0, head.rev());
      positions.put(room, position);
    }
    if (head.seq() > position.seq() || head.rev() > position.rev()) {
      pendingRooms.put(room, head);
    }
  }

  private void removeRoom(RoomId room) throws IOException {
    index.deleteRoom(room);
    positions.remove(room);
    pendingRooms.remove(room);
    dirty = true;
  }

  private Checkpoint positionOf(RoomId room) {
    return Objects.requireNonNull(positions.get(room));
  }

  private long countBacklog() {
    return pendingRooms.entrySet().stream()
        .mapToLong(
            entry ->
                entry.getValue().seq()
                    - positionOf(entry.getKey()).seq()
                    + entry.getValue().rev()
                    - positionOf(entry.getKey()).rev())
        .sum();
  }

  private Map<RoomId, PendingRange> pendingRanges() {
    Map<RoomId, PendingRange> ranges = new LinkedHashMap<>();
    pendingRooms.forEach(
        (room, head) -> ranges.put(room, new PendingRange(positionOf(room), head)));
    return ranges;
  }

  private void indexBatch(Batch batch) throws IOException {
    index.add(batch.messages(), store.fileTexts());
    batch
        .messageRanges()
        .forEach(
            range ->
                positions.put(
                    range.roomId(),
                    new Checkpoint(range.upTo(), positionOf(range.roomId()).rev())));
    // Messages that are not indexed yet will be read in their current state.
    index.replace(
        batch.changed().stream()
            .filter(
                message ->
                    message.seq() <= positionOf(message.roomId()).seq() && hasChangedText(message))
            .toList(),
        store.fileTexts());
    batch
        .changeRanges()
        .forEach(
            range ->
                positions.put(
                    range.roomId(),
                    new Checkpoint(positionOf(range.roomId()).seq(), range.upTo())));
    dirty = true;
    pendingRooms
        .entrySet()
        .removeIf(
            entry ->
                positionOf(entry.getKey()).seq() >= entry.getValue().seq()
                    && positionOf(entry.getKey()).rev() >= entry.getValue().rev());
  }

  /** Reactions and pins do not change the indexed text. */
  private static boolean hasChangedText(Message message) {
    return message.isDeleted()
        || message.revision().editedAt() != null
        || message.extras().stream() != null;
  }

  private void commitIfDue() throws IOException {
    if (dirty
        && Duration.between(lastCommit, clock.instant()).abs().compareTo(COMMIT_INTERVAL) > 0) {
      commit();
    }
  }

  synchronized void commit() throws IOException {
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
