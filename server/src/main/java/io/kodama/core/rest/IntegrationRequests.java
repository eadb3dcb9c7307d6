package io.kodama.core.rest;

import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.auth.Secrets;
import io.kodama.platform.http.IntegrationType;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.net.RFC3986;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the requests of integrations for the network policy, without blocking. It does not
 * authenticate: a request qualifies only if its endpoint will reject it unless the integration's
 * credential is valid. A token on a public endpoint, such as the sign-in, therefore does not count.
 */
public final class IntegrationRequests
    implements Function<HttpServerRequest, Set<IntegrationType>> {

  private static final Pattern WEBHOOK = Pattern.compile("POST /api/v1/webhooks/[^/]+/?");
  private static final Pattern MCP =
      Pattern.compile(
          "/api/v1/mcp/?|/oauth/(register|token|revoke|jwks)|/\\.well-known/(oauth-.*|openid-configuration)");

  /** This public endpoint requires a valid token unless the URL has the key of a download link. */
  private static final String FILE_DOWNLOAD = "GET /files/:file_id";

  /** Percent-encoding could hide the parameter's name. */
  private static final Pattern POSSIBLE_LINK_KEY = Pattern.compile("(?i)key|%");

  private final EndpointTable endpoints;
  private final ApiKeyService keys;

  IntegrationRequests(EndpointTable endpoints, ApiKeyService keys) {
    this.endpoints = endpoints;
    this.keys = keys;
  }

  @Override
  public Set<IntegrationType> apply(HttpServerRequest request) {
    String path = String.valueOf(request.path());
    try {
      // The web app is routed by the raw path, and the API by the normalized one.
      return path.equals(RFC3986.normalizePath(path))
          ? classify(
              request.method().name(),
              path,
              Objects.requireNonNullElse(request.query(), ""),
              RequestAuthenticator.bearerToken(request.getHeader("Authorization")))
          : Set.of();
    } catch (IllegalArgumentException e) {
      return Set.of();
    }
  }

  private Set<IntegrationType> classify(
      String method, String path, String query, @Nullable String token) {
    if (WEBHOOK.matcher(method + " " + path).matches()) {
      return Set.of(IntegrationType.WEBHOOKS);
    }
    if (MCP.matcher(path).matches()) {
      return Set.of(IntegrationType.MCP);
    }
    if (path.startsWith("/slack/")) {
      return Set.of(IntegrationType.BOTS);
    }
    if (token == null) {
      return Set.of();
    }
    if (path.startsWith("/scim/") && keys.hasKeyFormat(token)) {
      return Set.of(IntegrationType.SCIM, IntegrationType.API_KEYS);
    }
    if (!(endpoints.find(method, path) instanceof EndpointTable.Match.Found found)
        || !requiresToken(found.endpoint(), query)) {
      return Set.of();
    }
    if (keys.hasKeyFormat(token)) {
      return Set.of(IntegrationType.API_KEYS);
    }
    return token.startsWith(Secrets.BOT_TOKEN_PREFIX) ? Set.of(IntegrationType.BOTS) : Set.of();
  }

  private static boolean requiresToken(Endpoint endpoint, String query) {
    return endpoint.permission() != Permission.PUBLIC
        || (endpoint.name().equals(FILE_DOWNLOAD) && !POSSIBLE_LINK_KEY.matcher(query).find());
  }
}
