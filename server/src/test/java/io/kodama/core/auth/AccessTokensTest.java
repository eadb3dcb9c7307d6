package io.kodama.core.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.kodama.core.auth.AccessTokens.Reason;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.store.Credential;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessTokensTest {

  private static final RevocationCache NONE_REVOKED =
      new RevocationCache(Duration.ofHours(1), InstantSource.system());

  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final UserId ALICE = new UserId(42);
  private static final DeviceId PHONE = new DeviceId("phone");

  private final SigningKeys keys = SigningKeys.ephemeral();
  private final AccessTokens tokens = at(NOW, keys);

  @Test
  void shouldReturnClaimsOfValidToken() {
    Credential firstEpoch = Credential.NONE.withOwner(new Credential.Holder(ALICE, 0, 0));
    assertThat(tokens.verify(tokens.issue(ALICE, PHONE, true, Duration.ofMinutes(15))))
        .isEqualTo(new Verified.Valid(ALICE, PHONE, firstEpoch, true, NOW.plusSeconds(900), null));
    assertThat(tokens.verify(tokens.issue(ALICE, null, false, Duration.ofMinutes(15))))
        .isEqualTo(new Verified.Valid(ALICE, null, firstEpoch, false, NOW.plusSeconds(900), null));
  }

  @Test
  void shouldExpireAtExactSecond() {
    String token = tokens.issue(ALICE, PHONE, false, Duration.ofSeconds(60));

    assertThat(at(NOW.plusSeconds(59), keys).verify(token)).isInstanceOf(Verified.Valid.class);
    assertThat(at(NOW.plusSeconds(60), keys).verify(token)).isEqualTo(invalid(Reason.EXPIRED));
  }

  @Test
  void shouldCheckRevocationAndExpiryAtEveryUse() {
    AtomicReference<Instant> now = new AtomicReference<>(NOW);
    RevocationCache revocations = new RevocationCache(Duration.ofHours(1), now::get);
    AccessTokens verifier = new AccessTokens(keys, revocations, now::get);
    String token = tokens.issue(ALICE, PHONE, false, Duration.ofSeconds(60));
    assertThat(verifier.verify(token)).isInstanceOf(Verified.Valid.class);

    revocations.setBlockedUsers(List.of(ALICE));
    assertThat(verifier.verify(token)).isEqualTo(invalid(Reason.REVOKED));
    now.set(NOW.plusSeconds(60));
    assertThat(verifier.verify(token)).isEqualTo(invalid(Reason.EXPIRED));
  }

  @Test
  void shouldRejectTokenSignedWithOtherKeys() {
    String foreign = at(NOW, SigningKeys.ephemeral()).issue(ALICE, PHONE, true, Duration.ofDays(1));

    assertThat(tokens.verify(foreign)).isEqualTo(invalid(Reason.BAD_SIGNATURE));
  }

  @Test
  void shouldRejectTamperedClaims() {
    String[] mine = tokens.issue(ALICE, PHONE, false, Duration.ofDays(1)).split("\\.", -1);
    String[] admins = tokens.issue(ALICE, PHONE, true, Duration.ofDays(1)).split("\\.", -1);

    assertThat(tokens.verify(mine[0] + "." + admins[1] + "." + mine[2]))
        .isEqualTo(invalid(Reason.BAD_SIGNATURE));
  }

  @Test
  void shouldRejectOtherAlgorithms() throws JOSEException {
    JWTClaimsSet claims =
        new JWTClaimsSet.Builder()
            .subject("42")
            .expirationTime(Date.from(NOW.plusSeconds(60)))
            .build();
    ECKey pair = new ECKeyGenerator(Curve.P_256).keyID("pair").generate();
    AccessTokens ofPair = at(NOW, new SigningKeys(List.of(pair)));
    SignedJWT signedWithThePublicKey =
        new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("pair").build(), claims);
    signedWithThePublicKey.sign(new MACSigner(pair.toPublicJWK().toJSONString()));
    SignedJWT signedWithAnotherKind =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(keys.signingKey().getKeyID()).build(),
            claims);
    signedWithAnotherKind.sign(new ECDSASigner(pair));

    assertThat(ofPair.verify(signedWithThePublicKey.serialize()))
        .isEqualTo(invalid(Reason.BAD_SIGNATURE));
    assertThat(tokens.verify(signedWithAnotherKind.serialize()))
        .isEqualTo(invalid(Reason.BAD_SIGNATURE));
    assertThat(tokens.verify(new PlainJWT(claims).serialize()))
        .isInstanceOf(Verified.Invalid.class);
  }

  @Test
  void shouldAcceptTokensOfKeyPairUntilRetired() throws JOSEException {
    ECKey pair = new ECKeyGenerator(Curve.P_256).keyID("pair").generate();
    String old =
        at(NOW, new SigningKeys(List.of(pair))).issue(ALICE, PHONE, false, Duration.ofDays(1));

    assertThat(at(NOW, new SigningKeys(List.of(keys.signingKey(), pair))).verify(old))
        .isInstanceOf(Verified.Valid.class);
    assertThat(tokens.verify(old)).isEqualTo(invalid(Reason.BAD_SIGNATURE));
  }

  @Test
  void shouldVerifyWithAllKeysAndSignWithTheFirst() {
    SigningKeys next = SigningKeys.ephemeral();
    SigningKeys both = new SigningKeys(List.of(next.signingKey(), keys.signingKey()));
    String old = tokens.issue(ALICE, PHONE, false, Duration.ofDays(1));

    assertThat(at(NOW, both).verify(old)).isInstanceOf(Verified.Valid.class);
    assertThat(at(NOW, next).verify(at(NOW, both).issue(ALICE, PHONE, false, Duration.ofDays(1))))
        .isInstanceOf(Verified.Valid.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", "a.b.c", "kdm_abc", "e30.e30.e30", "\u0000", "木霊"})
  void shouldRejectMalformedToken(String text) {
    assertThat(tokens.verify(text)).isInstanceOf(Verified.Invalid.class);
  }

  @Test
  void shouldRejectOversizedToken() {
    assertThat(tokens.verify("a".repeat(1 << 20))).isEqualTo(invalid(Reason.MALFORMED));
  }

  private static Verified invalid(Reason reason) {
    return new Verified.Invalid(reason);
  }

  private static AccessTokens at(Instant now, SigningKeys keys) {
    return new AccessTokens(keys, NONE_REVOKED, InstantSource.fixed(now));
  }
}
