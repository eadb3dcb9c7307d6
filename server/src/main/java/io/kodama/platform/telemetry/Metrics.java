package io.kodama.platform.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/**
 * The metrics registry and the meters of the message path. Other packages declare their own {@link
 * Meter}s. Thread-safe; each call costs tens of nanoseconds and never blocks. Names are Prometheus
 * names without the suffix that the format adds. Tags come only from enums and job names. Durations
 * that span nodes use their wall clocks.
 */
public final class Metrics implements AutoCloseable {

  /** The reason why a client's frame or request was rejected. */
  public enum RejectionReason {
    BAD_REQUEST,
    NOT_MEMBER,
    TOO_LARGE,
    RATE_LIMITED,
    BUSY,
    INTERNAL
  }

  /** The reason why a gateway reconciled its rooms with the store. */
  public enum ReconciliationReason {
    /** A delivery hint skipped a {@code seq}. */
    GAP,
    /** The delivery bus reported that hints may have been lost. */
    POSSIBLE_LOSS
  }

  private static final String CONNECTIONS = "kodama.gateway.connections";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics gc = new JvmGcMetrics();
  private final Counter accepted =
      counter(
          "kodama.messages.accepted", "Messages accepted and durably written to the ingest log");
  private final Counter stored =
      counter("kodama.messages.stored", "Messages committed to the database");
  private final Counter duplicate =
      counter(
          "kodama.messages.duplicate",
          "Duplicate messages dropped because they were already stored");
  private final Counter eventsDelivered =
      counter("kodama.events.delivered", "Live events written to watching connections");
  private final Counter delivered =
      counter(
          "kodama.messages.delivered",
          "Messages written to the write queues of recipients' connections");
  private final Counter parked =
      counter(
          "kodama.messages.parked",
          "Rejected messages and unreadable frames moved to the dead-letter queue");
  private final Map<Enum<?>, Counter> countersByLabel = new ConcurrentHashMap<>();
  private final Counter slowCloses =
      counter(
          "kodama.gateway.slow.closes", "Connections closed because their client read too slowly");
  private final Counter rebalanceRequests =
      counter(
          "kodama.gateway.rebalance.requests",
          "Clients asked to reconnect because another gateway has fewer connections");
  private final Timer ingestToAck =
      timer(
          "kodama.ingest.to.ack",
          "Time from receiving a message to its confirmation by the ingest log");
  private final Timer ackToCommit =
      timer("kodama.ack.to.commit", "Time from accepting a message to its database commit");
  private final Timer commitToDelivery =
      timer(
          "kodama.commit.to.delivery",
          "Time from the commit of a message to its arrival in recipients' write queues");
  private final Timer commit =
      timer(
          "kodama.worker.commit", "Duration of the transaction that stores one batch of messages");
  private final Timer historyPage =
      timer("kodama.history.page", "Time to read one page of a room's message history");
  private final DistributionSummary batch =
      sizeSummary("kodama.worker.batch.drafts", "Messages stored per transaction");
  private final DistributionSummary frame =
      sizeSummary("kodama.ingest.frame.drafts", "Messages per ingest frame");

  private final Map<String, Gauge> gaugesByName = new ConcurrentHashMap<>();
  private final Map<Timer, LatencyHistogram> histograms = new ConcurrentHashMap<>();
  private final MessageTracer traces;

  /** Creates metrics with tracing disabled. */
  public Metrics() {
    this(MessageTracer.disabled());
  }

  /**
   * Creates metrics with tracing.
   *
   * @param traces closed together with this object
   */
  public Metrics(MessageTracer traces) {
    this.traces = traces;
    register(
        new Meter.Counters(
            "kodama.messages.refused",
            "Frames and requests rejected, by reason",
            "reason",
            RejectionReason.class));
    register(
        new Meter.Counters(
            "kodama.gateway.reconciliations",
            "Reconciliations of a gateway's rooms with the database, by reason",
            "reason",
            ReconciliationReason.class));
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    gc.bindTo(registry);
  }

