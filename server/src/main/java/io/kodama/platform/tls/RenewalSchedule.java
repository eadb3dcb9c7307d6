package io.kodama.platform.tls;

import io.kodama.platform.tls.AcmeClient.RenewalWindow;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to renew a certificate: in the window that the authority suggests (ARI, RFC 9773),
 * or otherwise when a third of its lifetime is left. Not thread-safe.
 */
final class RenewalSchedule {

  private static final Logger LOG = LoggerFactory.getLogger(RenewalSchedule.class);
  private static final Duration DEFAULT_POLL_INTERVAL = Duration.ofHours(6);
  private static final Duration MIN_POLL_INTERVAL = Duration.ofHours(1);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofDays(1);

  private final AcmeClient client;
  private final ServerCertificate certificate;

  private Optional<RenewalWindow> window = Optional.empty();
  private Instant nextPoll = Instant.MIN;

  RenewalSchedule(AcmeClient client, ServerCertificate certificate) {
    this.client = client;
    this.certificate = certificate;
  }

  X509Certificate certificate() {
    return certificate.chain().getFirst();
  }

  /** Returns whether the authority has provided renewal information for the certificate. */
  boolean hasWindow() {
    return window.isPresent();
  }

  /** Blocks if the renewal information has to be refreshed. */
  boolean isDue(Instant now) {
    if (!now.isBefore(nextPoll)) {
      poll(now);
    }
    Instant regular = certificate.expiresAt().minus(certificate.lifetime().dividedBy(3));
    return !now.isBefore(window.map(this::timeIn).orElse(regular));
  }

  /**
   * The serial number is random, so it spreads clients over the window and gives the same time
   * after a restart. A late window is cut off before the renewal would be reported as overdue.
   */
  private Instant timeIn(RenewalWindow suggested) {
    int thousandths = Math.floorMod(certificate().getSerialNumber().hashCode(), 1000);
    Duration width = Duration.between(suggested.start(), suggested.end());
    Instant chosen = suggested.start().plus(width.dividedBy(1000).multipliedBy(thousandths));
    Instant latest = certificate.overdueAt().minus(certificate.lifetime().dividedBy(20));
    return chosen.isBefore(latest) ? chosen : latest;
  }

  private void poll(Instant now) {
    Optional<Instant> retryAfter = Optional.empty();
    try {
      window = client.renewalWindow(certificate());
      retryAfter = window.flatMap(RenewalWindow::retryAfter);
    } catch (AcmeException | IOException | RuntimeException e) {
      LOG.warn(
          "Failed to get certificate renewal information; keeping the current schedule: {}",
          e.toString());
      if (e instanceof AcmeRateLimitedException limit) {
        retryAfter = limit.getRetryAfter();
      }
    }
    Duration delay =
        retryAfter.map(time -> Duration.between(now, time)).orElse(DEFAULT_POLL_INTERVAL);
    nextPoll =
        now.plusSeconds(
            Math.clamp(
                delay.toSeconds(), MIN_POLL_INTERVAL.toSeconds(), MAX_POLL_INTERVAL.toSeconds()));
  }
}
