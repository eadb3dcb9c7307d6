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
 * Everything the server measures, by name. Thread-safe; each call costs tens of nanoseconds and
 * never blocks. Names are Prometheus names without the suffix that the format adds; tags come from
 * enums and job names only. Durations between nodes are by their wall clocks.
 */
public final class Metrics implements AutoCloseable {

  /** Why something sent by a client was refused. */
  public enum RefusedFor {
    BAD_REQUEST,
    NOT_MEMBER,
    TOO_LARGE,
    RATE_LIMITED,
    BUSY,
    INTERNAL
  }

  /** Why a gateway compared its rooms with the store. */
  public enum ReconciledFor {
    /** A hint jumped over a {@code seq}. */
    GAP,
    /** The delivery bus said that hints may have been lost. */
    POSSIBLE_LOSS
  }

  /** What became of a question to a standby of the database. */
  public enum AskedStandby {
    ANSWERED,
    /** It had less than the caller knew of; the primary answered. */
    BEHIND,
    /** It could not be asked; the primary answered. */
    AWAY
  }

  /** What became of a question to the store that files lie in. */
  public enum AskedFiles {
    ANSWERED,
    /** It did not answer in time, or refused. */
    AWAY,
    /** So many waited for it that it was not asked. */
    BUSY
  }

  /** What the remote store was asked. */
  public enum AskedRemote {
    WRITE,
    READ,
    /** Whether a message is there already. */
    FIND,
    /** Anything, and it did not answer. */
    IN_VAIN
  }

  /** How far a notification got. */
  public enum PushHop {
    /** Somebody is to be told. */
    DECIDED,
    QUEUED,
    /** Its service is being asked; counted again for each attempt. */
    SENT,
    ACCEPTED,
    /** Read, shown or muted before it was sent. */
    DROPPED,
    /** The service did not take it now. */
    POSTPONED,
    /** The service never will. */
    REFUSED,
    /** The device is not there any more. */
    GONE,
    /** A setting of ours does not fit the service or the device; the log says which. */
    MISCONFIGURED
  }

  /** What became of an e-mail. */
  public enum Mailed {
    SENT,
    /** The mail server did not take it now. */
    POSTPONED,
    /** It cannot be delivered. */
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
  private final Map<RefusedFor, Counter> refused = new EnumMap<>(RefusedFor.class);
  private final Map<ReconciledFor, Counter> reconciled = new EnumMap<>(ReconciledFor.class);
  private final Map<AskedStandby, Counter> askedStandby = new EnumMap<>(AskedStandby.class);
  private final Map<AskedFiles, Counter> askedFiles = new EnumMap<>(AskedFiles.class);
  private final Map<Mailed, Counter> mailed = new EnumMap<>(Mailed.class);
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
      sizes("kodama.worker.batch.drafts", "Drafts in one transaction");
  private final DistributionSummary frame =
      sizes("kodama.ingest.frame.drafts", "Drafts in one ingest frame");

  private final Traces traces;

  /** Of a process that follows no message. */
  public Metrics() {
    this(Traces.off());
  }

  /**
   * @param traces closed with this
   */
  public Metrics(Traces traces) {
    this.traces = traces;
    for (RefusedFor reason : RefusedFor.values()) {
      refused.put(
          reason,
          tagged("kodama.messages.refused", "Frames and requests refused", "reason", reason));
    }
    for (ReconciledFor reason : ReconciledFor.values()) {
      reconciled.put(
          reason,
          tagged("kodama.gateway.reconciliations", "Comparisons with the store", "reason", reason));
    }
    for (Mailed outcome : Mailed.values()) {
      mailed.put(outcome, tagged("kodama.mail.letters", "E-mails", "outcome", outcome));
    }
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    gc.bindTo(registry);
  }

  /** Follows single messages through the processes; what is counted here is all of them. */
  public Traces traces() {
    return traces;
  }

  public void accepted(Duration ingestToAckTime) {
    accepted.increment();
    ingestToAck.record(ingestToAckTime);
  }

  public void mailed(Mailed outcome) {
    Objects.requireNonNull(mailed.get(outcome)).increment();
  }

  public void refused(RefusedFor reason) {
    Objects.requireNonNull(refused.get(reason)).increment();
  }

  /** One committed batch. */
  public void committed(int drafts, int storedMessages, int duplicates, Duration transactionTime) {
    batch.record(drafts);
    stored.increment(storedMessages);
    duplicate.increment(duplicates);
    commit.record(transactionTime);
  }

  /** One message's way from acceptance to commit. */
  public void ackToCommit(Duration time) {
    ackToCommit.record(positive(time));
  }

  /**
   * Registers the failure counter of a background job and returns the action that increments it.
   * The label is not called {@code job}, because Prometheus uses that label for the scrape target.
   */
  public Runnable jobFailures(String job) {
    Counter failures =
        Counter.builder("kodama.job.failures")
            .description("Failures of background jobs")
            .tag("job_name", job)
            .register(registry);
    return failures::increment;
  }

