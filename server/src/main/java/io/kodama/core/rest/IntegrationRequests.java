package io.kodama.core.rest;

import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.auth.Secrets;
import io.kodama.platform.http.IntegrationType;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.net.RFC3986;
import java.util.List;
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

  /**
   * A request that is not authenticated yet.
   *
   * @param operation the {@link Endpoint#name} of its endpoint below {@link Api#BASE}, or ""
   * @param tokenTypes the integration whose token format it has, if any
   */
  public record Request(
      String method,
      String path,
      String query,
      String operation,
      Set<IntegrationType> tokenTypes) {}

  /** Recognizes the requests of one feature's integration. */
  @FunctionalInterface
  public interface Rule {

    /** Returns the integrations of a request, or nothing to leave it to the other rules. */
    Set<IntegrationType> classify(Request request);

    /** Returns a rule for a regular expression that matches the method, a space and the path. */
    static Rule matching(String regex, IntegrationType type) {
      Pattern pattern = Pattern.compile(regex);
      return request ->
          pattern.matcher(request.method() + " " + request.path()).matches()
              ? Set.of(type)
              : Set.of();
    }
  }

  private final EndpointTable endpoints;
  private final List<Rule> rules;
  private final ApiKeyService keys;

  IntegrationRequests(EndpointTable endpoints, List<Rule> rules, ApiKeyService keys) {
    this.endpoints = endpoints;
    this.rules = List.copyOf(rules);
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
    Endpoint endpoint =
        endpoints.find(method, path) instanceof EndpointTable.Match.Found found
            ? found.endpoint()
            : null;
    Request request =
        new Request(method, path, query, endpoint == null ? "" : endpoint.name(), typesOf(token));
    for (Rule rule : rules) {
      Set<IntegrationType> types = rule.classify(request);
      if (!types.isEmpty()) {
        return types;
      }
    }
    return endpoint == null || endpoint.permission() == Permission.PUBLIC
        ? Set.of()
        : request.tokenTypes();
  }

  private Set<IntegrationType> typesOf(@Nullable String token) {
    if (token == null) {
      return Set.of();
    }
    if (keys.hasKeyFormat(token)) {
      return Set.of(IntegrationType.API_KEYS);
    }
    return token.startsWith(Secrets.BOT_TOKEN_PREFIX) ? Set.of(IntegrationType.BOTS) : Set.of();
  }
}