  /**
   * Returns the tracer. It follows individual messages across processes, while the metrics count
   * all messages.
   */
  public MessageTracer traces() {
    return traces;
  }

  /** Registers a gauge, whose value is read on the thread that serves a scrape. */
  public void register(Meter.Gauge gauge, DoubleSupplier value) {
    gauge(gauge.name(), gauge.description(), value, DoubleSupplier::getAsDouble);
  }

  /** Registers the gauge for one label value. */
  public void register(Meter.Gauges gauges, String labelValue, DoubleSupplier value) {
    Gauge.builder(gauges.name(), value::getAsDouble)
        .description(gauges.description())
        .tag(gauges.label(), labelValue)
        .register(registry);
  }

  /** Registers a counter for each constant of the enum. */
  public void register(Meter.Counters counters) {
    for (Enum<?> value : counters.values().getEnumConstants()) {
      countersByLabel.put(
          value,
          Counter.builder(counters.name())
              .description(counters.description())
              .tag(counters.label(), tagValue(value))
              .register(registry));
    }
  }

  /** Registers a histogram and returns the action that records a duration in it. */
  public Consumer<Duration> register(Meter.Histogram histogram) {
    Timer timer = timer(histogram.name(), histogram.description());
    return time -> timer.record(nonNegative(time));
  }

  /** Increments the counter of a label. Does nothing unless its enum has been registered. */
  public void increment(Enum<?> label) {
    Counter counter = countersByLabel.get(label);
    if (counter != null) {
      counter.increment();
    }
  }

  /** Increments a counter that appears with its first use. */
  public void increment(String name, String description, Map<String, Enum<?>> labels, int amount) {
    Counter.Builder counter = Counter.builder(name).description(description);
    labels.forEach((label, value) -> counter.tag(label, tagValue(value)));
    counter.register(registry).increment(amount);
  }

  /** Records a duration in a timer that appears with its first use. */
  public void record(Meter.Timers timers, Enum<?> label, Duration time) {
    Timer.builder(timers.name())
        .description(timers.description())
        .tag(timers.label(), tagValue(label))
        .register(registry)
        .record(time);
  }

  public void recordAccepted(Duration ingestToAckTime) {
    accepted.increment();
    ingestToAck.record(ingestToAckTime);
  }

  public void recordRejected(RejectionReason reason) {
    increment(reason);
  }

  /** Records a committed batch. */
  public void recordCommit(
      int drafts, int storedMessages, int duplicates, Duration transactionTime) {
    batch.record(drafts);
    stored.increment(storedMessages);
    duplicate.increment(duplicates);
    commit.record(transactionTime);
  }

  /** Records a message's time from acceptance to commit. */
  public void recordAckToCommit(Duration time) {
    ackToCommit.record(nonNegative(time));
  }

  /**
   * Registers the failure counter of a background job and returns the action that increments it.
   * The label is not called {@code job}, because Prometheus uses that label for the scrape target.
   */
  public Runnable registerJobFailures(String job) {
    Counter failures =
        Counter.builder("kodama.job.failures")
            .description("Failures of background jobs")
            .tag("job_name", job)
            .register(registry);
    return failures::increment;
  }

  public void recordParked() {
    parked.increment();
  }

  /** Records a frame that was appended to the ingest log. */
  public void recordIngestFrame(int drafts) {
    frame.record(drafts);
  }

  /** Counts delivered live events, once for each receiving connection. */
  public void recordEventsDelivered(long copies) {
    eventsDelivered.increment((double) copies);
  }

  /** Counts messages added to outboxes, once for each receiving connection. */
  public void recordDelivered(long copies) {
    delivered.increment((double) copies);
  }

  public void recordCommitToDelivery(Duration time) {
    commitToDelivery.record(nonNegative(time));
  }

