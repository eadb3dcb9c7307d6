package io.kodama.feature.signin.oidc;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches claims that an ID token lacks from the UserInfo endpoint. Okta, for example, returns
 * {@code email_verified} only there. Thread-safe; blocks.
 */
final class UserInfoClaims {

  private static final Logger LOG = LoggerFactory.getLogger(UserInfoClaims.class);
  private static final String EMAIL = "email";
  private static final String VERIFIED = "email_verified";

  private final OpenIdProviderConfig config;
  private final OpenIdHttpClient http;

  UserInfoClaims(OpenIdProviderConfig config, OpenIdHttpClient http) {
    this.config = config;
    this.http = http;
  }

  /**
   * Returns the token's claims with the missing ones added. The token's claims take precedence.
   *
   * @param endpoint null if the provider has none
   */
  ProviderClaims complete(IDTokenClaimsSet token, @Nullable URI endpoint, AccessToken access)
      throws IOException, ParseException {
    Map<String, Object> all = new HashMap<>(token.toJSONObject());
    ProviderClaims claims = new ProviderClaims(all);
    String email = claims.text(EMAIL);
    boolean incomplete = email.isEmpty() || !claims.has(config.groupsClaim());
    if (endpoint == null || (!incomplete && claims.has(VERIFIED))) {
      return claims;
    }
    Map<String, Object> extra;
    try {
      extra = new HashMap<>(fetch(token, endpoint, access));
    } catch (IOException | ParseException e) {
      if (incomplete || !config.domains().isEmpty()) {
        throw e;
      }
      // Entra ID never sends email_verified, and its sign-in must not depend on a second service.
      LOG.warn(
          "UserInfo request to {} failed; treating the email address as unverified: {}",
          config.name(),
          e.toString());
      return claims;
    }
    String otherEmail = new ProviderClaims(extra).text(EMAIL);
    if (!email.isEmpty() && !otherEmail.isEmpty() && !email.equalsIgnoreCase(otherEmail)) {
      extra.remove(VERIFIED); // It vouches for a different address.
    }
    extra.forEach(all::putIfAbsent);
    return new ProviderClaims(all);
  }

  private Map<String, Object> fetch(IDTokenClaimsSet token, URI endpoint, AccessToken access)
      throws IOException, ParseException {
    HTTPResponse response = new UserInfoRequest(endpoint, access).toHTTPRequest().send(http);
    if (response.getStatusCode() >= 500 || response.getStatusCode() == 429) {
      // Treating an outage as "no claims" would remove the user from their groups.
      throw new IOException(endpoint + " returned HTTP " + response.getStatusCode());
    }
    UserInfoResponse parsed = UserInfoResponse.parse(response);
    UserInfo info = parsed.indicatesSuccess() ? parsed.toSuccessResponse().getUserInfo() : null;
    return info != null && info.getSubject().equals(token.getSubject())
        ? info.toJSONObject()
        : Map.of();
  }
}
