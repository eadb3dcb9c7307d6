package io.kodama.feature.search;

import io.kodama.feature.search.index.DamagedIndexException;
import io.kodama.feature.search.index.HitSource;
import io.kodama.feature.search.index.IndexDirectory;
import io.kodama.feature.search.index.SearchIndex;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.LogThrottle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, verifies and repairs this server's search index. During a requested rebuild, the old
 * generation serves queries and stays up to date until the new one has caught up. A damaged
 * generation is deleted at once.
 *
 * <p>Thread-safe. Only the maintenance job replaces generations. It verifies and builds them
 * without this object's lock, so that it does not delay a shutdown.
 */
public final class SearchIndexManager implements SearchService.Indexes, AutoCloseable {

  public static final Job INDEXING =
      Job.of("search-indexing", Duration.ofMillis(500))
          .formerly("search-index")
          .skipping(TextKey.SKIPPED_SEARCH_ENTRY);

  /** The interval is also the time that a running search has to finish on a replaced index. */
  static final Job MAINTENANCE =
      Job.of("search-index-maintenance", Duration.ofSeconds(5), Job.Option.LONG_RUNNING)
          .formerly("search-editions");

  /** Finds corruption that changes neither the size nor the modification time of a file. */
  static final Duration FULL_CHECK_INTERVAL = Duration.ofDays(1);

  /** Reopening verifies the whole index, and fails again for as long as the disk is full. */
  static final Duration REOPEN_INTERVAL = Duration.ofSeconds(30);

  private static final Meter.Gauge MESSAGES =
      new Meter.Gauge("kodama.search.messages", "Number of messages in the search index");
  private static final Meter.Gauge BYTES =
      new Meter.Gauge("kodama.search.bytes", "Size of the search index on disk, in bytes");
  private static final Meter.Gauge REPLICA =
      new Meter.Gauge(
          "kodama.search.replica", "1 if this server keeps a search index, otherwise 0");
  private static final Logger LOG = LoggerFactory.getLogger(SearchIndexManager.class);

  private enum Purpose {
    SEARCH
  }

  private final IndexDirectory directory;
  private final SearchStore store;
  private final InstantSource clock;
  private final ItemGuard guard;
  private final RebuildRequests requests;
  private final FairShare queries = SearchLimits.forQueries();

  /**
   * Counts the failures that {@link #problem} reports, so that the job is not also reported as
   * stuck.
   */
  private final BackgroundJob failures;

  private final LogThrottle searchFailures = new LogThrottle();
  private final AtomicBoolean isSuspect = new AtomicBoolean();
  private volatile List<ScheduledJob> jobs = List.of();
  private volatile @Nullable IndexGeneration active;
  private volatile @Nullable IndexGeneration next;
  private volatile @Nullable String problem;
  private volatile boolean isEnabled = true;
  private boolean isDiscarding;
  private @Nullable IndexGeneration replaced;
  private Instant nextFullCheck = Instant.MIN;
  private Instant nextReopen = Instant.MIN;
  private boolean isClosed;

  public SearchIndexManager(
      IndexDirectory directory,
      SearchStore store,
      ItemGuard guard,
      Metrics metrics,
      InstantSource clock) {
    this.directory = directory;
    this.store = store;
    this.guard = guard;
    this.clock = clock;
    this.requests = new RebuildRequests(store);
    this.failures =
        new BackgroundJob(
            MAINTENANCE.name(), metrics.registerJobFailures(MAINTENANCE.failureLabel()));
    metrics.registerConsumerLag(
        Purpose.SEARCH, this, _ -> measure(each -> each.indexer().backlog()));
    metrics.register(REPLICA, () -> isEnabled ? 1 : 0);
    metrics.register(MESSAGES, this::messageCount);
    metrics.register(BYTES, () -> measure(each -> each.index().sizeInBytes()));
  }

  private long measure(ToLongFunction<IndexGeneration> value) {
    IndexGeneration current = active;
    return current == null ? 0 : value.applyAsLong(current);
  }

