package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.id.Issuer;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.PublicUrls;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The public URLs of the authorization server and of its only resource, the MCP endpoint.
 *
 * @param base the server's URL with its base path
 */
record OAuthUrls(URI base) {

  static final String OAUTH = "/oauth";
  static final String WELL_KNOWN = "/.well-known";
  static final String RESOURCE_METADATA = "/oauth-protected-resource";
  static final String RESOURCE = Api.BASE + McpRoutes.PATH;

  static OAuthUrls of(PublicUrls urls, ApiRequest request) {
    try {
      return new OAuthUrls(new URI(urls.baseUrl(request)));
    } catch (URISyntaxException e) {
      throw ApiException.invalid("The Host header is malformed.");
    }
  }

  Issuer issuer() {
    return new Issuer(base);
  }

  URI endpoint(String path) {
    return URI.create(base + OAUTH + path);
  }

  String resource() {
    return base + RESOURCE;
  }

  /**
   * Checks resource indicators (RFC 8707), so that a user cannot be led to approve a token for this
   * server while connecting to another. Clients of MCP 2025-03-26 send none.
   */
  void requireOwnResource(@Nullable List<URI> requested) {
    List<URI> own =
        Stream.of(resource(), resource() + "/", base.toString(), base + "/")
            .map(URI::create)
            .toList();
    if (requested != null && !own.containsAll(requested)) {
      throw new OAuthException(OAuth2Error.INVALID_TARGET, "resource must be " + resource());
    }
  }

  /**
   * Returns the {@code WWW-Authenticate} header of the MCP endpoint. It names both scopes, so that
   * the user can choose.
   *
   * @param error null if the request had no token
   */
  String challenge(@Nullable String error) {
    return "Bearer %sresource_metadata=\"%s\", scope=\"%s\""
        .formatted(
            error == null ? "" : "error=\"" + error + "\", ",
            base + WELL_KNOWN + RESOURCE_METADATA + RESOURCE,
            McpScope.WRITE.toOAuth());
  }
}
