package io.kodama.platform.tls;

import io.kodama.platform.config.AcmeConfig;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.exception.AcmeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains and renews a certificate from an ACME certificate authority such as Let's Encrypt. The
 * certificate is written to files, which {@link CertificateReloader} loads like any others.
 */
public final class AcmeCertificateManager implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AcmeCertificateManager.class);

  private static final Job JOB =
      Job.of("certificate-renewal", Duration.ofMinutes(5)).formerly("acme");

  /** Prevents an order loop if every new certificate is due at once, as with a wrong clock. */
  private static final Duration MIN_AGE = Duration.ofHours(1);

  private final AcmeConfig config;
  private final HttpConfig.Tls files;
  private final InstantSource clock;
  private final AcmeChallengeServer challenges;
  private final AcmeClient client;
  private final AcmeBackoff backoff;

  private @Nullable RenewalSchedule schedule;
  private Instant issuedAt = Instant.MIN;

  /**
   * Opens the port for challenges.
   *
   * @param files where the certificate is stored
   * @throws StartupException if the port cannot be opened
   */
  public AcmeCertificateManager(
      AcmeConfig config, HttpConfig.Tls files, int httpsPort, InstantSource clock)
      throws StartupException {
    this.config = config;
    this.files = files;
    this.clock = clock;
    this.challenges = new AcmeChallengeServer(config, httpsPort);
    this.client = new AcmeClient(config, files.key().resolveSibling("account.pem"), challenges);
    this.backoff = new AcmeBackoff(files.key().resolveSibling("backoff.properties"), config);
  }

  /**
   * Returns when a certificate exists, which takes a few seconds the first time.
   *
   * @throws StartupException if there is none and the order fails or is not yet allowed
   */
  public void start(JobRunner jobs) throws StartupException {
    try {
      obtainIfMissing();
    } catch (StartupException e) {
      challenges.close();
      throw e;
    }
    jobs.schedule(JOB, this::renewIfDue);
  }

  synchronized void obtainIfMissing() throws StartupException {
    if (current().isEmpty()) {
      Optional<AcmeBackoff.State> waiting = backoff.active(clock.instant());
      if (waiting.isPresent()) {
        throw new StartupException(backoff.explain(waiting.get()));
      }
      order(null);
    }
  }

  synchronized void renewIfDue() throws StartupException {
    Instant now = clock.instant();
    if (now.isBefore(issuedAt.plus(MIN_AGE)) || backoff.active(now).isPresent()) {
      return;
    }
    RenewalSchedule planned =
        current().filter(found -> found.isFor(config.domain())).map(this::scheduleOf).orElse(null);
    if (planned == null || planned.isDue(now)) {
      try {
        order(planned != null && planned.hasWindow() ? planned.certificate() : null);
      } catch (StartupException e) {
        LOG.error("Certificate renewal failed: {}", e.getMessage());
        throw e;
      }
    }
  }

  private RenewalSchedule scheduleOf(ServerCertificate certificate) {
    if (schedule == null || !schedule.certificate().equals(certificate.chain().getFirst())) {
      schedule = new RenewalSchedule(client, certificate);
    }
    return schedule;
  }

  /** Returns the stored certificate unless it is missing, unusable or expired. */
  private Optional<ServerCertificate> current() {
    if (!Files.exists(files.certificate()) || !Files.exists(files.key())) {
      return Optional.empty();
    }
    try {
      return Optional.of(ServerCertificate.read(files))
          .filter(present -> clock.instant().isBefore(present.expiresAt()));
    } catch (ConfigException e) {
      LOG.warn("The stored certificate is unusable, and a new one is needed: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private void order(@Nullable X509Certificate replaced) throws StartupException {
    LOG.info(
        "Ordering a certificate for {} from {}", config.domain(), config.directory().getHost());
    try {
      backoff.recordStart(clock.instant());
      try {
        AcmeClient.IssuedCertificate issued = client.order(replaced);
        AcmeFiles.write(files.key(), issued.key());
        AcmeFiles.write(files.certificate(), issued.certificate());
      } catch (AcmeException | IOException | RuntimeException e) {
        throw new StartupException(backoff.explain(backoff.recordFailure(e, clock.instant())), e);
      }
      issuedAt = clock.instant();
      backoff.recordSuccess();
    } catch (IOException e) {
      throw new StartupException(
          "Cannot write to %s (%s). Check its permissions and the free disk space."
              .formatted(files.key().getParent(), e),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartupException("The certificate order was interrupted.", e);
    }
  }

  @Override
  public void close() {

    challenges.close();
  }
}
