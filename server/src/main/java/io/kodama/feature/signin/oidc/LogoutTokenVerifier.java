package io.kodama.feature.signin.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.SimpleSecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.validators.LogoutTokenValidator;
import io.kodama.core.auth.Secrets;
import io.kodama.core.user.ProviderLogoutStore.Logout;
import java.security.Key;
import java.text.ParseException;
import java.time.Instant;
import java.util.Objects;

/** Validates logout tokens (OpenID Connect Back-Channel Logout 1.0, section 2.6). */
record LogoutTokenVerifier(OpenIdProviderConfig config, OpenIdDiscovery provider) {

  /**
   * May download the provider's keys. Throws {@link InvalidLogoutTokenException} for an invalid
   * token.
   */
  Logout verify(String text, Instant now) {
    boolean authentic = false;
    try {
      SignedJWT token = SignedJWT.parse(text);
      JWTClaimsSet claims = token.getJWTClaimsSet();
      authentic = isAuthentic(token, claims);
      String issuer =
          provider
              .issuers()
              .expected(
                  Objects.toString(claims.getIssuer(), ""),
                  claims.getClaim("tid") instanceof String tenant ? tenant : "");
      // The typ header is only recommended. The events claim excludes ID tokens.
      new LogoutTokenValidator(
              new Issuer(issuer),
              new ClientID(config.clientId()),
              false,
              new IdTokenKeys(provider, config.clientSecret()),
              null)
          .validate(token);
      if (claims.getIssueTime().toInstant().isAfter(now.plus(OpenIdProvider.MAX_CLOCK_SKEW))) {
        throw new BadJOSEException("the token was issued in the future");
      }
      return new Logout(
          config.id(),
          provider.issuers().canonical(issuer),
          claims.getSubject(),
          claims.getStringClaim("sid"),
          Secrets.hash("logout " + config.id() + " " + claims.getJWTID()),
          claims.getExpirationTime().toInstant().plus(OpenIdProvider.MAX_CLOCK_SKEW));
    } catch (ParseException | JOSEException | BadJOSEException | RuntimeException e) {
      // Nimbus throws unchecked exceptions for some malformed headers and claims.
      throw new InvalidLogoutTokenException(e, authentic);
    }
  }

  /**
   * Excludes signed tokens that a user could obtain: ID tokens, access tokens and those of other
   * clients.
   */
  private boolean isAuthentic(SignedJWT token, JWTClaimsSet claims) throws JOSEException {
    if (!claims.getAudience().contains(config.clientId()) || claims.getClaim("events") == null) {
      return false;
    }
    JWSHeader header = token.getHeader();
    for (Key key :
        new IdTokenKeys(provider, config.clientSecret())
            .selectJWSKeys(header, new SimpleSecurityContext())) {
      if (token.verify(new DefaultJWSVerifierFactory().createJWSVerifier(header, key))) {
        return true;
      }
    }
    return false;
  }
}
