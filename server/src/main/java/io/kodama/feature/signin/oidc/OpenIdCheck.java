package io.kodama.feature.signin.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.platform.runtime.RemoteText;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.util.EnumMap;
import java.util.Map;

/**
 * Tests the settings of an identity provider without a user, and explains the first step that
 * fails.
 */
record OpenIdCheck(OpenIdProviderConfig config, OpenIdProvider client, OpenIdHttpClient http) {

  private enum Step {
    DISCOVERY(
        "Check that the issuer URL is exactly the provider's, without /.well-known/openid-configuration, and that this server can reach it."),
    KEYS("Check that this server can reach the provider's jwks_uri."),
    CREDENTIALS(
        "Check the client ID and the client secret, and that the client may use the authorization code flow.");

    final String advice;

    Step(String advice) {
      this.advice = advice;
    }
  }

  ConnectionReport run(String redirectUri) {
    Map<Step, String> details = new EnumMap<>(Step.class);
    Step step = Step.DISCOVERY;
    try {
      OpenIdDiscovery discovery = OpenIdDiscovery.fetch(config.issuer(), http);
      details.put(step, "Found the issuer " + discovery.issuers().stated() + ".");
      step = Step.KEYS;
      JWKSet keys =
          JWKSet.parse(
              http.retrieveResource(discovery.metadata().getJWKSetURI().toURL()).getContent());
      details.put(step, "Keys found: " + keys.size() + ".");
      step = Step.CREDENTIALS;
      details.put(step, checkCredentials(discovery, redirectUri));
      return ConnectionReport.of(details, step, true);
    } catch (IOException | ParseException | RuntimeException e) {
      // The SDK throws unchecked exceptions for malformed endpoints and keys.
      String reason =
          ConnectionReport.explainNetwork(e)
              .orElse(RemoteText.sanitize(String.valueOf(e.getMessage()), 500) + ".");
      details.put(step, reason + " " + step.advice);
      return ConnectionReport.of(details, step, false);
    }
  }

  /** Redeems an invalid code. The error tells whether the client was accepted (RFC 6749, 5.2). */
  private String checkCredentials(OpenIdDiscovery discovery, String redirectUri)
      throws IOException {
    HTTPResponse response =
        client.requestTokens(
            discovery,
            new OpenIdProvider.Callback("test", "", "kodama-connection-test", null),
            URI.create(redirectUri));
    String error = String.valueOf(ErrorObject.parse(response).getCode());
    if (error.equals("invalid_grant")) {
      return "The provider did not reject the client. Only a sign-in also verifies the redirect URI "
          + redirectUri
          + ".";
    }
    if (response.getStatusCode() == 401
        || error.equals("invalid_client")
        || error.equals("unauthorized_client")) {
      throw new IOException("The provider rejected the client's credentials");
    }
    if (response.getStatusCode() >= 404) {
      throw new IOException("The token endpoint returned HTTP " + response.getStatusCode());
    }
    return ConnectionReport.WARNING
        + "the provider's response (HTTP %d) does not show whether the credentials are valid. Save, and sign in to verify them."
            .formatted(response.getStatusCode());
  }
}
