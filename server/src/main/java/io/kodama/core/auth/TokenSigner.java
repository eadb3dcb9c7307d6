package io.kodama.core.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.HashMap;
import java.util.Map;

/**
 * Signs and verifies JWTs with the installation's keys. Each kind of token has a distinct type
 * header (RFC 8725, 3.11), so that one cannot be used as another. Thread-safe.
 */
final class TokenSigner {

  private final JWSHeader header;
  private final JWSSigner signer;
  private final Map<String, KeyVerifier> verifiers;

  TokenSigner(SigningKeys keys, JOSEObjectType type) {
    JWK signing = keys.signingKey();
    this.header =
        new JWSHeader.Builder(algorithm(signing)).type(type).keyID(signing.getKeyID()).build();
    Map<String, KeyVerifier> byId = new HashMap<>();
    try {
      this.signer =
          signing instanceof ECKey pair
              ? new ECDSASigner(pair)
              : new MACSigner(signing.toOctetSequenceKey());
      for (JWK key : keys.keys()) {
        byId.put(key.getKeyID(), new KeyVerifier(algorithm(key), verifier(key)));
      }
    } catch (JOSEException e) {
      throw new IllegalArgumentException("invalid signing key", e);
    }
    this.verifiers = Map.copyOf(byId);
  }

  /** The only algorithm accepted for a key, regardless of the token's header, and its verifier. */
  private record KeyVerifier(JWSAlgorithm algorithm, JWSVerifier verifier) {}

  private static JWSAlgorithm algorithm(JWK key) {
    return key instanceof ECKey ? JWSAlgorithm.ES256 : JWSAlgorithm.HS256;
  }

  private static JWSVerifier verifier(JWK key) throws JOSEException {
    return key instanceof ECKey pair
        ? new ECDSAVerifier(pair)
        : new MACVerifier(key.toOctetSequenceKey());
  }

  String sign(JWTClaimsSet claims) {
    SignedJWT token = new SignedJWT(header, claims);
    try {
      token.sign(signer);
    } catch (JOSEException e) {
      throw new IllegalStateException("failed to sign a token", e);
    }
    return token.serialize();
  }

  /**
   * Verifies a token and returns its claims.
   *
   * @throws JOSEException if the signature or the type is wrong
   * @throws ParseException if the text is not a JWT
   */
  JWTClaimsSet verify(String token) throws JOSEException, ParseException {
    SignedJWT jwt = parse(token);
    String keyId = jwt.getHeader().getKeyID();
    KeyVerifier keyVerifier = keyId == null ? null : verifiers.get(keyId);
    if (keyVerifier == null
        || !keyVerifier.algorithm().equals(jwt.getHeader().getAlgorithm())
        || !header.getType().equals(jwt.getHeader().getType())
        || !jwt.verify(keyVerifier.verifier())) {
      throw new JOSEException("invalid token signature");
    }
    return jwt.getJWTClaimsSet();
  }

  /** Nimbus throws unchecked exceptions for some headers, such as the JSON value {@code null}. */
  private static SignedJWT parse(String token) throws ParseException {
    try {
      return SignedJWT.parse(token);
    } catch (RuntimeException e) {
      throw new ParseException("malformed token header", 0);
    }
  }
}
