package io.kodama.feature.signin.twofactor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class TotpTest {

  /** {@code 12345678901234567890}, the secret of RFC 6238, appendix B. */
  private static final String SECRET = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

  private final Totp totp = new Totp();

  @Test
  void shouldMatchRfcTestVectors() {
    assertThat(totp.code(SECRET, Instant.ofEpochSecond(59))).isEqualTo("287082");
    assertThat(totp.code(SECRET, Instant.ofEpochSecond(1111111109))).isEqualTo("081804");
    assertThat(totp.code(SECRET, Instant.ofEpochSecond(20000000000L))).isEqualTo("353130");
  }

  @Test
  void shouldAcceptCodesOfAdjacentSteps() {
    Instant now = Instant.ofEpochSecond(1111111109);
    for (int seconds : new int[] {-30, 0, 30}) {
      Instant then = now.plusSeconds(seconds);
      assertThat(totp.matchingStep(totp.code(SECRET, then), SECRET, now))
          .hasValue(then.getEpochSecond() / 30);
    }
    assertThat(totp.matchingStep(totp.code(SECRET, now.plusSeconds(90)), SECRET, now)).isEmpty();
    assertThat(totp.matchingStep("", SECRET, now)).isEmpty();
  }

  @Test
  void shouldGenerateBase32SecretAndOtpauthUri() {
    String secret = totp.newSecret();
    assertThat(secret).matches("[A-Z2-7]{32}");
    assertThat(totp.code(secret, Instant.EPOCH)).matches("\\d{6}");
    assertThat(Totp.provisioningUri("森野 & Co", "sakura", "ABC"))
        .isEqualTo(
            "otpauth://totp/%E6%A3%AE%E9%87%8E%20%26%20Co:sakura?secret=ABC&issuer=%E6%A3%AE%E9%87%8E%20%26%20Co");
  }
}
