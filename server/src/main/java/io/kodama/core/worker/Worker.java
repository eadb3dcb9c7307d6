package io.kodama.core.worker;

import io.kodama.core.balance.RendezvousHashing;
import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.store.MessageStore;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Meter;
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

  private static final Meter.Gauge BACKLOG =
      new Meter.Gauge(
          "kodama.worker.backlog.frames",
          "Frames waiting in RabbitMQ divided by the number of live workers, for autoscaling");

  /**
   * The number of concurrent transactions per worker: the next one is assembled while the database
   * runs the current one. Each is shared by the partitions that are ready.
   */
  private static final int CONCURRENT_TRANSACTIONS = 2;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  /** The time needed to open a reader, with a margin. */
  private static final Duration READER_OPEN_TIME = Duration.ofMillis(250);

  private final BackgroundJob job = new BackgroundJob("balancer");
  private final IngestSource source;
  private final WorkerRegistry roster;
  private final WorkerConfig config;
  private final LongSupplier nanoTime;
  private final Sleeper sleeper;
  private final List<BatchWriter> writers;
  private final Map<Integer, PartitionConsumer> loops = new ConcurrentHashMap<>();

  /** The partitions that have been reassigned, and since when. Confined to the balancer thread. */
  private final Map<Integer, Long> reassignedSince = new HashMap<>();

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
      WorkerRegistry roster,
      WorkerConfig config,
      InstantSource clock,
      Metrics metrics) {
    this(source, store, delivery, roster, config, clock, metrics, System::nanoTime, Thread::sleep);
  }

  /** Creates a worker that times partition handovers with the given clock and sleeper. */
  Worker(
      IngestSource source,
      MessageStore store,
      Delivery delivery,
      WorkerRegistry roster,
      WorkerConfig config,
      InstantSource clock,
      Metrics metrics,
      LongSupplier nanoTime,
      Sleeper sleeper) {
    this.nanoTime = nanoTime;
    this.sleeper = sleeper;
    this.source = source;
    this.roster = roster;
    this.config = config;
    BatchCommitter committer = new BatchCommitter(store, delivery, clock, metrics);
    this.writers =
        Stream.generate(
                () -> new BatchWriter(new GroupCommit(committer, config.batchDrafts()), committer))
            .limit(CONCURRENT_TRANSACTIONS)
            .toList();
    metrics.registerPartitions(loops, Map::size);
    metrics.register(BACKLOG, this::backlogShare);
  }

  /**
   * Every worker reports an equal share, whichever partitions it owns. The average therefore stays
   * correct while partitions move, and when an overloaded worker misses a scrape.
   */
  private double backlogShare() {
    return (double) source.waitingFrames() / roster.liveWorkers().map(List::size).orElse(1);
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
    boolean hasOthers = !loops.isEmpty() && roster.liveWorkers().orElse(List.of()).size() > 1;
    stopBalancing();
    roster.close();
    if (hasOthers) {
      awaitHandover();
    }
    List<PartitionConsumer> running = List.copyOf(loops.values());
    running.forEach(PartitionConsumer::stop);
    long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
    running.forEach(loop -> loop.awaitTermination(deadline));
    loops.clear();
  }

  /**
   * The other workers notice the departure at their next heartbeat and reassign the partitions
   * within another. Each partition then has a waiting reader that takes over immediately.
   */
  private void awaitHandover() {
    try {
      sleeper.sleep(handoverDelay());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration handoverDelay() {
    return config.heartbeat().multipliedBy(2).plus(READER_OPEN_TIME);
  }

  /** Stops the balancer. No consumer is started afterwards. */
  private void stopBalancing() {
    balancer.shutdownNow();
    try {
      if (!balancer.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("The partition balancer did not stop in time");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** If this fails, the previous assignment stays. */
  private void balance() {
    Set<Integer> assigned = assignedPartitions();
    Set<Integer> lost = findReleasable(assigned);
    for (int partition : lost) {
      PartitionConsumer loop = loops.remove(partition);
      if (loop != null) {
        loop.stop();
      }
    }
    Set<Integer> gained = new HashSet<>(assigned);
    gained.removeAll(loops.keySet());
    for (int partition : gained) {
      BatchWriter writer = writers.get(loops.size() % CONCURRENT_TRANSACTIONS);
      loops.put(
          partition, PartitionConsumer.start(partition, source, writer, config.batchDrafts()));
    }
    boolean sharesWithOthers = assigned.size() < source.partitions();
    if (!lost.isEmpty() || (!gained.isEmpty() && sharesWithOthers)) {
      LOG.atInfo()
          .addKeyValue("gained", gained)
          .addKeyValue("lost", lost)
          .log("Partitions assigned to this worker: {}", assigned);
    }
  }

  /**
   * Returns the reassigned partitions whose new reader has had time to get ready. Releasing them
   * earlier would stall them until a newly started worker is ready.
   */
  private Set<Integer> findReleasable(Set<Integer> assigned) {
    long now = nanoTime.getAsLong();
    reassignedSince.keySet().removeAll(assigned);
    loops.keySet().stream()
        .filter(partition -> !assigned.contains(partition))
        .forEach(partition -> reassignedSince.putIfAbsent(partition, now));
    Set<Integer> releasable =
        reassignedSince.entrySet().stream()
            .filter(entry -> now - entry.getValue() >= handoverDelay().toNanos())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    reassignedSince.keySet().removeAll(releasable);
    return releasable;
  }

  private Set<Integer> assignedPartitions() {
    return roster
        .liveWorkers()
        .map(live -> RendezvousHashing.partitionsOf(roster.workerId(), live, source.partitions()))
        .orElseGet(
            () -> IntStream.range(0, source.partitions()).boxed().collect(Collectors.toSet()));
  }
}
