package io.kodama.feature.attachments;

import io.kodama.feature.attachments.FileFigureStore.Held;
import io.kodama.feature.attachments.FileFigureStore.Quota;
import io.kodama.feature.attachments.FileFigureStore.Wanted;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps files within what the server and each person may keep, also those that arrive at the same
 * moment. Any thread; blocks. Without a quota it costs nothing.
 */
public final class Quotas {

  private static final Logger LOG = LoggerFactory.getLogger(Quotas.class);

  /** What is held ahead for a file whose size nobody told. */
  private static final long AHEAD_BYTES = 4L << 20;

  private static final Duration HELD = Duration.ofMinutes(10);
  private static final Duration RENEWAL = HELD.dividedBy(5);

  private final FileFigureStore figures;
  private final Supplier<TeamConfig> rules;
  private final InstantSource clock;

  /**
   * @param rules what holds at the moment
   */
  public Quotas(FileFigureStore figures, Supplier<TeamConfig> rules, InstantSource clock) {
    this.figures = figures;
    this.rules = rules;
    this.clock = clock;
  }

  /** What a person may keep, and everybody together. */
  private static Quota of(TeamConfig rules) {
    return new Quota(rules.fileQuota(), rules.fileQuotaPerPerson());
  }

  /** For a file that begins to arrive; to be closed when it has, or when it does not come. */
  Allowance begin(FileId file, UserId sender) {
    return new Allowance(file, sender, of(rules.get()));
  }

  /** The room that is held for one file on its way. One thread at a time. */
  final class Allowance implements AutoCloseable {

    private final FileId file;
    private final UserId sender;
    private final Quota quota;
    private long held = -1;
    private Instant renewed = Instant.MIN;

    private Allowance(FileId file, UserId sender, Quota quota) {
      this.file = file;
      this.sender = sender;
      this.quota = quota;
    }

    /** Sees to it that there is room for a file of so many bytes; else what is in its way. */
    Optional<Held.Full> reserve(long bytes) {
      return hold(bytes, bytes);
    }

    /** The same for a file that has so many bytes already, and may have more. */
    Optional<Held.Full> grow(long bytes) {
      return hold(bytes, bytes + AHEAD_BYTES);
    }

    private Optional<Held.Full> hold(long atLeast, long atMost) {
      boolean isOpen = quota.server() == 0 && quota.person() == 0;
      if (isOpen || (atLeast <= held && clock.instant().isBefore(renewed.plus(RENEWAL)))) {
        return Optional.empty();
      }
      return switch (figures.hold(
          file, sender, new Wanted(atLeast, Math.max(atMost, held), HELD), quota)) {
        case Held.Room(long bytes) -> {
          held = bytes;
          renewed = clock.instant();
          yield Optional.empty();
        }
        case Held.Full full -> Optional.of(full);
      };
    }

    @Override
    public void close() {
      if (held < 0) {
        return;
      }
      try {
        figures.release(file);
      } catch (StoreUnavailableException e) {
        LOG.debug("the room of file {} is released a little later: {}", file, e.toString());
      }
    }
  }
}
