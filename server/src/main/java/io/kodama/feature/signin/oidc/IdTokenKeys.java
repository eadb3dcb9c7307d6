package io.kodama.feature.signin.oidc;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;

/**
 * Selects the key that verifies an ID token: the provider's public key, or for HMAC the client
 * secret (OpenID Connect Core, section 10.1). HMAC is accepted only if the provider advertises the
 * algorithm, and never with a published key.
 */
final class IdTokenKeys implements JWSKeySelector<SecurityContext> {

  /** RFC 7518, section 3.2. */
  private static final int MIN_SECRET_BYTES = 32;

  private final OpenIdDiscovery provider;
  private final byte[] clientSecret;

  IdTokenKeys(OpenIdDiscovery provider, String clientSecret) {
    this.provider = provider;
    this.clientSecret = clientSecret.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public List<? extends Key> selectJWSKeys(JWSHeader header, SecurityContext context)
      throws KeySourceException {
    JWSAlgorithm algorithm = header.getAlgorithm();
    if (!JWSAlgorithm.Family.HMAC_SHA.contains(algorithm)) {
      return provider.keys().selectJWSKeys(header, context);
    }
    List<JWSAlgorithm> advertised = provider.metadata().getIDTokenJWSAlgs();
    if (advertised == null || !advertised.contains(algorithm)) {
      throw new KeySourceException(
          "the ID token is signed with %s, which the provider does not advertise"
              .formatted(algorithm));
    }
    if (clientSecret.length < MIN_SECRET_BYTES) {
      throw new KeySourceException(
          ("the ID token is signed with %s, which requires a client secret of at least %d bytes;"
                  + " use a longer secret or give the provider an RSA or EC signing key")
              .formatted(algorithm, MIN_SECRET_BYTES));
    }
    return List.of(new SecretKeySpec(clientSecret, "HMAC"));
  }
}
