package io.kodama.feature.mailbox;

import io.kodama.core.settings.RuntimeSettings;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.mail.imap.ImapConfig;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs an {@link InboxReader} for the current settings. Thread-safe. */
final class MailboxConnection {

  private record Running(InboxReader reader, ScheduledJob job) {}

  private final JobRunner jobs;
  private final Function<ImapConfig, InboxReader> readers;
  private volatile @Nullable Running running;

  MailboxConnection(JobRunner jobs, Function<ImapConfig, InboxReader> readers) {
    this.jobs = jobs;
    this.readers = readers;
  }

  void follow(RuntimeSettings settings) {
    settings.onChange(MailboxSettings.GROUP, config -> configure(() -> config));
    configure(settings.supplier(MailboxSettings.GROUP));
  }

  void stop() {
    configure(Optional::empty);
  }

  /** Reads the settings under the lock, so that the newest win. Does not block. */
  private synchronized void configure(Supplier<Optional<ImapConfig>> config) {
    Running old = running;
    if (old != null) {
      old.job().close();
      Thread.ofVirtual().name("imap-logout").start(old.reader()::close);
    }
    running =
        config
            .get()
            .map(readers)
            .map(reader -> new Running(reader, jobs.inBatches(InboxReader.JOB, reader::runOnce)))
            .orElse(null);
  }

  MailboxStatus status() {
    Running current = running;
    return current == null ? MailboxStatus.OFF : current.reader().status();
  }

  void checkSoon() {
    Running current = running;
    if (current != null) {
      current.reader().checkSoon();
    }
  }
}
