package io.kodama.feature.attachments;

import io.kodama.feature.attachments.StorageUsageStore.Quota;
import io.kodama.feature.attachments.StorageUsageStore.ReservationRequest;
import io.kodama.feature.attachments.StorageUsageStore.ReservationResult;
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
 *
 * @param rules supplies the current server settings
 */
public record StorageQuotas(
    StorageUsageStore usage, Supplier<TeamConfig> rules, InstantSource clock) {

  private static final Logger LOG = LoggerFactory.getLogger(StorageQuotas.class);

  /** The amount reserved in advance for a file of unknown size. */
  private static final long RESERVE_AHEAD_BYTES = 4L << 20;

  private static final Duration RESERVATION_TTL = Duration.ofMinutes(10);
  private static final Duration RENEWAL_INTERVAL = RESERVATION_TTL.dividedBy(5);

  /** Returns the server-wide and per-user quotas. */
  private static Quota quotaOf(TeamConfig rules) {
    return new Quota(rules.fileQuota(), rules.fileQuotaPerPerson());
  }

  /** Starts a reservation for an incoming file. Close it when the upload completes or fails. */
  Reservation newReservation(FileId file, UserId sender) {
    return new Reservation(file, sender, quotaOf(rules.get()));
  }

  /** The space reserved for one incoming file. Not thread-safe. */
  final class Reservation implements AutoCloseable {

    private final FileId file;
    private final UserId sender;
    private final Quota quota;
    private long reservedBytes = -1;
    private Instant renewedAt = Instant.MIN;

    private Reservation(FileId file, UserId sender, Quota quota) {
      this.file = file;
      this.sender = sender;
      this.quota = quota;
    }

    /** Reserves space for a file of this size. Returns the exceeded quota on failure. */
    Optional<ReservationResult.QuotaExceeded> reserve(long bytes) {
      return ensureReserved(bytes, bytes);
    }

    /** Extends the reservation for a file that has reached this size and may grow further. */
    Optional<ReservationResult.QuotaExceeded> grow(long bytes) {
      return ensureReserved(bytes, bytes + RESERVE_AHEAD_BYTES);
    }

    private Optional<ReservationResult.QuotaExceeded> ensureReserved(long atLeast, long atMost) {
      boolean isUnlimited = quota.server() == 0 && quota.user() == 0;
      if (isUnlimited
          || (atLeast <= reservedBytes
              && clock.instant().isBefore(renewedAt.plus(RENEWAL_INTERVAL)))) {
        return Optional.empty();
      }
      return switch (usage.reserve(
          file,
          sender,
          new ReservationRequest(atLeast, Math.max(atMost, reservedBytes), RESERVATION_TTL),
          quota)) {
        case ReservationResult.Reserved(long bytes) -> {
          reservedBytes = bytes;
          renewedAt = clock.instant();
          yield Optional.empty();
        }
        case ReservationResult.QuotaExceeded full -> Optional.of(full);
      };
    }

    @Override
    public void close() {
      if (reservedBytes < 0) {
        return;
      }
      try {
        usage.release(file);
      } catch (StoreUnavailableException e) {
        LOG.debug(
            "Failed to release the quota reservation of file {}; it will be released later: {}",
            file,
            e.toString());
      }
    }
  }
}
