package io.kodama.platform.operations;

import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Reading;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples this process every two seconds and keeps the aggregate of all processes for the last 15
 * minutes. Slots follow the wall clock so that processes agree on them. A slot is aggregated one
 * interval after its end, when all processes have published. Sampling uses one thread; reads are
 * thread-safe.
 */
public final class Samples implements AutoCloseable {

  public static final Duration INTERVAL = Duration.ofSeconds(2);

  /** How long samples are kept. */
  public static final Duration KEPT = Duration.ofMinutes(15);

  private static final Logger LOG = LoggerFactory.getLogger(Samples.class);
  private static final int MAX_SAMPLES = (int) KEPT.dividedBy(INTERVAL);

  private final BackgroundJob job = new BackgroundJob("samples");
  private final ProcessSample.Identity identity;
  private final Supplier<List<String>> failing;
  private final Supplier<Upkeep> upkeep;
  private final Metrics metrics;
  private final SampleBoard board;
  private final InstantSource clock;
  private final Deque<SystemSample> kept = new ArrayDeque<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("samples").daemon().factory());
  private Reading previous = Reading.NONE;
  private volatile List<ProcessSample> processes = List.of();

  /**
   * @param failing supplies the names of the currently failing readiness checks
   * @param upkeep called every two seconds; must not block
   */
  public Samples(
      ProcessSample.Identity identity,
      Supplier<List<String>> failing,
      Supplier<Upkeep> upkeep,
      Metrics metrics,
      SampleBoard board,
      InstantSource clock) {
    this.identity = identity;
    this.failing = failing;
    this.upkeep = upkeep;
    this.metrics = metrics;
    this.board = board;
    this.clock = clock;
  }

  public void start() {
    long interval = INTERVAL.toMillis();
    long first = interval - clock.millis() % interval;
    timer.scheduleAtFixedRate(this::runOnce, first, interval, TimeUnit.MILLISECONDS);
  }

  /** Returns the newest sample of each process. */
  public List<ProcessSample> processes() {
    return processes;
  }

  /** Returns the samples after the given time, oldest first. */
  public List<SystemSample> after(Instant time) {
    synchronized (kept) {
      return kept.stream().filter(sample -> sample.slot().isAfter(time)).toList();
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  /** Aggregates the previous slot and posts the sample for the current one. */
  void runOnce() {
    try {
      Instant slot = slot(clock.instant().plusMillis(INTERVAL.toMillis() / 4));
      board
          .all()
          .whenComplete(
              (all, failure) -> {
                if (failure == null) {
                  add(slot.minus(INTERVAL), all);
                }
                post(slot);
              });
    } catch (RuntimeException | Error e) {
      job.failed(e);
    }
  }

  private void add(Instant slot, List<ProcessSample> all) {
    processes = all;
    synchronized (kept) {
      kept.addLast(SystemSample.of(slot, all));
      while (kept.size() > MAX_SAMPLES) {
        kept.removeFirst();
      }
    }
  }

  private synchronized void post(Instant slot) {
    Reading total = metrics.read();
    ProcessSample sample =
        new ProcessSample(
            identity,
            slot,
            clock.instant(),
            condition(),
            metrics.levels(),
            total.since(previous),
            upkeep.get());
    previous = total;
    board
        .post(sample)
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("a sample could not be posted");
              return null;
            });
  }

  private ProcessSample.Condition condition() {
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    double cpu =
        ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.OperatingSystemMXBean system
            ? Math.max(0, system.getProcessCpuLoad())
            : 0;
    return new ProcessSample.Condition(failing.get(), cpu, heap.getUsed(), heap.getMax());
  }

  private static Instant slot(Instant time) {
    long interval = INTERVAL.toMillis();
    return Instant.ofEpochMilli(time.toEpochMilli() / interval * interval);
  }
}