  public void parked() {
    parked.increment();
  }

  /** One frame appended to the ingest log. */
  public void frame(int drafts) {
    frame.record(drafts);
  }

  /** Live events written, counted once for each connection that gets them. */
  public void eventsDelivered(long copies) {
    eventsDelivered.increment((double) copies);
  }

  /** Messages put into outboxes, counted once for each connection that gets them. */
  public void delivered(long copies) {
    delivered.increment((double) copies);
  }

  public void commitToDelivery(Duration time) {
    commitToDelivery.record(positive(time));
  }

  public void slowClose() {
    slowCloses.increment();
  }

  public void reconciled(ReconciledFor reason) {
    Objects.requireNonNull(reconciled.get(reason)).increment();
  }

  /** One question to a standby of the database. */
  public void asked(AskedStandby outcome) {
    Objects.requireNonNull(askedStandby.get(outcome)).increment();
  }

  /** One question to the store that files lie in; before {@link #fileStore} none is counted. */
  public void asked(AskedFiles outcome) {
    Counter counter = askedFiles.get(outcome);
    if (counter != null) {
      counter.increment();
    }
  }

  /** One question to the remote store, with what had to be asked again. */
  public void asked(AskedRemote question, Duration time) {
    Timer.builder("kodama.remote.store")
        .description("Questions to the remote store")
        .tags(Tags.of("question", word(question)))
        .register(registry)
        .record(time);
  }

  /** Counts questions to a store of files from now on. */
  public void fileStore() {
    for (AskedFiles outcome : AskedFiles.values()) {
      askedFiles.put(
          outcome,
          tagged("kodama.files.calls", "Questions to the store of files", "outcome", outcome));
    }
  }

  /** How long ago the database's primary was where its standby is, as this process sees it. */
  public <T> void standbyLag(T source, ToDoubleFunction<T> seconds) {
    for (AskedStandby outcome : AskedStandby.values()) {
      askedStandby.put(
          outcome,
          tagged(
              "kodama.standby.reads",
              "Questions to a standby; those that were not answered went to the primary",
              "outcome",
              outcome));
    }
    gauge("kodama.standby.lag.seconds", "How far a standby is behind", source, seconds);
  }

  /** One notification got so far, by the kind of its service. */
  public void push(PushHop hop, Enum<?> kind) {
    push(hop, kind, 1);
  }

  public void push(PushHop hop, Enum<?> kind, int notifications) {
    Counter.builder("kodama.push.notifications")
        .description("Notifications by how far they got")
        .tags(Tags.of("hop", word(hop), "kind", word(kind)))
        .register(registry)
        .increment(notifications);
  }

  /** From the oldest message that a notification tells of to the first attempt to send it. */
  public void messageToPush(Duration time) {
    messageToPush.record(positive(time));
  }

  /** From asking whether the reader is a member until the messages were there. */
  public void historyPage(Duration time) {
    historyPage.record(time);
  }

  /** Drafts that wait for their receipt in this process, and the age of the oldest in seconds. */
  public <T> void ingestWindow(
      T source, ToDoubleFunction<T> depth, ToDoubleFunction<T> ageSeconds) {
    gauge("kodama.ingest.window.drafts", "Drafts waiting for their receipt", source, depth);
    gauge(
        "kodama.ingest.window.age.seconds",
        "Age of the oldest draft waiting for its receipt",
        source,
        ageSeconds);
  }

