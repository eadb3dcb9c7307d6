package io.kodama.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kodama.LocalhostCertificate;
import io.kodama.platform.config.HttpConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class CertificateRenewalTest {

  @TempDir private static Path keys;
  private static LocalhostCertificate first;
  private static LocalhostCertificate second;

  private final Logger logger = (Logger) LoggerFactory.getLogger(CertificateReloader.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

  @TempDir private Path folder;
  private HttpConfig.Tls files;
  private CertificateReloader renewal;

  @BeforeAll
  static void createKeys() throws Exception {
    first = LocalhostCertificate.create(keys.resolve("first.p12"));
    second = LocalhostCertificate.create(keys.resolve("second.p12"), "RSA", 90);
  }

  @BeforeEach
  void begin() throws Exception {
    log.start();
    logger.addAppender(log);
    files = new HttpConfig.Tls(folder.resolve("cert.pem"), folder.resolve("key.pem"));
    write(first.certificatePem(), first.keyPem());
    renewal = new CertificateReloader(files, now::get);
  }

  @AfterEach
  void detachAppender() {
    logger.detachAppender(log);
  }

  @Test
  void shouldServeNewCertificateAndFinishPendingHandshakes() throws Exception {
    String before = Objects.requireNonNull(chooseAlias("EC"));

    write(second.certificatePem(), second.keyPem());
    renewal.check();

    String after = Objects.requireNonNull(chooseAlias("RSA"));
    assertThat(certificateOf(after)).isEqualTo(second.keys().getCertificate("server"));
    assertThat(renewal.keyManager().getPrivateKey(after).getAlgorithm()).isEqualTo("RSA");
    assertThat(chooseAlias("EC")).isNull();
    assertThat(certificateOf(before)).isEqualTo(first.keys().getCertificate("server"));
    assertThat(renewal.keyManager().getPrivateKey(before).getAlgorithm()).isEqualTo("EC");
  }

  @Test
  void shouldWaitForBothFilesOfARenewal() throws Exception {
    Files.writeString(files.certificate(), second.certificatePem());
    renewal.check();
    assertThat(chooseAlias("EC")).isNotNull();

    Files.writeString(files.key(), second.keyPem());
    renewal.check();

    assertThat(chooseAlias("RSA")).isNotNull();
    assertThat(messages()).singleElement().asString().startsWith("Loaded the renewed certificate");
  }

  @Test
  void shouldKeepOldCertificateAndLogOnceWhenRenewalIsBroken() throws Exception {
    Files.delete(files.key());
    for (int i = 0; i < 4; i++) {
      renewal.check();
    }

    assertThat(chooseAlias("EC")).isNotNull();
    assertThat(messages())
        .singleElement()
        .asString()
        .startsWith("Failed to load the renewed certificate; keeping the current one")
        .endsWith("http.tls-key: file not found: " + files.key());

    renewal.reload();
    assertThat(messages()).hasSize(2);
  }

  @Test
  void shouldWarnDailyBeforeExpiry() {
    renewal.check();
    assertThat(messages()).isEmpty();

    now.updateAndGet(time -> time.plus(Duration.ofDays(70)));
    renewal.check();
    renewal.check();
    assertThat(messages()).singleElement().asString().startsWith("The certificate expires on ");

    now.updateAndGet(time -> time.plus(Duration.ofDays(30)));
    renewal.check();
    assertThat(messages()).hasSize(2).last().asString().startsWith("The certificate expired on ");
  }

  private String chooseAlias(String keyType) {
    return renewal.keyManager().chooseServerAlias(keyType, null, null);
  }

  private Object certificateOf(String name) {
    return renewal.keyManager().getCertificateChain(name)[0];
  }

  private List<String> messages() {
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private void write(String certificate, String key) throws Exception {
    Files.writeString(files.certificate(), certificate);
    Files.writeString(files.key(), key);
  }
}
