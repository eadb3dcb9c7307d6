package io.kodama.feature.mcp;

import com.nimbusds.oauth2.sdk.ResponseMode;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerMetadata;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.Routes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import net.minidev.json.JSONObject;

/**
 * Serves protected resource metadata (RFC 9728) and authorization server metadata (RFC 8414), below
 * {@link OAuthUrls#WELL_KNOWN}.
 */
record OAuthDiscoveryRoutes(PublicUrls urls, String basePath, Supplier<McpSettings> settings)
    implements Routes {

  private static final String SERVER_METADATA = "/oauth-authorization-server";

  @Override
  public List<Endpoint> endpoints() {
    List<Endpoint> all = new ArrayList<>();
    all.add(get(OAuthUrls.RESOURCE_METADATA, OAuthDiscoveryRoutes::resource));
    all.add(get(OAuthUrls.RESOURCE_METADATA + OAuthUrls.RESOURCE, OAuthDiscoveryRoutes::resource));
    all.add(get(SERVER_METADATA, this::server));
    if (!basePath.isEmpty()) {
      // Both RFCs put the base path after the well-known name.
      all.add(
          get(
              OAuthUrls.RESOURCE_METADATA + basePath + OAuthUrls.RESOURCE,
              OAuthDiscoveryRoutes::resource));
      all.add(get(SERVER_METADATA + basePath, this::server));
      all.add(get("/openid-configuration", this::serverInOpenIdFormat));
    }
    return all;
  }

  private Endpoint get(String path, Function<OAuthUrls, Map<String, Object>> document) {
    return Endpoint.unauthenticated(
        "GET", path, request -> ApiResponse.ok(document.apply(OAuthUrls.of(urls, request))));
  }

  private static Map<String, Object> resource(OAuthUrls urls) {
    return Map.of(
        "resource", urls.resource(),
        "resource_name", "Kodama",
        "authorization_servers", List.of(urls.issuer().getValue()),
        "scopes_supported", McpScope.WRITE.toOAuth().toStringList(),
        "bearer_methods_supported", List.of("header"));
  }

  private JSONObject server(OAuthUrls urls) {
    AuthorizationServerMetadata metadata = new AuthorizationServerMetadata(urls.issuer());
    metadata.setAuthorizationEndpointURI(urls.endpoint("/authorize"));
    metadata.setTokenEndpointURI(urls.endpoint("/token"));
    metadata.setRegistrationEndpointURI(urls.endpoint("/register"));
    metadata.setRevocationEndpointURI(urls.endpoint("/revoke"));
    metadata.setScopes(McpScope.WRITE.toOAuth());
    metadata.setResponseTypes(List.of(ResponseType.CODE));
    metadata.setResponseModes(List.of(ResponseMode.QUERY));
    metadata.setGrantTypes(OAuthClients.GRANT_TYPES);
    metadata.setCodeChallengeMethods(List.of(CodeChallengeMethod.S256));
    metadata.setTokenEndpointAuthMethods(OAuthClients.AUTHENTICATION_METHODS);
    metadata.setRevocationEndpointAuthMethods(OAuthClients.AUTHENTICATION_METHODS);
    metadata.setSupportsAuthorizationResponseIssuerParam(true);
    return metadata
        .toJSONObject()
        .appendField(
            "client_id_metadata_document_supported", settings.get().advertisesMetadataDocuments());
  }

  /**
   * Of the locations that clients try, only OpenID's is below the base path, which may be all that
   * a reverse proxy forwards. Its format requires three more fields. The server issues no ID
   * tokens, so the key set is empty.
   */
  private JSONObject serverInOpenIdFormat(OAuthUrls urls) {
    return server(urls)
        .appendField("jwks_uri", urls.endpoint("/jwks").toString())
        .appendField("subject_types_supported", List.of("public"))
        .appendField("id_token_signing_alg_values_supported", List.of("RS256"));
  }
}
