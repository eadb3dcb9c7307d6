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
 * Enforces the server-wide and per-user storage quotas, including for concurrent uploads.
 * Thread-safe and blocking. Has no cost when no quota is set.
 */
public final class Quotas {

  private static final Logger LOG = LoggerFactory.getLogger(Quotas.class);

  /** The amount reserved in advance for a file of unknown size. */
  private static final long AHEAD_BYTES = 4L << 20;

  private static final Duration HELD = Duration.ofMinutes(10);
  private static final Duration RENEWAL = HELD.dividedBy(5);

  private final FileFigureStore figures;
  private final Supplier<TeamConfig> rules;
  private final InstantSource clock;

  /**
   * @param rules supplies the current server settings
   */
  public Quotas(FileFigureStore figures, Supplier<TeamConfig> rules, InstantSource clock) {
    this.figures = figures;
    this.rules = rules;
    this.clock = clock;
  }

  /** Returns the server-wide and per-user quotas. */
  private static Quota of(TeamConfig rules) {
    return new Quota(rules.fileQuota(), rules.fileQuotaPerPerson());
  }

  /** Starts a reservation for an incoming file. Close it when the upload completes or fails. */
  Allowance begin(FileId file, UserId sender) {
    return new Allowance(file, sender, of(rules.get()));
  }

  /** The space reserved for one incoming file. Not thread-safe. */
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

    /** Reserves space for a file of this size. Returns the exceeded quota on failure. */
    Optional<Held.Full> reserve(long bytes) {
      return hold(bytes, bytes);
    }

    /** Extends the reservation for a file that has reached this size and may grow further. */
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
