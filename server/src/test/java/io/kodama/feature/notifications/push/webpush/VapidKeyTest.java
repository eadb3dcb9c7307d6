package io.kodama.feature.notifications.push.webpush;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.feature.notifications.push.http.TestJwts;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class VapidKeyTest {

  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
  private static final Pattern FORM =
      Pattern.compile("vapid t=(([\\w-]+)[.]([\\w-]+))[.]([\\w-]+), k=([\\w-]+)");

  /** From RFC 8292, section 2.4, without its line breaks. */
  private static final String EXAMPLE =
      "vapid t=eyJ0eXAiOiJKV1QiLCJhbGciOiJFUzI1NiJ9.eyJhdWQiOiJodHRwczovL3B1c2guZXhhbXBsZS5uZXQiLCJle"
          + "HAiOjE0NTM1MjM3NjgsInN1YiI6Im1haWx0bzpwdXNoQGV4YW1wbGUuY29tIn0.i3CYb7t4xfxCDquptFOepC9GAu_HLG"
          + "kMlMuCGSK2rpiUfnK9ojFwDXb1JrErtmysazNjjvW2L9OkSSHzvoD1oA, k=BA1Hxzyi1RUM1b5wjxsn7nGxAszw2u61m"
          + "164i3MrAIxHF6YK5h4SDYic-dRuU_RCPCfA5aq9ojSwk5Y2EmClBPs";

  /** Verifies the signature and returns the claims. */
  static String verifiedClaims(String authorization) throws GeneralSecurityException {
    Matcher parts = FORM.matcher(authorization);
    assertThat(parts.matches()).as(authorization).isTrue();
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initVerify(P256.publicKey(Base64.getUrlDecoder().decode(parts.group(5))));
    signature.update(parts.group(1).getBytes(StandardCharsets.US_ASCII));
    assertThat(signature.verify(Base64.getUrlDecoder().decode(parts.group(4)))).isTrue();
    return new String(Base64.getUrlDecoder().decode(parts.group(3)), StandardCharsets.UTF_8);
  }

  @Test
  void shouldSignLikeRfcExample() throws GeneralSecurityException {
    assertThat(verifiedClaims(EXAMPLE)).contains("\"aud\":\"https://push.example.net\"");
    String text = VapidKey.generate();
    VapidKey key = VapidKey.parse(text);

    String authorization =
        key.authorization(
            URI.create("https://push.example.net:8443/x?y=z"), "mailto:push@example.com", NOW);

    assertThat(TestJwts.json(verifiedClaims(authorization)))
        .isEqualTo(
            TestJwts.json(
                "{\"aud\":\"https://push.example.net:8443\",\"exp\":%d,\"sub\":\"mailto:push@example.com\"}"
                    .formatted(NOW.getEpochSecond() + 12 * 3600)));
    assertThat(authorization).endsWith("k=" + key.publicKey());
    assertThat(VapidKey.parse(text).publicKey()).isEqualTo(key.publicKey());
  }

  @Test
  void shouldRejectInvalidKeyWithoutLeakingIt() {
    assertThatThrownBy(() -> VapidKey.parse("secret")).hasMessageNotContaining("secret");
    assertThatThrownBy(() -> VapidKey.parse("c2VjcmV0.AAAA")).hasMessage("not a VAPID key");
  }
}
