package io.kodama.platform.tls;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kodama.platform.config.AcmeConfig;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when certificates are ordered. {@link AcmeIT} orders one from a real server. */
class AcmeCertificateIT {

  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");

  @TempDir private Path folder;
  private volatile Instant now = START;
  private String domain = "chat.test";
  private AcmeServerStub authority;
  private AcmeCertificateManager acme;

  @BeforeEach
  void start() throws Exception {
    authority = new AcmeServerStub(() -> now);
    acme = open();
  }

  @AfterEach
  void stop() {
    acme.close();
    authority.close();
  }

  private HttpConfig.Tls files() {
    return new HttpConfig.Tls(folder.resolve("certificate.pem"), folder.resolve("key.pem"));
  }

  private Path backoffFile() {
    return folder.resolve("backoff.properties");
  }

  private AcmeCertificateManager open() throws StartupException {
    return new AcmeCertificateManager(
        new AcmeConfig(domain, "", authority.url("directory"), 0), files(), 443, () -> now);
  }

  private void restartAt(Duration elapsed) throws StartupException {
    now = START.plus(elapsed);
    acme.close();
    acme = open();
    acme.obtainIfMissing();
  }

  private String failedRestartAt(Duration elapsed) {
    Throwable failure = catchThrowable(() -> restartAt(elapsed));
    assertThat(failure).isInstanceOf(StartupException.class);
    return String.valueOf(failure.getMessage());
  }

  /** Runs the periodic check and returns the number of orders so far. */
  private int ordersAt(Duration elapsed) {
    now = START.plus(elapsed);
    try {
      acme.renewIfDue();
    } catch (StartupException e) {
      assertThat(authority.orders).as("only an order can fail").isNotEmpty();
    }
    return authority.orders.size();
  }

  @Test
  void shouldBackOffAcrossRestartsAndRepeatTheReason() {
    authority.orderError = "connection";

    for (int minute = 0; minute < 60; minute++) {
      assertThat(failedRestartAt(ofMinutes(minute)))
          .contains("connection problem", "delete " + backoffFile());
    }

    assertThat(authority.orders).hasSize(4);
  }

  @Test
  void shouldHonourRetryAfterAndKeepTheOriginalReason() throws Exception {
    authority.orderError = "connection";
    failedRestartAt(Duration.ZERO);
    authority.orderError = "rateLimited";
    failedRestartAt(ofHours(1));
    authority.orderError = "";

    assertThat(failedRestartAt(ofMinutes(179)))
        .contains("rateLimited problem", "connection problem", "2027-03-01T03:00:00Z");
    restartAt(ofHours(3));

    assertThat(authority.orders).hasSize(3);
    assertThat(backoffFile()).doesNotExist();
  }

  @Test
  void shouldRetryImmediatelyWhenBackoffFileOrSettingsChange() throws IOException {
    authority.orderError = "connection";
    failedRestartAt(Duration.ZERO);

    Files.delete(backoffFile());
    failedRestartAt(Duration.ZERO);
    Files.writeString(backoffFile(), "retry-at=never\n", StandardOpenOption.APPEND);
    failedRestartAt(Duration.ZERO);
    domain = "other.test";
    failedRestartAt(Duration.ZERO);

    assertThat(authority.orders).hasSize(4);
  }

  @Test
  void shouldRetrySoonWhileTheAuthorityIsUnreachable() {
    authority.close();

    failedRestartAt(Duration.ZERO);

    assertThat(failedRestartAt(ofMinutes(1))).contains("network error", "2027-03-01T00:02:00Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "{'suggestedWindow':{'start':'2027-03-03T00:00:00Z','end':'2027-03-02T00:00:00Z'}}"
      })
  void shouldRenewAtTwoThirdsWithoutUsableRenewalInformation(String renewalInfo) throws Exception {
    authority.renewalInfo = renewalInfo;
    acme.obtainIfMissing();

    assertThat(ordersAt(ofDays(30).minusMinutes(1))).isEqualTo(1);
    assertThat(ordersAt(ofDays(30))).isEqualTo(2);
    assertThat(authority.orders.getLast().has("replaces")).isFalse();
    assertThat(ServerCertificate.read(files()).expiresAt())
        .isEqualTo(now.plus(AcmeServerStub.LIFETIME));
  }

  @Test
  void shouldRenewEarlyWhenTheAuthorityMovesTheWindow() throws Exception {
    authority.suggest(START.plus(ofDays(29)), START.plus(ofDays(31)));
    acme.obtainIfMissing();
    assertThat(ordersAt(ofHours(10))).isEqualTo(1);

    authority.suggest(START.minus(ofHours(2)), START.minus(ofHours(1)));

    assertThat(ordersAt(ofHours(11))).as("before Retry-After").isEqualTo(1);
    assertThat(authority.renewalInfoRequests).hasValue(1);
    assertThat(ordersAt(ofHours(12))).isEqualTo(2);
    assertThat(authority.orders.getLast().path("replaces").asText()).endsWith(".AfU");
    assertThat(ordersAt(ofHours(12).plusMinutes(59))).as("no order loop").isEqualTo(2);
  }

  @Test
  void shouldFollowALateWindowButRenewBeforeAnyWarning() throws Exception {
    authority.suggest(START.plus(ofDays(43)), START.plus(ofDays(44)));
    acme.obtainIfMissing();
    ServerCertificate first = ServerCertificate.read(files());

    assertThat(ordersAt(ofDays(31))).isEqualTo(1);
    assertThat(ordersAt(ofDays(32))).isEqualTo(2);
    assertThat(first.warning(now)).isEmpty();
  }

  @Test
  void shouldSendARegularOrderWhenTheReplacementIsRejected() throws Exception {
    authority.suggest(START, START.plus(ofHours(1)));
    authority.rejectsReplacements = true;
    acme.obtainIfMissing();

    assertThat(ordersAt(ofDays(1))).isEqualTo(3);
    assertThat(ServerCertificate.read(files()).expiresAt())
        .isEqualTo(now.plus(AcmeServerStub.LIFETIME));
  }

  @Test
  void shouldKeepServingAndBackOffWhenARenewalFails() throws Exception {
    acme.obtainIfMissing();
    authority.orderError = "connection";
    assertThat(ordersAt(ofDays(30))).isEqualTo(2);

    restartAt(ofDays(30).plusMinutes(1));

    assertThat(ordersAt(ofDays(30).plusMinutes(4))).isEqualTo(2);
    assertThat(ordersAt(ofDays(30).plusMinutes(5))).isEqualTo(3);
  }

  @Test
  void shouldReplaceTheCertificateWhenTheDomainChanges() throws Exception {
    acme.obtainIfMissing();
    domain = "other.test";

    restartAt(ofDays(1));

    assertThat(ordersAt(ofDays(1))).isEqualTo(2);
    assertThat(ServerCertificate.read(files()).isFor("other.test")).isTrue();
  }
}
