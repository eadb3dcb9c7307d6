package io.kodama.feature.notifications.email;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.notifications.email.MissedMessageQueue.Entry;
import io.kodama.feature.notifications.email.MissedMessageQueue.MissedMessage;
import io.kodama.feature.notifications.email.MissedMessageQueue.RecipientLease;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Range;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.UserId;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailTransport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Emails each user one summary of the mentions and direct messages that stayed unread. Any number
 * of processes may run it. An email is claimed before it is sent, so a crash during the SMTP
 * transaction can lose it but never repeats it. Blocks.
 *
 * @param enabledSince when the installation first ran the mailer; older messages are never emailed
 */
public record MissedMessageMailer(
    ChatDatabase database,
    MissedMessageComposer composer,
    MailTransport transport,
    Duration delay,
    Instant enabledSince,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(MissedMessageMailer.class);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(30);

  /** A scan ignores older messages, for example after email was turned off for a while. */
  private static final Duration MAX_BACKLOG = Duration.ofHours(1);

  /** Longer than any delivery attempt. */
  private static final Duration LEASE = Duration.ofMinutes(5);

  /**
   * The delay after a temporary failure, and between two checks of quiet hours, which the user may
   * change.
   */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

  /** Keeps a long queue from delaying the next scan. */
  private static final Duration MAX_RUN_TIME = Duration.ofMinutes(5);

  private static final int MAX_MESSAGES_PER_ENTRY = 50;

  public Duration pollInterval() {
    return delay.compareTo(MAX_POLL_INTERVAL) < 0 ? delay : MAX_POLL_INTERVAL;
  }

  /** Queues new messages and sends the emails that are due. */
  public void runOnce() {
    MissedMessageQueue queue = new MissedMessageQueue(database);
    Instant start = now();
    Instant recent = start.minus(MAX_BACKLOG);
    queue.scan(recent.isAfter(enabledSince) ? recent : enabledSince, start, start.plus(delay));
    for (Instant now = start; now.isBefore(start.plus(MAX_RUN_TIME)); now = now()) {
      Optional<RecipientLease> lease = queue.leaseNext(now, now.plus(LEASE));
      if (lease.isEmpty()) {
        return;
      }
      process(queue, lease.get(), now);
    }
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  private void process(MissedMessageQueue queue, RecipientLease lease, Instant now) {
    UserId user = lease.user();
    QuietHours quiet = new DeviceStore(database).getPreferences(user).quiet();
    if (quiet != null && quiet.endAt(now).isPresent()) {
      queue.postpone(lease, List.of(), now.plus(RETRY_DELAY));
      return;
    }
    List<Entry> entries = queue.list(user);
    EmailRecipients.Preferences preferences = new EmailRecipients(database).get(user);
    String address = preferences.address();
    if (!preferences.enabled() || address == null) {
      queue.finish(lease, entries, now);
      return;
    }
    List<MissedMessage> missed = queue.filter(user, load(entries), now);
    if (missed.stream().allMatch(message -> message.entry().dueAt().isAfter(now))) {
      queue.finish(
          lease, entries.stream().filter(entry -> !entry.dueAt().isAfter(now)).toList(), now);
      return;
    }
    Email email =
        composer.compose(address, preferences.language(), lease.unsubscribeToken(), missed);
    if (!queue.claim(lease, entries)) {
      return;
    }
    switch (transport.send(email)) {
      case MailTransport.Outcome.Accepted() -> queue.finish(lease, entries, now.plus(delay));
      case MailTransport.Outcome.Rejected(String reason) -> {
        LOG.atWarn()
            .addKeyValue("userId", user)
            .log("Failed to email missed messages; giving up: {}", reason);
        queue.finish(lease, entries, now.plus(delay));
      }
      case MailTransport.Outcome.RetryLater(String reason) -> {
        LOG.atWarn()
            .addKeyValue("userId", user)
            .log("Failed to email missed messages; will retry: {}", reason);
        queue.postpone(lease, entries, now.plus(RETRY_DELAY));
      }
    }
  }

  /** Returns the current state of the entries' messages, without deleted and silent ones. */
  private List<MissedMessage> load(List<Entry> entries) {
    Map<Range, List<Message>> messages =
        new PendingNotificationStore(database)
            .findNewestMessages(
                entries.stream().map(Entry::range).distinct().toList(), MAX_MESSAGES_PER_ENTRY);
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
