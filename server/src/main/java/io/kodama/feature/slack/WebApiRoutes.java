package io.kodama.feature.slack;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.BatchedList;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestAuthenticator;
import io.kodama.core.rest.RequestPools;
import io.kodama.core.rest.RequestScope;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.TokenOwner;
import io.kodama.feature.integrations.bots.SlackScopes;
import io.kodama.feature.slack.api.SlackArguments;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.platform.capacity.FairShare;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Authenticates calls of the Web API and dispatches them to their methods.
 *
 * <p>Slack's SDKs retry every status other than 200, without an idempotency key. A call therefore
 * gets such a status only if it had no effect: 429 for a rate limit, or 503 before its method ran.
 */
final class WebApiRoutes implements Routes {
  static final String BASE = "/slack/api";

  private final MethodRegistry methods;
  private final BotService bots;
  private final FairShare callsPerBot;
  private final Consumer<SlackRequest> observer;

  /**
   * @param maxRequests the number of requests that the server handles at a time
   * @param observer receives each authenticated call before its method does
   */
  WebApiRoutes(
      MethodRegistry methods, BotService bots, int maxRequests, Consumer<SlackRequest> observer) {
    this.methods = methods;
    this.bots = bots;
    this.observer = observer;
    this.callsPerBot = new FairShare("requests", RequestPools.perUser(maxRequests));
  }

  /** The token may be in the body, so the handler authenticates the caller. */
  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.unauthenticated("GET", "/:method", this::handle),
        Endpoint.unauthenticated("POST", "/:method", this::handle)
            .notAudited(Exemption.DISPATCHER));
  }

  @Override
  public Map<String, AuditDeclaration> auditDeclarations() {
    return methods.auditDeclarations();
  }

  /** Converts the API's problem details to a Slack error. Other responses are unchanged. */
  static ApiResponse convertError(ApiResponse response) {
    if (!(response.body() instanceof ApiException.ProblemDetails problem)) {
      return response;
    }
    Code code = Code.valueOf(problem.code().toUpperCase(Locale.ROOT));
    ObjectNode body = SlackException.of(code, problem.detail()).toJson();
    return code == Code.RATE_LIMITED || code == Code.BUSY
        ? new ApiResponse(response.status(), body, response.headers())
        : ApiResponse.ok(body);
  }

  private ApiResponse handle(ApiRequest http) {
    String method = http.keyInPath("method");
    try {
      ObjectNode arguments =
          SlackArguments.parse(
              http.query(), http.headers().get("Content-Type"), http.body().getBytes());
      String token =
          Objects.requireNonNullElse(
              RequestAuthenticator.bearerToken(http.headers().get("Authorization")),
              arguments.path("token").asText(""));
      arguments.remove("token");
      if (method.equals("api.test")) {
        return ApiResponse.ok(echo(arguments));
      }
      TokenOwner bot = authenticate(token);
      ApiResponse response = call(method, new SlackRequest(withCaller(http, bot), bot, arguments));
      return response.withHeader("X-OAuth-Scopes", SlackScopes.header(bot.rights(), bot.grants()));
    } catch (SlackException e) {
      return ApiResponse.ok(e.toJson());
    }
  }

  private ApiResponse call(String method, SlackRequest request) {
    try (var _ = RequestScope.moveTo(callsPerBot, request.userId())) {
      observer.accept(request);
      ObjectNode body = methods.call(method, request);
      return body.get("items") instanceof POJONode node
              && node.getPojo() instanceof BatchedList<?> items
          ? items.respond(body)
          : ApiResponse.ok(body);
    } catch (SlackException e) {
      return ApiResponse.ok(e.toJson());
    }
  }

  private static ObjectNode echo(ObjectNode arguments) {
    String error = arguments.path("error").asText("");
    return (error.isEmpty() ? SlackJson.ok() : new SlackException(error).toJson())
        .set("args", arguments);
  }

  /** Costs one indexed query. Nothing is cached, so a revocation applies to the next call. */
  private TokenOwner authenticate(String token) {
    if (token.isEmpty()) {
      throw new SlackException("not_authed");
    }
    boolean prefixed = token.startsWith("xoxb-") || token.startsWith("xapp-");
    return Optional.of(prefixed ? token.substring("xoxb-".length()) : token)
        .filter(bots::handles)
        .flatMap(bots::authenticate)
        .orElseThrow(
            () -> new SlackException("invalid_auth", "Use the current token of a Kodama bot."));
  }

  private static ApiRequest withCaller(ApiRequest http, TokenOwner bot) {
    Credential credential = Credential.ofSession(bot.userId(), bot.tokenId());
    boolean mayRead = bot.rights().contains(Right.READ);
    return new ApiRequest(
        new Caller.Person(bot.userId(), null, false, false, mayRead, credential, null, null),
        http.address(),
        http.client(),
        http.server(),
        http.path(),
        http.query(),
        http.body(),
        http.headers(),
        null);
  }
}
