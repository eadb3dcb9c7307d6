package io.kodama.core.worker;

import io.kodama.core.balance.Rendezvous;
import io.kodama.core.balance.WorkerRoster;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.store.MessageStore;
import io.kodama.platform.config.WorkerConfig;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes this worker's assigned partitions. The assignment follows the roster of live workers. If
 * the roster cannot be read, the last assignment stays. Until it has been read once, the worker
 * takes all partitions, which is safe because the log gives each partition to only one reader.
 */
public final class Worker implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  /**
   * The number of concurrent transactions per worker: the next one is assembled while the database
   * runs the current one. Each is shared by the partitions that are ready.
   */
  private static final int TRANSACTIONS = 2;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  /** The time needed to open a reader, with a margin. */
  private static final Duration TO_OPEN = Duration.ofMillis(250);

  private final BackgroundJob job = new BackgroundJob("balancer");
  private final IngestSource source;
  private final WorkerRoster roster;
  private final WorkerConfig config;
  private final LongSupplier nanoTime;
  private final Sleeper sleeper;
  private final List<BatchWriter> writers;
  private final Map<Integer, PartitionLoop> loops = new ConcurrentHashMap<>();

  /** The partitions that have been reassigned, and since when. Confined to the balancer thread. */
  private final Map<Integer, Long> leaving = new HashMap<>();

  private final ScheduledExecutorService balancer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("balancer").daemon().factory());

  /** Blocks the calling thread, like {@link Thread#sleep(Duration)}. */
  interface Sleeper {
    void sleep(Duration time) throws InterruptedException;
  }

  public Worker(
      IngestSource source,
      MessageStore store,
      Delivery delivery,
      WorkerRoster roster,
      WorkerConfig config,
      Metrics metrics) {
    this(source, store, delivery, roster, config, metrics, System::nanoTime, Thread::sleep);
  }

  /** Creates a worker that times partition handovers with the given clock and sleeper. */
  Worker(
      IngestSource source,
      MessageStore store,
      Delivery delivery,
      WorkerRoster roster,
      WorkerConfig config,
      Metrics metrics,
      LongSupplier nanoTime,
      Sleeper sleeper) {
    this.nanoTime = nanoTime;
    this.sleeper = sleeper;
    this.source = source;
    this.roster = roster;
    this.config = config;
    Commit commit = new Commit(store, delivery, InstantSource.system(), metrics);
    this.writers =
        Stream.generate(
                () -> new BatchWriter(new GroupCommit(commit, config.batchDrafts()), commit))
            .limit(TRANSACTIONS)
            .toList();
    metrics.partitions(loops, Map::size);
  }

  /**
   * Starts the worker. Call it once. The worker takes ownership of {@code roster} and closes it.
   */
  public void start() {
    roster.join();
    balancer.scheduleWithFixedDelay(
        job.guard(this::balance), 0, config.heartbeat().toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Leaves the roster, keeps consuming until other workers are ready for its partitions, finishes
   * the current batches and releases the rest. Blocks for a bounded time. Idempotent.
   */
  @Override
  public void close() {
    boolean hasOthers = !loops.isEmpty() && roster.live().orElse(List.of()).size() > 1;
    stopBalancing();
    roster.close();
    if (hasOthers) {
      awaitOthers();
    }
    List<PartitionLoop> running = List.copyOf(loops.values());
    running.forEach(PartitionLoop::stop);
    long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
    running.forEach(loop -> loop.await(deadline));
    loops.clear();
  }

  /**
   * The other workers notice the departure at their next heartbeat and reassign the partitions
   * within another. Each partition then has a waiting reader that takes over immediately.
   */
  private void awaitOthers() {
    try {
      sleeper.sleep(handOver());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration handOver() {
    return config.heartbeat().multipliedBy(2).plus(TO_OPEN);
  }

  /** Stops the balancer. No consumer is started afterwards. */
  private void stopBalancing() {
    balancer.shutdownNow();
    try {
      if (!balancer.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("the balancer did not stop in time");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** If this fails, the previous assignment stays. */
  private void balance() {
    Set<Integer> share = share();
    Set<Integer> lost = handedOver(share);
    for (int partition : lost) {
      PartitionLoop loop = loops.remove(partition);
      if (loop != null) {
        loop.stop();
      }
    }
    Set<Integer> gained = new HashSet<>(share);
    gained.removeAll(loops.keySet());
    for (int partition : gained) {
      BatchWriter writer = writers.get(loops.size() % TRANSACTIONS);
      loops.put(partition, PartitionLoop.start(partition, source, writer, config.batchDrafts()));
    }
    boolean sharesWithOthers = share.size() < source.partitions();
    if (!lost.isEmpty() || (!gained.isEmpty() && sharesWithOthers)) {
      LOG.atInfo()
          .addKeyValue("gained", gained)
          .addKeyValue("lost", lost)
          .log("partitions of this worker: {}", share);
    }
  }

  /**
   * Returns the reassigned partitions whose new reader has had time to get ready. Releasing them
   * earlier would stall them until a newly started worker is ready.
   */
  private Set<Integer> handedOver(Set<Integer> share) {
    long now = nanoTime.getAsLong();
    leaving.keySet().removeAll(share);
    loops.keySet().stream()
        .filter(partition -> !share.contains(partition))
        .forEach(partition -> leaving.putIfAbsent(partition, now));
    Set<Integer> handedOver =
        leaving.entrySet().stream()
            .filter(entry -> now - entry.getValue() >= handOver().toNanos())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    leaving.keySet().removeAll(handedOver);
    return handedOver;
  }

  private Set<Integer> share() {
    return roster
        .live()
        .map(live -> Rendezvous.share(roster.workerId(), live, source.partitions()))
        .orElseGet(
            () -> IntStream.range(0, source.partitions()).boxed().collect(Collectors.toSet()));
  }
}
