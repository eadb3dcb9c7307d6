package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.client.ClientMetadata;
import com.nimbusds.oauth2.sdk.client.RegistrationError;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.store.TokenHash;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;

/**
 * An application that users can authorize.
 *
 * @param name chosen by the client and not verified
 * @param secret null for a public client
 */
record OAuthClient(String id, String name, List<URI> redirectUris, @Nullable TokenHash secret) {

  private static final int MAX_REDIRECT_URIS = 10;
  private static final Set<String> USED_FIELDS =
      Set.of("client_name", "redirect_uris", "token_endpoint_auth_method");

  /** Parses client metadata (RFC 7591). Fields that the server does not use cannot make it fail. */
  static ClientMetadata parseMetadata(JSONObject json) throws ParseException {
    JSONObject used = new JSONObject(json);
    used.entrySet()
        .removeIf(field -> field.getValue() == null || !USED_FIELDS.contains(field.getKey()));
    if (used.get("redirect_uris") instanceof List<?> uris
        && uris.stream().anyMatch(Objects::isNull)) {
      throw new ParseException(
          "redirect_uris must not contain null."); // Nimbus does not check this
    }
    return ClientMetadata.parse(used);
  }

  /**
   * Validates metadata. Redirect URIs that are not allowed are dropped, because a client may list a
   * custom scheme as one of several alternatives.
   */
  static OAuthClient of(
      String id, ClientMetadata metadata, @Nullable TokenHash secret, List<URI> customUris) {
    List<URI> uris =
        Stream.ofNullable(metadata.getRedirectionURIs())
            .flatMap(Set::stream)
            .filter(uri -> RedirectUris.isAllowed(uri) || customUris.contains(uri))
            .toList();
    if (uris.isEmpty() || uris.size() > MAX_REDIRECT_URIS) {
      throw new OAuthException(
          RegistrationError.INVALID_REDIRECT_URI,
          "redirect_uris must have 1 to %d URIs that use HTTPS, or HTTP on localhost. An administrator can allow a custom scheme in mcp.custom-redirect-uris."
              .formatted(MAX_REDIRECT_URIS));
    }
    String name =
        Optional.ofNullable(metadata.getName())
            .filter(ApiJson::isText)
            .flatMap(AccountRules::displayName)
            .orElseGet(() -> RedirectUris.displayHost(uris.getFirst()));
    return new OAuthClient(id, name, uris, secret);
  }

  /** Drops the custom redirect URIs that are no longer allowed. */
  OAuthClient restrictedTo(List<URI> customUris) {
    return new OAuthClient(
        id,
        name,
        redirectUris.stream()
            .filter(uri -> !RedirectUris.isCustom(uri) || customUris.contains(uri))
            .toList(),
        secret);
  }

  /**
   * Returns the redirect URI of an authorization request.
   *
   * @param requested may be null if the client has only one
   */
  URI redirectUri(@Nullable URI requested) {
    if (requested == null && redirectUris.size() == 1) {
      return redirectUris.getFirst();
    }
    if (requested == null
        || redirectUris.stream().noneMatch(uri -> RedirectUris.matches(uri, requested))) {
      throw new OAuthException(
          OAuth2Error.INVALID_REQUEST, "redirect_uri is not registered for this client.");
    }
    return requested;
  }
}
