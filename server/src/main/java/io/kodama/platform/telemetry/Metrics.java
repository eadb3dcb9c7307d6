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
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Defines and records all server metrics. Thread-safe; each call costs tens of nanoseconds and
 * never blocks. Names are Prometheus names without the suffix that the format adds. Tags come only
 * from enums and job names. Durations that span nodes use their wall clocks.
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

  /** The outcome of a query to a database standby. */
  public enum StandbyOutcome {
    ANSWERED,
    /** The standby was behind the caller's known position, so the primary served the query. */
    BEHIND,
    /** The standby was unavailable, so the primary served the query. */
    AWAY
  }

  /** The outcome of a call to the blob store. */
  public enum BlobStoreOutcome {
    ANSWERED,
    /** The call timed out or was rejected. */
    AWAY,
    /** The call was not made because too many were already waiting. */
    BUSY
  }

  /** The type of a call to the external message store. */
  public enum RemoteOperation {
    WRITE,
    READ,
    /** A duplicate check. */
    FIND,
    /** A call of any type that failed. */
    IN_VAIN
  }

  /** The stage that a push notification has reached. */
  public enum PushStage {
    /** A user is to be notified. */
    DECIDED,
    QUEUED,
    /** A request to the push service is being made. Counted for each attempt. */
    SENT,
    ACCEPTED,
    /** The message was read, shown or muted before the notification was sent. */
    DROPPED,
    /** The push service failed temporarily. */
    POSTPONED,
    /** The push service rejected it permanently. */
    REFUSED,
    /** The device is no longer registered. */
    GONE,
    /** A server setting does not match the push service or the device. The log has the details. */
    MISCONFIGURED
  }

  /** The outcome of sending an email. */
  public enum EmailOutcome {
    SENT,
    /** The mail server failed temporarily. */
    POSTPONED,
    /** The email is undeliverable. */
    REFUSED
  }

  private static final String CONNECTIONS = "kodama.gateway.connections";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics gc = new JvmGcMetrics();
  private final Counter accepted =
      counter("kodama.messages.accepted", "Drafts made durable in the ingest log");
  private final Counter stored = counter("kodama.messages.stored", "Messages committed");
  private final Counter duplicate =
      counter("kodama.messages.duplicate", "Drafts that were messages already");
  private final Counter eventsDelivered =
      counter("kodama.events.delivered", "Live events written to those who watch");
  private final Counter delivered =
      counter("kodama.messages.delivered", "Messages written to recipients' outboxes");
  private final Counter parked =
      counter(
          "kodama.messages.parked",
          "Drafts parked in the dead-letter queue, and frames that nobody can read");
  private final Map<RejectionReason, Counter> rejected = new EnumMap<>(RejectionReason.class);
  private final Map<ReconciliationReason, Counter> reconciled =
      new EnumMap<>(ReconciliationReason.class);
  private final Map<StandbyOutcome, Counter> standbyReads = new EnumMap<>(StandbyOutcome.class);
  private final Map<BlobStoreOutcome, Counter> blobStoreCalls =
      new EnumMap<>(BlobStoreOutcome.class);
  private final Map<EmailOutcome, Counter> emails = new EnumMap<>(EmailOutcome.class);
  private final Counter slowCloses =
      counter(
          "kodama.gateway.slow.closes", "Connections closed because their client read too slowly");
  private final Timer ingestToAck =
      timer("kodama.ingest.to.ack", "From taking a draft to its receipt");
  private final Timer ackToCommit =
      timer("kodama.ack.to.commit", "From taking a draft to its commit");
  private final Timer commitToDelivery =
      timer("kodama.commit.to.delivery", "From commit to the recipients' outboxes");
  private final Timer messageToPush =
      timer("kodama.message.to.push", "From taking a message to asking a push service");
  private final Timer commit = timer("kodama.worker.commit", "One batch's transaction");
  private final Timer historyPage =
      timer("kodama.history.page", "Finding a page of a room's messages");
  private final DistributionSummary batch =
      sizeSummary("kodama.worker.batch.drafts", "Drafts in one transaction");
  private final DistributionSummary frame =
      sizeSummary("kodama.ingest.frame.drafts", "Drafts in one ingest frame");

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
    for (RejectionReason reason : RejectionReason.values()) {
      rejected.put(
          reason,
          taggedCounter(
              "kodama.messages.refused", "Frames and requests refused", "reason", reason));
    }
    for (ReconciliationReason reason : ReconciliationReason.values()) {
      reconciled.put(
          reason,
          taggedCounter(
              "kodama.gateway.reconciliations", "Comparisons with the store", "reason", reason));
    }
    for (EmailOutcome outcome : EmailOutcome.values()) {
      emails.put(outcome, taggedCounter("kodama.mail.letters", "E-mails", "outcome", outcome));
    }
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

  public void recordAccepted(Duration ingestToAckTime) {
    accepted.increment();
    ingestToAck.record(ingestToAckTime);
  }

  public void recordEmail(EmailOutcome outcome) {
    Objects.requireNonNull(emails.get(outcome)).increment();
  }

  public void recordRejected(RejectionReason reason) {
    Objects.requireNonNull(rejected.get(reason)).increment();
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

  public void recordReconciliation(ReconciliationReason reason) {
    Objects.requireNonNull(reconciled.get(reason)).increment();
  }

  /** Counts a query to a database standby. */
  public void recordCall(StandbyOutcome outcome) {
    Objects.requireNonNull(standbyReads.get(outcome)).increment();
  }

  /**
   * Counts a call to the blob store. Does nothing before {@link #registerBlobStore} has been
   * called.
   */
  public void recordCall(BlobStoreOutcome outcome) {
    Counter counter = blobStoreCalls.get(outcome);
    if (counter != null) {
      counter.increment();
    }
  }

  /** Records a call to the external message store, including its retries. */
  public void recordCall(RemoteOperation operation, Duration time) {
    Timer.builder("kodama.remote.store")
        .description("Questions to the remote store")
        .tags(Tags.of("question", tagValue(operation)))
        .register(registry)
        .record(time);
  }

  /** Registers the counters for blob store calls. */
  public void registerBlobStore() {
    for (BlobStoreOutcome outcome : BlobStoreOutcome.values()) {
      blobStoreCalls.put(
          outcome,
          taggedCounter(
              "kodama.files.calls", "Questions to the store of files", "outcome", outcome));
    }
  }

  /** Registers the standby's read counters and its replication lag as seen by this process. */
  public <T> void registerStandbyLag(T source, ToDoubleFunction<T> seconds) {
    for (StandbyOutcome outcome : StandbyOutcome.values()) {
      standbyReads.put(
          outcome,
          taggedCounter(
              "kodama.standby.reads",
              "Questions to a standby; those that were not answered went to the primary",
              "outcome",
              outcome));
    }
    gauge("kodama.standby.lag.seconds", "How far a standby is behind", source, seconds);
  }

  /** Counts a notification that reached a stage, by the kind of push service. */
  public void recordPush(PushStage stage, Enum<?> kind) {
    recordPush(stage, kind, 1);
  }

  public void recordPush(PushStage stage, Enum<?> kind, int notifications) {
    Counter.builder("kodama.push.notifications")
        .description("Notifications by how far they got")
        .tags(Tags.of("hop", tagValue(stage), "kind", tagValue(kind)))
        .register(registry)
        .increment(notifications);
  }

  /** Records the time from a notification's oldest message to the first attempt to send it. */
  public void recordMessageToPush(Duration time) {
    messageToPush.record(nonNegative(time));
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
    gauge("kodama.ingest.window.drafts", "Drafts waiting for their receipt", source, depth);
    gauge(
        "kodama.ingest.window.age.seconds",
        "Age of the oldest draft waiting for its receipt",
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
        "Drafts taken from the log or waiting in it, not stored yet",
        source,
        depth);
    gauge(
        "kodama.ingest.queue.age.seconds",
        "Age of the oldest draft not stored yet",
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
        "Frames waiting in the broker, given to no worker yet (of the whole log)",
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
        .description("Connections that clients have opened")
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
    gauge("kodama.worker.partitions", "Partitions this worker has a reader for", source, owned);
  }

  /**
   * Registers a consumer's lag: the unprocessed messages and changes in all of its rooms. Every
   * process reports the same value.
   */
  public <T> void registerConsumerLag(Enum<?> purpose, T source, ToDoubleFunction<T> lag) {
    Gauge.builder("kodama.follower.behind", source, lag)
        .description("Messages and changes that a follower of the store has not dealt with yet")
        .tags(Tags.of("follower", tagValue(purpose)))
        .strongReference(true)
        .register(registry);
  }

  /** Registers the message count and disk size of this process's search index. */
  public <T> void registerSearchIndex(
      T source, ToDoubleFunction<T> messages, ToDoubleFunction<T> bytes) {
    gauge("kodama.search.messages", "Messages in the search index", source, messages);
    gauge("kodama.search.bytes", "Size of the search index on the disk", source, bytes);
  }

  /** Registers how long the most overdue message has been expired, or 0 if none is overdue. */
  public <T> void registerRetentionLag(T source, ToDoubleFunction<T> seconds) {
    gauge(
        "kodama.retention.behind.seconds",
        "How long ago the oldest expired message should have been deleted",
        source,
        seconds);
  }

  /** Registers the free and total space of this process's data disk. */
  public <T> void registerDisk(
      T source, ToDoubleFunction<T> freeBytes, ToDoubleFunction<T> totalBytes) {
    gauge("kodama.disk.free.bytes", "Free on the disk of the data folder", source, freeBytes);
    gauge("kodama.disk.total.bytes", "Size of the disk of the data folder", source, totalBytes);
  }

  /**
   * Registers the server-wide file count, their total size and the storage quota, which is 0 for
   * unlimited.
   */
  public <T> void registerFileStorage(
      T source,
      ToDoubleFunction<T> number,
      ToDoubleFunction<T> bytes,
      ToDoubleFunction<T> quotaBytes) {
    gauge("kodama.files.stored", "Files that are kept, of the whole server", source, number);
    gauge("kodama.files.stored.bytes", "Their size, without smaller pictures", source, bytes);
    gauge(
        "kodama.files.quota.bytes",
        "How large they may be together; 0: as large as they like",
        source,
        quotaBytes);
  }

  /**
   * Registers the time of the newest backup in seconds since the epoch, or NaN if there is none.
   */
  public <T> void registerBackupTime(T source, ToDoubleFunction<T> createdAt) {
    gauge("kodama.backup.timestamp.seconds", "When the newest backup was made", source, createdAt);
  }

  /** Registers the expiry time of the TLS certificate in seconds since the epoch. */
  public <T> void registerCertificateExpiry(T source, ToDoubleFunction<T> expiresAt) {
    gauge(
        "kodama.certificate.end.timestamp.seconds",
        "Last moment of the port's own certificate",
        source,
        expiresAt);
  }

  /** Returns all counters and histograms since this process started. */
  public MetricsSnapshot snapshot() {
    Map<String, Long> reasons = new TreeMap<>();
    rejected.forEach(
        (reason, counter) -> {
          if (counter.count() > 0) {
            reasons.put(MetricsSnapshot.reasonTag(reason), (long) counter.count());
          }
        });
    return new MetricsSnapshot(
        (long) accepted.count(),
        (long) stored.count(),
        (long) duplicate.count(),
        (long) delivered.count(),
        (long) parked.count(),
        (long) slowCloses.count(),
        (long) reconciled.values().stream().mapToDouble(Counter::count).sum(),
        reasons,
        toBatchStats(batch),
        toBatchStats(frame),
        toHistogram(ingestToAck),
        toHistogram(ackToCommit),
        toHistogram(commitToDelivery),
        toHistogram(commit));
  }

  /** Returns the current value of a gauge, or 0 if this process has no such gauge. */
  private double gauge(String name) {
    Gauge gauge = registry.find(name).gauge();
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

  /** Converts the registry's cumulative buckets to non-cumulative ones. */
  private static LatencyHistogram toHistogram(Timer timer) {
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

  private Counter taggedCounter(String name, String description, String tag, Enum<?> value) {
    return Counter.builder(name)
        .description(description)
        .tags(Tags.of(tag, tagValue(value)))
        .register(registry);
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
    Gauge.builder(name, source, value)
        .description(description)
        .strongReference(true)
        .register(registry);
  }
}
