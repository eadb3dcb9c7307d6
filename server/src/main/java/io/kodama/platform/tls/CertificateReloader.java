package io.kodama.platform.tls;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.X509KeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the TLS certificate when its files change, and logs a warning when it is about to expire.
 * If the new files are unusable, the old certificate stays in use. Files are compared by content,
 * so links, copies and mounted secrets all work the same way.
 *
 * <p>Thread-safe.
 */
public final class CertificateReloader {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);

  private static final Job JOB =
      Job.delayed("certificate-reload", Duration.ofSeconds(10)).formerly("certificate");
  private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

  private final HttpConfig.Tls files;
  private final InstantSource clock;
  private final ReloadingKeyManager current;

  private CertificateFiles loaded;
  private ServerCertificate certificate;
  private Instant lastWarning = Instant.MIN;

  /**
   * The problems found by the last check, kept so that they are logged once and not while the files
   * are being written.
   */
  private List<String> problems = List.of();

  private boolean isLogged;

  /**
   * Loads the initial certificate.
   *
   * @throws ConfigException if it is missing or unusable
   */
  public CertificateReloader(HttpConfig.Tls files, InstantSource clock) {
    this.files = files;
    this.clock = clock;
    loaded = CertificateFiles.read(files);
    certificate = ServerCertificate.of(loaded);
    current = new ReloadingKeyManager(certificate);
    warnIfExpiring();
  }

  /** Returns a key manager that always serves the current certificate. */
  public X509KeyManager keyManager() {
    return current;
  }

  /** Returns the expiry time of the certificate in use. */
  public synchronized Instant expiresAt() {
    return certificate.expiresAt();
  }

  /** Returns when renewal of the certificate in use becomes overdue. */
  public synchronized Instant overdueAt() {
    return certificate.overdueAt();
  }

  /** Starts polling the files. */
  public void start(JobRunner jobs) {
    jobs.schedule(JOB, this::check);
  }

  /**
   * Loads changed files. Logs a problem only if the previous check found the same one, because a
   * renewal writes the two files one after the other.
   */
  synchronized void check() {
    List<String> before = problems;
    loadIfChanged();
    if (!problems.isEmpty() && problems.equals(before) && !isLogged) {
      logProblems();
    }
    warnIfExpiring();
  }

  /** Loads changed files on request and logs the result immediately. */
  public synchronized void reload() {
    loadIfChanged();
    if (!problems.isEmpty()) {
      logProblems();
    } else {
      LOG.info(
          "Using the certificate in {}, valid until {}",
          files.certificate(),
          certificate.expiresAt());
    }
  }

  private void loadIfChanged() {
    try {
      CertificateFiles read = CertificateFiles.read(files);
      if (!read.equals(loaded)) {
        certificate = ServerCertificate.of(read);
        current.replace(certificate);
        loaded = read;
        lastWarning = Instant.MIN;
        LOG.info("Loaded the renewed certificate, valid until {}", certificate.expiresAt());
      }
      problems = List.of();
      isLogged = false;
    } catch (ConfigException e) {
      isLogged &= e.problems().equals(problems);
      problems = e.problems();
    }
  }

  private void logProblems() {
    isLogged = true;
    LOG.warn(
        "Failed to load the renewed certificate; keeping the current one, valid until {}: {}",
        certificate.expiresAt(),
        String.join("; ", problems));
  }

  private void warnIfExpiring() {
    Instant now = clock.instant();
    if (lastWarning.isBefore(now.minus(WARNING_INTERVAL))) {
      certificate
          .warning(now)
          .ifPresent(
              text -> {
                LOG.warn("{} ({})", text, files.certificate());
                lastWarning = now;
              });
    }
  }
}