  public void recordSlowClose() {
    slowCloses.increment();
  }

  public void recordRebalanceRequests(int count) {
    rebalanceRequests.increment(count);
  }

  public void recordReconciliation(ReconciliationReason reason) {
    increment(reason);
  }

  /**
   * Records the time to load a history page, from the membership check until the messages are read.
   */
  public void recordHistoryPage(Duration time) {
    historyPage.record(time);
  }

  /**
   * Registers the number of drafts waiting for their receipt in this process, and the age of the
   * oldest in seconds.
   */
  public <T> void registerIngestWindow(
      T source, ToDoubleFunction<T> depth, ToDoubleFunction<T> ageSeconds) {
    gauge(
        "kodama.ingest.window.drafts",
        "Messages waiting for confirmation by the ingest log",
        source,
        depth);
    gauge(
        "kodama.ingest.window.age.seconds",
        "Age of the oldest message waiting for confirmation by the ingest log, in seconds",
        source,
        ageSeconds);
  }

  /**
   * Registers the number of drafts waiting to be stored, as seen by this process, and the age of
   * the oldest in seconds.
   */
  public <T> void registerIngestQueue(
      T source, ToDoubleFunction<T> depth, ToDoubleFunction<T> ageSeconds) {
    gauge(
        "kodama.ingest.queue.drafts",
        "Accepted messages that are queued or being processed and not yet stored",
        source,
        depth);
    gauge(
        "kodama.ingest.queue.age.seconds",
        "Age of the oldest accepted message that is not yet stored, in seconds",
        source,
        ageSeconds);
  }

  /**
   * Registers the number of frames in the broker that no worker has received yet. A frame holds one
   * to a few hundred drafts. The value covers the whole log in every process that reports it and is
   * refreshed every few seconds. It is NaN while the broker is unreachable.
   */
  public <T> void registerIngestFrames(T source, ToDoubleFunction<T> waiting) {
    gauge(
        "kodama.ingest.queue.frames",
        "Frames in RabbitMQ that are not yet delivered to a worker, across all partitions",
        source,
        waiting);
  }

  /**
   * Registers the open connections, the total connections opened, the bytes in their outboxes, and
   * the rooms with a local connection.
   */
  public <T> void registerConnections(
      T source,
      ToDoubleFunction<T> open,
      ToDoubleFunction<T> opened,
      ToDoubleFunction<T> outboxBytes,
      ToDoubleFunction<T> rooms) {
    gauge(CONNECTIONS, "Open authenticated connections", source, open);
    FunctionCounter.builder("kodama.gateway.opened", source, opened)
        .description("Connections opened by clients")
        .register(registry);
    gauge(
        "kodama.gateway.outbox.bytes",
        "Bytes waiting to be written to clients",
        source,
        outboxBytes);
    gauge("kodama.gateway.rooms", "Rooms with a connection on this gateway", source, rooms);
  }

  /** Registers the number of partitions that this worker currently reads. */
  public <T> void registerPartitions(T source, ToDoubleFunction<T> owned) {
    gauge("kodama.worker.partitions", "Partitions that this worker is consuming", source, owned);
  }

  /**
   * Registers a consumer's lag: the unprocessed messages and changes in all of its rooms. Every
   * process reports the same value.
   */
  public <T> void registerConsumerLag(Enum<?> purpose, T source, ToDoubleFunction<T> lag) {
    Gauge.builder("kodama.follower.behind", source, lag)
        .description(
            "Consumer lag: stored messages and changes that a background consumer has not processed"
                + " yet")
        .tags(Tags.of("follower", tagValue(purpose)))
        .strongReference(true)
        .register(registry);
  }

