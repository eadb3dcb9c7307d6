package io.kodama.platform.tls;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.runtime.BackgroundJob;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the TLS certificate when its files change, and logs a warning when it is about to expire.
 * If the new files are unusable, the old certificate stays in use. Files are compared by content,
 * so links, copies and mounted secrets all work the same way.
 *
 * <p>Thread-safe. {@link #start} starts a virtual thread.
 */
public final class CertificateRenewal implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final Duration BETWEEN_WARNINGS = Duration.ofDays(1);

  private final HttpConfig.Tls files;
  private final InstantSource clock;
  private final CurrentCertificate current;
  private final BackgroundJob job = new BackgroundJob("certificate");

  private CertificateFiles used;
  private ServerCertificate certificate;
  private Instant warned = Instant.MIN;

  /**
   * The problems found by the last check, kept so that they are logged once and not while the files
   * are being written.
   */
  private List<String> wrong = List.of();

  private boolean told;
  private volatile @Nullable Thread thread;

  /**
   * Loads the initial certificate.
   *
   * @throws ConfigException if it is missing or unusable
   */
  public CertificateRenewal(HttpConfig.Tls files, InstantSource clock) {
    this.files = files;
    this.clock = clock;
    used = CertificateFiles.read(files);
    certificate = ServerCertificate.of(used);
    current = new CurrentCertificate(certificate);
    warn();
  }

  /** Returns a key manager that always serves the current certificate. */
  public X509KeyManager keys() {
    return current;
  }

  /** Returns the expiry time of the certificate in use. */
  public synchronized Instant end() {
    return certificate.end();
  }

  /** Returns when renewal of the certificate in use becomes overdue. */
  public synchronized Instant overdueAt() {
    return certificate.overdueAt();
  }

  /** Starts polling the files. */
  public void start() {
    thread = Thread.ofVirtual().name("certificate").start(this::run);
  }

  @Override
  public void close() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(PERIOD);
        job.run(this::look);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Loads changed files. Logs a problem only if the previous check found the same one, because a
   * renewal writes the two files one after the other.
   */
  synchronized void look() {
    List<String> before = wrong;
    take();
    if (!wrong.isEmpty() && wrong.equals(before) && !told) {
      refuse();
    }
    warn();
  }

  /** Loads changed files on request and logs the result immediately. */
  public synchronized void reload() {
    take();
    if (!wrong.isEmpty()) {
      refuse();
    } else {
      LOG.info("the certificate of {} is in use, until {}", files.certificate(), certificate.end());
    }
  }

  private void take() {
    try {
      CertificateFiles read = CertificateFiles.read(files);
      if (!read.equals(used)) {
        certificate = ServerCertificate.of(read);
        current.replace(certificate);
        used = read;
        warned = Instant.MIN;
        LOG.info("the certificate was renewed and ends on {}", certificate.end());
      }
      wrong = List.of();
      told = false;
    } catch (ConfigException e) {
      told &= e.problems().equals(wrong);
      wrong = e.problems();
    }
  }

  private void refuse() {
    told = true;
    LOG.warn(
        "the renewed certificate is not used; the old one stays, until {}: {}",
        certificate.end(),
        String.join("; ", wrong));
  }

  private void warn() {
    Instant now = clock.instant();
    if (warned.isBefore(now.minus(BETWEEN_WARNINGS))) {
      certificate
          .warning(now)
          .ifPresent(
              text -> {
                LOG.warn("{} ({})", text, files.certificate());
                warned = now;
              });
    }
  }
}
