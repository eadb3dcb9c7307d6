package io.kodama.feature.signin.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LogoutTokenVerifierIT {

  @Test
  void shouldDistinguishTheProvidersOwnInvalidTokens() throws IOException {
    try (FakeIdentityProvider provider = new FakeIdentityProvider()) {
      OpenIdProviderConfig config = provider.config("company", List.of(), Map.of());
      var verifier =
          new LogoutTokenVerifier(
              config, OpenIdDiscovery.fetch(config.issuer(), new OpenIdHttpClient()));
      Function<String, InvalidLogoutTokenException> reject =
          token ->
              catchThrowableOfType(
                  InvalidLogoutTokenException.class, () -> verifier.verify(token, Instant.now()));
      String withoutExpiry =
          provider.logoutToken(claims -> claims.subject("a").expirationTime(null));
      String otherClient = provider.logoutToken(claims -> claims.subject("a").audience("shop"));
      String idToken = provider.logoutToken(claims -> claims.subject("a").claim("events", null));
      String wrongSignature =
          withoutExpiry.substring(0, withoutExpiry.lastIndexOf('.'))
              + idToken.substring(idToken.lastIndexOf('.'));

      assertThat(reject.apply(withoutExpiry))
          .hasMessageContaining("[exp]")
          .matches(InvalidLogoutTokenException::isAuthentic);
      assertThat(List.of("", otherClient, idToken, wrongSignature))
          .map(reject)
          .noneMatch(InvalidLogoutTokenException::isAuthentic);
    }
  }
}
