package io.kodama.platform.operations;

import com.sun.management.OperatingSystemMXBean;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.MetricsSnapshot;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples this process every two seconds. An API server also keeps the aggregate of all processes
 * for the last 15 minutes. Slots follow the wall clock so that processes agree on them. A slot is
 * aggregated one interval after its end, when all processes have published. Sampling uses one
 * thread; reads are thread-safe.
 */
public final class SystemSampler {

  public static final Duration INTERVAL = Duration.ofSeconds(2);

  /** How long samples are kept. */
  public static final Duration RETENTION = Duration.ofMinutes(15);

  private static final Logger LOG = LoggerFactory.getLogger(SystemSampler.class);
  private static final int MAX_SAMPLES = (int) RETENTION.dividedBy(INTERVAL);

  private static final Job JOB =
      Job.of("process-sampling", INTERVAL, Job.Option.DELAYED, Job.Option.ALIGNED)
          .formerly("samples");

  /** A sample replaces the previous one, which the API servers read at the start of the slot. */
  private static final Executor AFTER_AGGREGATION =
      CompletableFuture.delayedExecutor(INTERVAL.toMillis() / 4, TimeUnit.MILLISECONDS);

  private final ProcessSample.Identity identity;
  private final Supplier<List<String>> failing;
  private final Supplier<MaintenanceStatus> maintenanceStatus;
  private final Metrics metrics;
  private final ProcessSampleRegistry registry;
  private final InstantSource clock;
  private final Deque<SystemSample> history = new ArrayDeque<>();
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final int processors = system.getAvailableProcessors();
  private long previousNanos = System.nanoTime();
  private long previousCpuNanos = system.getProcessCpuTime();
  private MetricsSnapshot previous = MetricsSnapshot.NONE;
  private volatile List<ProcessSample> processes = List.of();

  /**
   * @param failing supplies the names of the currently failing readiness checks
   * @param maintenanceStatus called every two seconds; must not block
   */
  public SystemSampler(
      ProcessSample.Identity identity,
      Supplier<List<String>> failing,
      Supplier<MaintenanceStatus> maintenanceStatus,
      Metrics metrics,
      ProcessSampleRegistry registry,
      InstantSource clock) {
    this.identity = identity;
    this.failing = failing;
    this.maintenanceStatus = maintenanceStatus;
    this.metrics = metrics;
    this.registry = registry;
    this.clock = clock;
  }

  public void start(JobRunner jobs) {
    jobs.schedule(JOB, this::runOnce);
  }

  /** Returns the newest sample of each process. Empty unless this is an API server. */
  public List<ProcessSample> processes() {
    return processes;
  }

  /** Returns the samples after the given time, oldest first. */
  public List<SystemSample> after(Instant time) {
    synchronized (history) {
      return history.stream().filter(sample -> sample.slot().isAfter(time)).toList();
    }
  }

  /** Aggregates the previous slot and posts the sample for the current one. */
  void runOnce() {
    Instant slot = slot(clock.instant().plusMillis(INTERVAL.toMillis() / 4));
    if (!identity.roles().contains("api")) {
      // Reading every sample in every process would have a quadratic cost.
      AFTER_AGGREGATION.execute(() -> publish(slot));
      return;
    }
    registry
        .list()
        .whenComplete(
            (all, failure) -> {
              if (failure == null) {
                add(slot.minus(INTERVAL), all);
              }
              publish(slot);
            });
  }

  private void add(Instant slot, List<ProcessSample> all) {
    processes = all;
    synchronized (history) {
      history.addLast(SystemSample.of(slot, all));
      while (history.size() > MAX_SAMPLES) {
        history.removeFirst();
      }
    }
  }

  private synchronized void publish(Instant slot) {
    MetricsSnapshot total = metrics.snapshot();
    ProcessSample sample =
        new ProcessSample(
            identity,
            slot,
            clock.instant(),
            condition(),
            metrics.gaugeSnapshot(),
            total.since(previous),
            maintenanceStatus.get());
    previous = total;
    registry
        .publish(sample)
        .exceptionally(
            failure -> {
              LOG.atDebug().setCause(failure).log("Failed to publish a process sample");
              return null;
            });
  }

  /** Computes the CPU load itself, because the JVM's figure reads several cgroup files. */
  private ProcessSample.Condition condition() {
    Runtime jvm = Runtime.getRuntime();
    long nanos = System.nanoTime();
    long cpuNanos = system.getProcessCpuTime();
    double cpu =
        (double) (cpuNanos - previousCpuNanos) / Math.max(1, nanos - previousNanos) / processors;
    previousNanos = nanos;
    previousCpuNanos = cpuNanos;
    return new ProcessSample.Condition(
        failing.get(),
        Math.clamp(cpu, 0, 1),
        jvm.totalMemory() - jvm.freeMemory(),
        jvm.maxMemory());
  }

  private static Instant slot(Instant time) {
    long interval = INTERVAL.toMillis();
    return Instant.ofEpochMilli(time.toEpochMilli() / interval * interval);
  }
}
