package io.kodama.feature.notifications.email;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.notifications.email.MissedMessageQueue.Entry;
import io.kodama.feature.notifications.email.MissedMessageQueue.MissedMessage;
import io.kodama.feature.notifications.email.MissedMessageQueue.RecipientLease;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.NotificationOptionStore;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailTransport;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Emails each user one summary of the mentions and direct messages that stayed unread. Any number
 * of processes may run it. Entries stay queued until the SMTP server has replied, so a crash can
 * repeat an email but never loses one. Blocks.
 *
 * @param enabledSince when the installation first ran the mailer; older messages are never emailed
 */
public record MissedMessageMailer(
    ChatDatabase database,
    MissedMessageComposer composer,
    MailTransport transport,
    Duration delay,
    Instant enabledSince,
    InstantSource clock,
    Metrics metrics) {

  private enum EmailOutcome {
    SENT,
    POSTPONED,
    REFUSED
  }

  public static final Meter.Counters EMAILS =
      new Meter.Counters(
          "kodama.mail.missed.messages",
          "Attempts to send an email for missed messages",
          "outcome",
          EmailOutcome.class);

  private static final Logger LOG = LoggerFactory.getLogger(MissedMessageMailer.class);
  private static final Job SCAN = Job.of("missed-message-scan", Duration.ofSeconds(30));

  /** A scan ignores older messages, for example after email was turned off for a while. */
  private static final Duration MAX_BACKLOG = Duration.ofHours(1);

  /** Longer than any delivery attempt. */
  private static final Duration LEASE = Duration.ofMinutes(5);

  /** How often a waiting email checks whether the user has shortened the quiet hours. */
  private static final Duration QUIET_CHECK_INTERVAL = Duration.ofHours(1);

  /** How often a waiting email checks whether a pause has ended. */
  private static final Duration PAUSE_CHECK_INTERVAL = Duration.ofMinutes(5);

  /** The delay after a temporary failure. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

  private static final Job DELIVERY =
      Job.of("missed-message-email", Duration.ofSeconds(30))
          .formerly("missed-message-mailer")
          .skipping(TextKey.SKIPPED_NOTIFICATION);

  /**
   * Pauses delivery until the next scan, so that an SMTP outage does not cost one timeout per user.
   */
  static final int MAX_FAILURES_PER_RUN = 3;

  private static final int MAX_MESSAGES_PER_ENTRY = 50;

  /** Bounds the queue. Must also run while email is turned off. */
  public static void prune(ChatDatabase database, Instant now) {
    new MissedMessageQueue(database).prune(now);
  }

  public List<ScheduledJob> start(JobRunner jobs) {
    Duration interval = Collections.min(List.of(delay, SCAN.interval()));
    Recipients recipients = new Recipients();
    return List.of(
        jobs.onChange(
            SCAN.withInterval(interval), database.commitMonitor().commits(), recipients::scan),
        jobs.process(DELIVERY.withInterval(interval), database, recipients));
  }

  private final class Recipients implements WorkQueue<RecipientLease> {
    private final MissedMessageQueue queue = new MissedMessageQueue(database);
    private final AtomicInteger failures = new AtomicInteger();

    void scan() {
      Instant now = now();
      Instant recent = now.minus(MAX_BACKLOG);
      queue.scan(recent.isAfter(enabledSince) ? recent : enabledSince, now, now.plus(delay));
      failures.set(0);
    }

    @Override
    public Limits limits() {
      return new Limits(1, LEASE);
    }

    @Override
    public ChangeSignal changes(Database source) {
      return source.commitMonitor().commits();
    }

    @Override
    public Backlog backlog(Instant now) {
      return queue.backlog(now);
    }

    @Override
    public List<RecipientLease> claim(Instant now, Instant leaseEnd, int limit) {
      return failures.get() < MAX_FAILURES_PER_RUN
          ? queue.leaseNext(now, leaseEnd).stream().toList()
          : List.of();
    }

    @Override
    public String key(RecipientLease lease) {
      return "user " + lease.user();
    }

    @Override
    public void process(RecipientLease lease) {
      if (send(queue, lease, now()) instanceof MailTransport.Outcome.RetryLater) {
        failures.incrementAndGet();
      }
    }

    @Override
    public void setAside(RecipientLease lease) {
      queue.finish(lease, queue.list(lease.user()), now());
    }
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns null if no email is due. */
  private MailTransport.@Nullable Outcome send(
      MissedMessageQueue queue, RecipientLease lease, Instant now) {
    UserId user = lease.user();
    var settings = new NotificationOptionStore(database).get(user, now);
    if (settings.pausedUntil() != null) {
      queue.postpone(lease, now.plus(PAUSE_CHECK_INTERVAL));
      return null;
    }
    QuietHours quiet = settings.preferences().quiet();
    Instant quietUntil = quiet == null ? null : quiet.endAt(now).orElse(null);
    if (quietUntil != null) {
      Instant nextCheck = now.plus(QUIET_CHECK_INTERVAL);
      queue.postpone(lease, quietUntil.isBefore(nextCheck) ? quietUntil : nextCheck);
      return null;
    }
    List<Entry> entries = queue.list(user);
    EmailRecipients.Preferences preferences = new EmailRecipients(database).get(user);
    String address = preferences.address();
    if (!preferences.enabled() || address == null) {
      queue.finish(lease, entries, now);
      return null;
    }
    List<MissedMessage> missed =
        queue.filter(
            user,
            Stream.concat(
                    load(entries.stream().filter(entry -> entry.notice() == null).toList())
                        .stream(),
                    loadNotices(user, entries).stream())
                .toList(),
            now);
    List<Entry> paused = queue.filterPausedSeries(user, entries, now);
    if (Stream.concat(missed.stream().map(MissedMessage::entry), paused.stream())
        .allMatch(entry -> entry.dueAt().isAfter(now))) {
      queue.finish(
          lease, entries.stream().filter(entry -> !entry.dueAt().isAfter(now)).toList(), now);
      return null;
    }
    Email email =
        composer.compose(lease, address, preferences.language(), missed, paused, this::readWhole);
    MailTransport.Outcome outcome = transport.send(email);
    switch (outcome) {
      case MailTransport.Outcome.Accepted() -> {
        metrics.increment(EmailOutcome.SENT);
        queue.finish(lease, entries, now.plus(delay));
      }
      case MailTransport.Outcome.Rejected(String reason) -> {
        metrics.increment(EmailOutcome.REFUSED);
        LOG.atWarn()
            .addKeyValue("userId", user)
            .log("Failed to email missed messages; giving up: {}", reason);
        queue.finish(lease, entries, now.plus(delay));
      }
      case MailTransport.Outcome.RetryLater(String reason) -> {
        metrics.increment(EmailOutcome.POSTPONED);
        LOG.atWarn()
            .addKeyValue("userId", user)
            .log("Failed to email missed messages; will retry: {}", reason);
        queue.postpone(lease, now.plus(RETRY_DELAY));
      }
    }
    return outcome;
  }

  private Optional<Message> readWhole(Message message) {
    return read(MessagePosition.of(message));
  }

  private Optional<Message> read(MessagePosition position) {
    return Optional.ofNullable(
            database.messages().readAt(List.of(position), MessageFields.CLIENT).get(position))
        .filter(message -> !message.isDeleted());
  }

  /** Returns the metadata of each request's message, with its last notice that still applies. */
  private Collection<MissedMessage> loadNotices(UserId user, List<Entry> entries) {
    Map<Range, MissedMessage> missed = new HashMap<>();
    for (Entry entry : entries) {
      RequestNotice notice = entry.notice();
      Range range = entry.range();
      if (notice != null && notice != RequestNotice.SERIES_PAUSED) {
        read(new MessagePosition(range.roomId(), range.upTo()))
            .filter(message -> notice.title(message, user).isPresent())
            .ifPresent(message -> missed.put(range, new MissedMessage(entry, message.metadata())));
      }
    }
    return missed.values();
  }

  /** Returns the metadata of the entries' messages, without deleted and silent ones. */
  private List<MissedMessage> load(List<Entry> entries) {
    PendingNotificationStore store = new PendingNotificationStore(database);
    List<Range> ranges = entries.stream().map(Entry::range).distinct().toList();
    Map<Range, List<Message>> messages = new HashMap<>();
    for (var batch :
        ReadBudget.batches(
            ranges, part -> store.findNewestMessages(part, MAX_MESSAGES_PER_ENTRY))) {
      batch
          .result()
          .forEach(
              (range, found) ->
                  messages.put(range, found.stream().map(Message::metadata).toList()));
    }
    Map<MessageId, MissedMessage> missed = new HashMap<>();
    for (Entry entry : entries) {
      for (Message message : messages.getOrDefault(entry.range(), List.of())) {
        MissedMessage candidate = new MissedMessage(entry, message);
        if (!candidate.writtenAt().isBefore(entry.notBefore())) {
          missed.putIfAbsent(message.messageId(), candidate);
        }
      }
    }
    return List.copyOf(missed.values());
  }
}