  /** Returns all counters and histograms since this process started. */
  public MetricsSnapshot snapshot() {
    Map<String, Long> reasons = new TreeMap<>();
    for (RejectionReason reason : RejectionReason.values()) {
      if (count(reason) > 0) {
        reasons.put(MetricsSnapshot.reasonTag(reason), count(reason));
      }
    }
    return new MetricsSnapshot(
        (long) accepted.count(),
        (long) stored.count(),
        (long) duplicate.count(),
        (long) delivered.count(),
        (long) parked.count(),
        (long) slowCloses.count(),
        Arrays.stream(ReconciliationReason.values()).mapToLong(this::count).sum(),
        reasons,
        toBatchStats(batch),
        toBatchStats(frame),
        toHistogram(ingestToAck),
        toHistogram(ackToCommit),
        toHistogram(commitToDelivery),
        toHistogram(commit));
  }

  private long count(Enum<?> label) {
    return (long) Objects.requireNonNull(countersByLabel.get(label)).count();
  }

  /** Returns the current value of a gauge, or 0 if this process has no such gauge. */
  private double gauge(String name) {
    Gauge gauge = gaugesByName.get(name);
    double value = gauge == null ? 0 : gauge.value();
    return Double.isNaN(value) ? 0 : value;
  }

  /** Returns the current gauge values of this process. */
  public GaugeSnapshot gaugeSnapshot() {
    return new GaugeSnapshot(
        (long) gauge(CONNECTIONS),
        (long) gauge("kodama.gateway.rooms"),
        (long) gauge("kodama.gateway.outbox.bytes"),
        (int) gauge("kodama.worker.partitions"),
        (long) gauge("kodama.ingest.window.drafts"),
        (long) gauge("kodama.ingest.queue.drafts"),
        (long) (1000 * gauge("kodama.ingest.queue.age.seconds")));
  }

  private static MetricsSnapshot.BatchStats toBatchStats(DistributionSummary summary) {
    return new MetricsSnapshot.BatchStats(summary.count(), (long) summary.totalAmount());
  }

  /** Reuses the last result while nothing is recorded, which keeps an idle server cheap. */
  private LatencyHistogram toHistogram(Timer timer) {
    return histograms.compute(
        timer,
        (_, last) -> last != null && last.count() == timer.count() ? last : readBuckets(timer));
  }

  /** Converts the registry's cumulative buckets to non-cumulative ones. */
  private static LatencyHistogram readBuckets(Timer timer) {
    NavigableMap<Long, Long> buckets = new TreeMap<>();
    long below = 0;
    for (CountAtBucket bucket : timer.takeSnapshot().histogramCounts()) {
      long upTo = (long) bucket.count();
      if (upTo > below && !Double.isInfinite(bucket.bucket())) {
        buckets.put((long) bucket.bucket(), upTo - below);
        below = upTo;
      }
    }
    return new LatencyHistogram(buckets);
  }

  /** Returns all metrics in the Prometheus text format, version 0.0.4. */
  public String scrape() {
    return registry.scrape();
  }

  @Override
  public void close() {
    traces.close();
    gc.close();
    registry.close();
  }

  private static Duration nonNegative(Duration time) {
    return time.isNegative() ? Duration.ZERO : time;
  }

  private Counter counter(String name, String description) {
    return Counter.builder(name).description(description).register(registry);
  }

  private static String tagValue(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private Timer timer(String name, String description) {
    return Timer.builder(name)
        .description(description)
        .publishPercentileHistogram()
        .minimumExpectedValue(Duration.ofNanos(100_000))
        .maximumExpectedValue(Duration.ofSeconds(30))
        .register(registry);
  }

  private DistributionSummary sizeSummary(String name, String description) {
    return DistributionSummary.builder(name)
        .description(description)
        .serviceLevelObjectives(1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000)
        .register(registry);
  }

  private <T> void gauge(String name, String description, T source, ToDoubleFunction<T> value) {
    gaugesByName.put(
        name,
        Gauge.builder(name, source, value)
            .description(description)
            .strongReference(true)
            .register(registry));
  }
}