  /**
   * Drafts that wait to be stored, as far as this process can see, and the age of the oldest in
   * seconds.
   */
  public <T> void ingestQueue(T source, ToDoubleFunction<T> depth, ToDoubleFunction<T> ageSeconds) {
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
   * Frames waiting in the broker that no worker was given yet, one to some hundred drafts each;
   * counted for the whole log, whichever process reports it, every few seconds. Not a number while
   * the broker cannot be asked.
   */
  public <T> void ingestFrames(T source, ToDoubleFunction<T> waiting) {
    gauge(
        "kodama.ingest.queue.frames",
        "Frames waiting in the broker, given to no worker yet (of the whole log)",
        source,
        waiting);
  }

  /**
   * Open connections, all that there have been, bytes waiting in their outboxes, and rooms that
   * have a connection here.
   */
  public <T> void connections(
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

  /** Partitions this worker reads at the moment. */
  public <T> void partitions(T source, ToDoubleFunction<T> owned) {
    gauge("kodama.worker.partitions", "Partitions this worker has a reader for", source, owned);
  }

  /**
   * Messages and changes of messages that whoever follows the store for this purpose has not dealt
   * with yet, in all rooms that concern it; the same in every process that reports it.
   */
  public <T> void follower(Enum<?> purpose, T source, ToDoubleFunction<T> left) {
    Gauge.builder("kodama.follower.behind", source, left)
        .description("Messages and changes that a follower of the store has not dealt with yet")
        .tags(Tags.of("follower", word(purpose)))
        .strongReference(true)
        .register(registry);
  }

  /** What this process's search index holds, and what that takes on the disk. */
  public <T> void searchIndex(T source, ToDoubleFunction<T> messages, ToDoubleFunction<T> bytes) {
    gauge("kodama.search.messages", "Messages in the search index", source, messages);
    gauge("kodama.search.bytes", "Size of the search index on the disk", source, bytes);
  }

  /** For how long the message that is overdue longest has outstayed its time; 0 when none has. */
  public <T> void retention(T source, ToDoubleFunction<T> seconds) {
    gauge(
        "kodama.retention.behind.seconds",
        "How long ago the oldest expired message should have been deleted",
        source,
        seconds);
  }

  /** The disk that this process keeps its data on. */
  public <T> void disk(T source, ToDoubleFunction<T> freeBytes, ToDoubleFunction<T> totalBytes) {
    gauge("kodama.disk.free.bytes", "Free on the disk of the data folder", source, freeBytes);
    gauge("kodama.disk.total.bytes", "Size of the disk of the data folder", source, totalBytes);
  }

  /** Files of the whole server, their bytes, and how many bytes they may have; 0: any number. */
  public <T> void files(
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

  /** When the newest backup was made, in seconds since 1970; NaN when there is none. */
  public <T> void backup(T source, ToDoubleFunction<T> madeAt) {
    gauge("kodama.backup.timestamp.seconds", "When the newest backup was made", source, madeAt);
  }

  /** The last moment of the port's certificate, in seconds since 1970. */
  public <T> void certificate(T source, ToDoubleFunction<T> endsAt) {
    gauge(
        "kodama.certificate.end.timestamp.seconds",
        "Last moment of the port's own certificate",
        source,
        endsAt);
  }

  /** Everything that was counted since this process started. */
  public Reading read() {
    Map<String, Long> reasons = new TreeMap<>();
    refused.forEach(
        (reason, counter) -> {
          if (counter.count() > 0) {
            reasons.put(Reading.reason(reason), (long) counter.count());
          }
        });
    return new Reading(
        (long) accepted.count(),
        (long) stored.count(),
        (long) duplicate.count(),
        (long) delivered.count(),
        (long) parked.count(),
        (long) slowCloses.count(),
        (long) reconciled.values().stream().mapToDouble(Counter::count).sum(),
        reasons,
        share(batch),
        share(frame),
        latency(ingestToAck),
        latency(ackToCommit),
        latency(commitToDelivery),
        latency(commit));
  }

  /** What a gauge of this name says at the moment; zero where this process has none. */
  private double gauge(String name) {
    Gauge gauge = registry.find(name).gauge();
    double value = gauge == null ? 0 : gauge.value();
    return Double.isNaN(value) ? 0 : value;
  }

  /** How things stand in this process at the moment. */
  public Levels levels() {
    return new Levels(
        (long) gauge(CONNECTIONS),
        (long) gauge("kodama.gateway.rooms"),
        (long) gauge("kodama.gateway.outbox.bytes"),
        (int) gauge("kodama.worker.partitions"),
        (long) gauge("kodama.ingest.window.drafts"),
        (long) gauge("kodama.ingest.queue.drafts"),
        (long) (1000 * gauge("kodama.ingest.queue.age.seconds")));
  }

  private static Reading.Share share(DistributionSummary summary) {
    return new Reading.Share(summary.count(), (long) summary.totalAmount());
  }

  /** The registry's buckets count everything up to their bound; ours count only their own. */
  private static Latency latency(Timer timer) {
    NavigableMap<Long, Long> buckets = new TreeMap<>();
    long below = 0;
    for (CountAtBucket bucket : timer.takeSnapshot().histogramCounts()) {
      long upTo = (long) bucket.count();
      if (upTo > below && !Double.isInfinite(bucket.bucket())) {
        buckets.put((long) bucket.bucket(), upTo - below);
        below = upTo;
      }
    }
    return new Latency(buckets);
  }

  /** The Prometheus text format, version 0.0.4. */
  public String scrape() {
    return registry.scrape();
  }

  @Override
  public void close() {
    traces.close();
    gc.close();
    registry.close();
  }

  private static Duration positive(Duration time) {
    return time.isNegative() ? Duration.ZERO : time;
  }

  private Counter counter(String name, String description) {
    return Counter.builder(name).description(description).register(registry);
  }

  private Counter tagged(String name, String description, String tag, Enum<?> value) {
    return Counter.builder(name)
        .description(description)
        .tags(Tags.of(tag, word(value)))
        .register(registry);
  }

  private static String word(Enum<?> value) {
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

  private DistributionSummary sizes(String name, String description) {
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
