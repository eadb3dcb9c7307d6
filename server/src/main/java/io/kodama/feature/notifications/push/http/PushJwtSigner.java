package io.kodama.feature.notifications.push.http;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.Set;

/** Signs JSON Web Tokens (RFC 7519) for push services, with ES256 or RS256. */
public final class PushJwtSigner {

  private PushJwtSigner() {}

  /** Returns the serialized token. The push service issues RSA keys, so any size is accepted. */
  public static String sign(PrivateKey key, JWSHeader header, JWTClaimsSet claims) {
    SignedJWT token = new SignedJWT(header, claims);
    try {
      token.sign(
          key instanceof ECPrivateKey ecKey
              ? new ECDSASigner(ecKey)
              : new RSASSASigner(key, Set.of(AllowWeakRSAKey.getInstance())));
    } catch (JOSEException e) {
      throw new IllegalArgumentException("the key cannot be used for signing", e);
    }
    return token.serialize();
  }
}
