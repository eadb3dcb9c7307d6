package io.kodama.core.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWTClaimsSet;
import java.text.ParseException;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;

/** Signs state that a client holds and returns later. The client can read it. Thread-safe. */
public final class StateSigner {

  private static final String STATE_CLAIM = "state";

  private final TokenSigner signer;

  StateSigner(SigningKeys keys, String type) {
    this.signer = new TokenSigner(keys, new JOSEObjectType(type));
  }

  public String sign(List<String> state, Instant expiry) {
    return signer.sign(
        new JWTClaimsSet.Builder()
            .claim(STATE_CLAIM, state)
            .expirationTime(Date.from(expiry))
            .build());
  }

  /** Returns the state, or empty if the token is invalid, expired or of another type. */
  public Optional<List<String>> verify(String token, Instant now) {
    try {
      JWTClaimsSet claims = signer.verify(token);
      return now.isBefore(claims.getExpirationTime().toInstant())
          ? Optional.of(claims.getStringListClaim(STATE_CLAIM))
          : Optional.empty();
    } catch (JOSEException | ParseException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
