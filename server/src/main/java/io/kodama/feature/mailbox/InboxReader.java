package io.kodama.feature.mailbox;

import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.mail.imap.ImapConfig;
import io.kodama.platform.mail.imap.ImapConnector;
import io.kodama.platform.mail.imap.ImapException;
import io.kodama.platform.mail.imap.ImapInbox;
import io.kodama.platform.mail.imap.InboxEntry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the inbox over one connection, in the order of arrival. A failure closes the connection,
 * and the next one starts from the oldest email again. Several processes may read at once.
 */
final class InboxReader {

  static final Job JOB =
      Job.of("incoming-email", Duration.ofMillis(500), Job.Option.LEASED)
          .skipping(TextKey.SKIPPED_INCOMING_EMAIL);

  private static final Logger LOG = LoggerFactory.getLogger(InboxReader.class);
  private static final int BATCH_SIZE = 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /** With IDLE, a check only detects a dead connection and changed addresses. */
  private static final Duration IDLE_CHECK_INTERVAL = Duration.ofSeconds(30);

  private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(30);

  private final ImapConnector connector;
  private final RoomAddressStore addresses;
  private final EmailProcessor processor;
  private final InstantSource clock;

  private volatile MailboxStatus status = MailboxStatus.CONNECTING;
  private volatile boolean isCheckRequested;
  private boolean isClosed;
  private @Nullable Scan scan;
  private long retryAtNanos = System.nanoTime();
  private long retryDelayNanos;

  InboxReader(
      ImapConfig config,
      RoomAddressStore addresses,
      EmailProcessor processor,
      InstantSource clock) {
    this.connector = new ImapConnector(config, TIMEOUT, clock);
    this.addresses = addresses;
    this.processor = processor;
    this.clock = clock;
  }

  /** Callable from any thread. */
  MailboxStatus status() {
    return status;
  }

  /** Callable from any thread. */
  void checkSoon() {
    isCheckRequested = true;
  }

  /** Processes one batch, and returns whether more email waits. */
  synchronized boolean runOnce() throws IOException {
    if (isClosed || System.nanoTime() - retryAtNanos < 0) {
      return false;
    }
    try {
      if (scan == null) {
        scan = new Scan(connector.open());
      }
      boolean hasMore = scan.advance();
      status = scan.status();
      if (!hasMore) {
        retryDelayNanos = 0;
      }
      return hasMore;
    } catch (IOException | RuntimeException | Error e) {
      status = status.failing(Objects.requireNonNullElse(e.getMessage(), e.toString()));
      disconnect();
      // Providers lock an account after many failed sign-ins.
      retryDelayNanos =
          Math.clamp(2 * retryDelayNanos, JOB.interval().toNanos(), MAX_RETRY_DELAY.toNanos());
      retryAtNanos = System.nanoTime() + retryDelayNanos;
      throw e;
    }
  }

  /** Waits for the current batch. */
  synchronized void close() {
    isClosed = true;
    disconnect();
  }

  private void disconnect() {
    if (scan != null) {
      scan.inbox.close();
      scan = null;
    }
  }

  /** The progress of one connection. Its UIDs mean nothing to the next one. */
  private final class Scan {
    private final ImapInbox inbox;
    private final Queue<Long> waiting = new ArrayDeque<>();

    /** Posted, but still in the inbox. It grows only while the server refuses to move email. */
    private final Set<Long> posted = new LinkedHashSet<>();

    private String addressVersion = "";
    private long lastUid;
    private long nextCheckNanos = System.nanoTime();
    private @Nullable Instant checkedAt;
    private @Nullable String moveFailure;
    private int skipped;

    Scan(ImapInbox inbox) {
      this.inbox = inbox;
    }

    boolean advance() throws IOException {
      if (waiting.isEmpty()) {
        if (!isCheckRequested && !inbox.hasNews() && System.nanoTime() - nextCheckNanos < 0) {
          inbox.listen();
          return false;
        }
        findNewEmail();
      }
      List<Long> batch =
          Stream.generate(waiting::poll).limit(Math.min(BATCH_SIZE, waiting.size())).toList();
      for (InboxEntry email : batch.isEmpty() ? List.<InboxEntry>of() : inbox.describe(batch)) {
        switch (processor.process(inbox, email)) {
          case POSTED, REPORTED -> posted.add(email.uid());
          case UNMATCHED, REJECTED -> skipped += email.isRead() ? 0 : 1;
          case IGNORED -> {}
        }
      }
      moveOut();
      return !waiting.isEmpty() || inbox.hasNews();
    }

    private void findNewEmail() throws ImapException {
      isCheckRequested = false;
      RoomAddressStore.Summary summary = addresses.summarize();
      if (!summary.version().equals(addressVersion)) {
        addressVersion = summary.version();
        lastUid = 0;
        skipped = 0;
      }
      for (long uid : inbox.list(lastUid, summary.oldest())) {
        waiting.add(uid);
        lastUid = uid;
      }
      checkedAt = clock.instant();
      nextCheckNanos =
          System.nanoTime()
              + (inbox.supportsIdle() ? IDLE_CHECK_INTERVAL : POLL_INTERVAL).toNanos();
    }

    /** A full or read-only mailbox is a problem, but does not keep later email from its room. */
    private void moveOut() throws ImapException {
      try {
        while (!posted.isEmpty()) {
          List<Long> batch = posted.stream().limit(BATCH_SIZE).toList();
          inbox.moveOut(batch);
          batch.forEach(posted::remove);
        }
        moveFailure = null;
      } catch (ImapException e) {
        if (!e.isRefusal()) {
          throw e;
        }
        if (moveFailure == null) {
          LOG.warn("Cannot move posted email out of the inbox: {}", e.getMessage());
        }
        moveFailure = "Posted email stays in the inbox. " + e.getMessage();
      }
    }

    MailboxStatus status() {
      var connected = new MailboxStatus(MailboxStatus.State.CONNECTED, null, checkedAt, skipped);
      return moveFailure == null ? connected : connected.failing(moveFailure);
    }
  }
}
