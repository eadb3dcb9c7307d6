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
 * Keeps what the port shows the same as what the files hold, and says in the log when that ends
 * soon. A renewal that cannot be used leaves the old certificate in place. Files are compared by
 * what is in them, so that links, copies and mounted secrets are all the same.
 *
 * <p>Thread-safe; {@link #start} makes a virtual thread.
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

  /** What was wrong at the last look, so that it is told once, and not while files are written. */
  private List<String> wrong = List.of();

  private boolean told;
  private volatile @Nullable Thread thread;

  /**
   * @throws ConfigException when there is nothing to begin with
   */
  public CertificateRenewal(HttpConfig.Tls files, InstantSource clock) {
    this.files = files;
    this.clock = clock;
    used = CertificateFiles.read(files);
    certificate = ServerCertificate.of(used);
    current = new CurrentCertificate(certificate);
    warn();
  }

  /** For the port; changes by itself. */
  public X509KeyManager keys() {
    return current;
  }

  /** The last moment of the certificate that is in use. */
  public synchronized Instant end() {
    return certificate.end();
  }

  /** Returns when renewal of the certificate in use becomes overdue. */
  public synchronized Instant overdueAt() {
    return certificate.overdueAt();
  }

  /** Begins to look at the files. */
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
   * Takes over what is new. What is wrong is said when it was the same at the look before: a
   * renewal writes one file after the other.
   */
  synchronized void look() {
    List<String> before = wrong;
    take();
    if (!wrong.isEmpty() && wrong.equals(before) && !told) {
      refuse();
    }
    warn();
  }

  /** Takes over what is new, for somebody who asked for it and wants to hear of it now. */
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
