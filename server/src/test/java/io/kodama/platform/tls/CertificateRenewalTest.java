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

  private final Logger logger = (Logger) LoggerFactory.getLogger(CertificateRenewal.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

  @TempDir private Path folder;
  private HttpConfig.Tls files;
  private CertificateRenewal renewal;

  @BeforeAll
  static void makeKeys() throws Exception {
    first = LocalhostCertificate.make(keys.resolve("first.p12"));
    second = LocalhostCertificate.make(keys.resolve("second.p12"), "RSA", "+0d", 90);
  }

  @BeforeEach
  void begin() throws Exception {
    log.start();
    logger.addAppender(log);
    files = new HttpConfig.Tls(folder.resolve("cert.pem"), folder.resolve("key.pem"));
    write(first.certificate(), first.key());
    renewal = new CertificateRenewal(files, now::get);
  }

  @AfterEach
  void end() {
    logger.detachAppender(log);
  }

  @Test
  void shouldShowNewConnectionsWhatIsNewAndFinishThoseUnderWay() throws Exception {
    String before = Objects.requireNonNull(chosen("EC"));

    write(second.certificate(), second.key());
    renewal.look();

    String after = Objects.requireNonNull(chosen("RSA"));
    assertThat(shown(after)).isEqualTo(second.keys().getCertificate("server"));
    assertThat(renewal.keys().getPrivateKey(after).getAlgorithm()).isEqualTo("RSA");
    assertThat(chosen("EC")).isNull();
    assertThat(shown(before)).isEqualTo(first.keys().getCertificate("server"));
    assertThat(renewal.keys().getPrivateKey(before).getAlgorithm()).isEqualTo("EC");
  }

  @Test
  void shouldWaitForBothFilesOfARenewal() throws Exception {
    Files.writeString(files.certificate(), second.certificate());
    renewal.look();
    assertThat(chosen("EC")).isNotNull();

    Files.writeString(files.key(), second.key());
    renewal.look();

    assertThat(chosen("RSA")).isNotNull();
    assertThat(messages()).singleElement().asString().startsWith("the certificate was renewed");
  }

  @Test
  void shouldKeepTheOldOneWhenARenewalIsBrokenAndSaySoOnce() throws Exception {
    Files.delete(files.key());
    for (int i = 0; i < 4; i++) {
      renewal.look();
    }

    assertThat(chosen("EC")).isNotNull();
    assertThat(messages())
        .singleElement()
        .asString()
        .startsWith("the renewed certificate is not used; the old one stays")
        .endsWith("http.tls-key: there is no file " + files.key());

    renewal.reload();
    assertThat(messages()).hasSize(2);
  }

  @Test
  void shouldWarnEachDayWhenItEndsSoon() {
    renewal.look();
    assertThat(messages()).isEmpty();

    now.updateAndGet(time -> time.plus(Duration.ofDays(70)));
    renewal.look();
    renewal.look();
    assertThat(messages()).singleElement().asString().startsWith("the certificate ends on ");

    now.updateAndGet(time -> time.plus(Duration.ofDays(30)));
    renewal.look();
    assertThat(messages()).hasSize(2).last().asString().startsWith("the certificate ended on ");
  }

  private String chosen(String keyType) {
    return renewal.keys().chooseServerAlias(keyType, null, null);
  }

  private Object shown(String name) {
    return renewal.keys().getCertificateChain(name)[0];
  }

  private List<String> messages() {
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private void write(String certificate, String key) throws Exception {
    Files.writeString(files.certificate(), certificate);
    Files.writeString(files.key(), key);
  }
}