  /** Opens the index and starts the jobs. If it cannot be opened, the maintenance job retries. */
  public void start(JobRunner runner) {
    try {
      if (isEnabled) {
        openGenerations(requests.latest());
      }
    } catch (IOException e) {
      reportUnusable(e);
    }
    jobs =
        List.of(
            runner.poll(INDEXING, store.changes(), this::index),
            runner.schedule(MAINTENANCE, this::maintain));
  }

  /** Returns false if the directory is usable and has no index. Call it before {@link #start}. */
  boolean mayHaveFiles() {
    try {
      return !directory.listGenerations().isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  boolean isEnabled() {
    return isEnabled;
  }

  /** Sets whether this server keeps an index. The maintenance job then builds or deletes it. */
  void setEnabled(boolean enabled) {
    isEnabled = enabled;
    jobs.forEach(ScheduledJob::wake);
  }

  /** An open index has its lock, so its files cannot belong to another process. */
  boolean isOpen() {
    return active != null;
  }

  /** Keeps building for a while even if the machine is busy. */
  void prioritize() {
    generations().forEach(each -> each.indexer().prioritize());
  }

  ReplicaState state() {
    IndexGeneration current = active;
    if (current != null && current.isComplete()) {
      return ReplicaState.COMPLETE;
    }
    boolean hasFailed = current == null ? problem != null : current.isStopped();
    return hasFailed ? ReplicaState.FAILED : ReplicaState.BUILDING;
  }

  /** See {@link SearchFeature#problem}. */
  Optional<String> problem() {
    return Optional.ofNullable(problem)
        .or(() -> Optional.ofNullable(active).flatMap(IndexGeneration::pauseReason));
  }

  /** Returns the number of indexed messages, or 0 without an index. */
  long messageCount() {
    return measure(each -> each.index().messageCount());
  }

  @Override
  public HitSource activeIndex() throws IOException {
    IndexGeneration current = active;
    IndexGeneration upcoming = next;
    if (current == null) {
      throw new IOException("The search index is not open");
    }
    if (current.isOutdated() && upcoming != null) {
      upcoming.indexer().prioritize();
    }
    return current.beginSearch(queries);
  }

  @Override
  public void onReadFailure(IOException failure) {
    if (searchFailures.isDue()) {
      LOG.warn("Failed to read the search index; verifying its checksums", failure);
      isSuspect.set(true);
      jobs.forEach(ScheduledJob::wake);
    }
  }

  /** One run of {@link #INDEXING}. */
  boolean index() {
    IndexGeneration current = active;
    if (current != null && problem != null) {
      current.indexer().prioritize();
    }
    return current != null && current.update();
  }

  /** One run of {@link #MAINTENANCE}. */
  void maintain() {
    if (!isEnabled) {
      discard();
      return;
    }
    long requested = requests.latest();
    try {
      verifyGenerations();
      openGenerations(requested);
      IndexGeneration upcoming = next;
      if (upcoming != null) {
        upcoming.indexer().commit(); // proves that the rebuild can write
      }
      requests.confirm(requested, null);
      if (upcoming != null) {
        upcoming.update();
      }
      finishRebuild();
    } catch (IOException e) {
      reportUnusable(e);
      requests.confirm(requested, problem);
    }
  }

  /** An index that is no longer updated would keep the words of deleted messages. */
  private synchronized void discard() {
    isDiscarding |= isOpen();
    if (isClosed || !isDiscarding) {
      return;
    }
    generations().forEach(this::closeGeneration);
    try {
      deleteReplaced();
      for (long number : directory.listGenerations()) {
        directory.delete(number);
      }
      isDiscarding = false;
      problem = null;
    } catch (IOException e) {
      reportUnusable(e);
    }
  }

  private List<IndexGeneration> generations() {
    return Stream.concat(Stream.ofNullable(active), Stream.ofNullable(next)).toList();
  }

  private void verifyGenerations() throws IOException {
    Instant now = clock.instant();
    boolean isFullCheck = isSuspect.getAndSet(false) || !now.isBefore(nextFullCheck);
    if (isFullCheck) {
      nextFullCheck = now.plus(FULL_CHECK_INTERVAL);
    }
    for (IndexGeneration generation : generations()) {
      Throwable failure = generation.index().writeFailure().orElse(null);
      try {
        // A merge that finds corruption also fails the writer.
        generation.index().verify(isFullCheck || (failure != null && problem == null));
      } catch (DamagedIndexException e) {
        closeGeneration(generation);
        deleteDamaged(generation.number(), e);
        continue;
      }
      if (failure != null) {
        if (now.isBefore(nextReopen)) {
          throw new IOException(failure);
        }
        reportUnusable(failure);
        closeGeneration(generation);
        nextReopen = now.plus(REOPEN_INTERVAL);
      }
    }
  }

  private synchronized void closeGeneration(IndexGeneration generation) {
    if (generation.equals(active)) {
      active = null;
    } else {
      next = null;
    }
    generation.close();
  }

  /** Opens the generations that are needed, and deletes all others. */
  private synchronized void openGenerations(long requested) throws IOException {
    if (isClosed) {
      return;
    }
    deleteReplaced();
    IndexGeneration current = active;
    IndexGeneration upcoming = next;
    if (upcoming != null && (current == null || upcoming.number() != requested)) {
      closeGeneration(upcoming);
    }
    List<Long> existing = directory.listGenerations();
    if (current == null) {
      current = open(existing.isEmpty() ? requested : existing.getFirst());
      active = current;
      store.changes().signal();
    }
    // The requested number is lower after the database has been restored.
    if (next == null && current.number() != requested) {
      next = open(requested);
      LOG.info("Rebuilding the search index");
    }
    for (long number : existing) {
      if (number != current.number() && number != requested) {
        directory.delete(number);
      }
    }
  }

  private void deleteReplaced() throws IOException {
    IndexGeneration old = replaced;
    if (old != null) {
      replaced = null;
      old.close();
      directory.delete(old.number());
    }
  }

  private IndexGeneration open(long number) throws IOException {
    SearchIndex index;
    try {
      index = directory.open(number);
    } catch (DamagedIndexException e) {
      deleteDamaged(number, e);
      index = directory.open(number);
    }
    return new IndexGeneration(number, index, new SearchIndexer(store, index, guard, clock));
  }

  private synchronized void finishRebuild() throws IOException {
    IndexGeneration upcoming = next;
    IndexGeneration newest = upcoming == null && problem != null ? active : upcoming;
    if (isClosed || newest == null || !newest.indexer().hasCaughtUpWithFiles()) {
      return;
    }
    newest.indexer().commit(); // on a full disk, an index catches up only in memory
    if (upcoming != null) {
      replaced = active;
      active = upcoming;
      next = null;
      store.changes().signal();
    }
    problem = null;
    searchFailures.reset();
    LOG.info("The rebuilt search index is in use: {} messages", newest.index().messageCount());
  }

  private synchronized void deleteDamaged(long number, DamagedIndexException damage)
      throws IOException {
    if (!isClosed) {
      problem = damage.getMessage() + " and is being rebuilt";
      failures.failed(new IOException(problem, damage.getCause()));
      directory.delete(number);
    }
  }

  private synchronized void reportUnusable(Throwable cause) {
    if (!isClosed) {
      problem =
          "Cannot use the search index (%s). search.dir must be writable, have free space and belong to one process"
              .formatted(StartupException.rootMessage(cause));
      failures.failed(new IOException(problem, cause));
    }
  }

  /** Commits and closes the indexes. */
  @Override
  public synchronized void close() {
    isClosed = true;
    jobs.forEach(ScheduledJob::close);
    generations().forEach(IndexGeneration::commitAndClose);
    if (replaced != null) {
      replaced.close();
    }
  }
}
