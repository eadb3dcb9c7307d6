package io.kodama.core.rest;

import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.auth.ApiKeyService;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.EndpointTable.Match;
import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.GatedFeature;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP API: all endpoints, and their description at {@code /openapi.yaml}. Owns no connections
 * or threads, so it needs no closing.
 */
public final class Api {

  /** The path prefix of all endpoints. */
  public static final String BASE = "/api/v1";

  private static final Logger LOG = LoggerFactory.getLogger(Api.class);
  private static final String DESCRIPTION = "openapi.yaml";
  private static final List<String> READING = List.of("GET", "HEAD");

  private final List<Endpoint> endpoints = new ArrayList<>();
  private final Map<String, AuditDeclaration> auditDeclarations = new TreeMap<>();
  private final List<Map.Entry<String, Handler<RoutingContext>>> filters = new ArrayList<>();
  private final Map<String, Handler<RoutingContext>> mounts = new LinkedHashMap<>();
  private final List<IntegrationRequests.Rule> integrationRules = new ArrayList<>();
  private final RequestAuthenticator authentication;
  private final CurrentValues currentValues = new CurrentValues();
  private final RequestDispatcher front;
  private final PartRegistry parts;
  private final ApiKeyService apiKeys;
  private final ClusterVersions versions;
  private final CorsHandler crossOrigin;
  private final Buffer description = Buffer.buffer(description());

  /**
   * Creates an API without routes. Add them from one thread, before calling {@link #router}.
   *
   * @param executor runs the handlers, which block
   * @param diskFull whether a full disk explains a database outage
   */
  public Api(
      ApiSettings settings,
      RequestAuthenticator authentication,
      Executor executor,
      BooleanSupplier diskFull,
      ClusterVersions versions) {
    this.versions = versions;
    this.apiKeys = authentication.apiKeys();
    this.authentication = authentication;
    this.front =
        new RequestDispatcher(
            authentication,
            settings.addresses(),
            executor,
            settings.maxRequests(),
            settings.linger(),
            diskFull);
    this.parts = new PartRegistry(authentication);
    this.crossOrigin = new CorsHandler(settings.origins(), settings.publicUrl());
  }

  /**
   * The order of calls does not matter: a literal path segment takes precedence over a parameter.
   */
  public void add(Routes routes) {
    declared(routes).forEach(endpoint -> endpoints.addAll(endpoint.withAlias()));
    parts.add(routes);
    currentValues.add(routes);
  }

  public PartRegistry parts() {
    return parts;
  }

  /**
   * Serves another protocol outside {@link #BASE}, with the API's authentication and limits.
   *
   * @param format converts each response, so that errors have the protocol's format
   */
  public void mount(String base, UnaryOperator<ApiResponse> format, Routes... routes) {
    EndpointTable table =
        new EndpointTable(base, Stream.of(routes).flatMap(this::declared).toList());
    mountHandler(base, routing -> dispatch(routing, table, format));
  }

  /**
   * Passes the requests for a path outside {@link #BASE}, and for all paths below it, to a handler
   * on the event loop. No authentication or limit applies.
   */
  public void mountHandler(String base, Handler<RoutingContext> handler) {
    mounts.put(base, handler);
  }

  /** Runs a handler on the event loop before each request to a path below {@link #BASE}. */
  public void addFilter(String path, Handler<RoutingContext> filter) {
    filters.add(Map.entry(path, filter));
  }

  /** Returns the problem document for a failure in a route, and logs an unexpected failure. */
  public ApiResponse toErrorResponse(Throwable failure, String method, String path) {
    return front.toErrorResponse(failure, method, path);
  }

  /** Rejects requests to a path that come from a web page of an origin that is not allowed. */
  public void requireAllowedOrigin(String path) {
    addFilter(path, crossOrigin::requireAllowed);
  }

  /**
   * Returns a router that handles every request, including those for unknown paths. It may serve
   * several servers and event loops.
   */
  public Router router(Vertx vertx) {
    Router router = Router.router(vertx);
    router.route().handler(crossOrigin::handle);
    filters.forEach(filter -> router.route(BASE + filter.getKey()).handler(filter.getValue()));
    router
        .route("/" + DESCRIPTION)
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(
            routing ->
                routing.response().putHeader("Content-Type", "application/yaml").end(description));
    router
        .route("/" + DESCRIPTION)
        .handler(
            routing ->
                answerOtherMethod(routing, String.join(", ", READING), UnaryOperator.identity()));
    EndpointTable table = new EndpointTable(BASE, endpoints);
    mounts.forEach((base, handler) -> router.route(base + "/*").handler(handler));
    router.route().handler(routing -> dispatch(routing, table, UnaryOperator.identity()));
    router.errorHandler(
        400, routing -> fail(routing, ApiException.invalid("The request is malformed.")));
    router.errorHandler(404, routing -> fail(routing, ApiException.notFound("call")));
    router.errorHandler(500, Api::failInternally);
    return router;
  }

  /**
   * Returns a test for the paths that belong to the API and not to the web app. {@link #BASE} and
   * each mount reserve their first segment. Call it after all routes are added.
   */
  public Predicate<String> paths() {
    Set<String> reserved =
        Stream.concat(Stream.of(BASE, "/" + DESCRIPTION), mounts.keySet().stream())
            .map(Api::firstSegment)
            .collect(Collectors.toUnmodifiableSet());
    return path -> reserved.contains(firstSegment(path));
  }

  private static String firstSegment(String path) {
    int end = path.indexOf('/', 1);
    return end < 0 ? path : path.substring(0, end);
  }

  private Stream<Endpoint> declared(Routes routes) {
    routes.auditDeclarations().forEach(auditDeclarations::putIfAbsent);
    return routes.endpoints().stream()
        .map(authentication::guardAccount)
        .map(this::guardFields)
        .map(this::guardVersion);
  }

  private Endpoint guardFields(Endpoint endpoint) {
    ReadOnlyFields fields = endpoint.readOnly();
    return fields == null
        ? endpoint
        : endpoint.checking(request -> fields.check(request, endpoint.path(), currentValues));
  }

  private Endpoint guardVersion(Endpoint endpoint) {
    GatedFeature gate = endpoint.gate();
    return gate == null ? endpoint : endpoint.checking(_ -> versions.require(gate));
  }

  /** Returns the audit declarations of all protocols, by operation. */
  public Map<String, AuditDeclaration> auditDeclarations() {
    return Collections.unmodifiableMap(auditDeclarations);
  }

  /**
   * Lets the network policy recognize integrations whose routes check the credential themselves.
   */
  public void addIntegration(IntegrationRequests.Rule rule) {
    integrationRules.add(rule);
  }

  /** Returns the classifier for the network policy. Call it after all routes are added. */
  public IntegrationRequests integrationRequests() {
    return new IntegrationRequests(new EndpointTable(BASE, endpoints), integrationRules, apiKeys);
  }

  /** Returns all endpoints. */
  public List<Endpoint> endpoints() {
    return List.copyOf(endpoints);
  }

  private static void fail(RoutingContext routing, ApiException problem) {
    EncodedResponse.write(routing.request(), problem.toResponse());
  }

  private void dispatch(
      RoutingContext routing, EndpointTable table, UnaryOperator<ApiResponse> format) {
    Match match;
    try {
      match = table.find(routing.request().method().name(), routing.normalizedPath());
    } catch (IllegalArgumentException e) {
      routing.fail(400);
      return;
    }
    switch (match) {
      case Match.Found found ->
          front.dispatch(routing, found.endpoint(), found.parameters(), format);
      case Match.OtherMethod other -> answerOtherMethod(routing, other.allowHeader(), format);
      case Match.NotFound _ ->
          EncodedResponse.write(
              routing.request(), format.apply(ApiException.notFound("call").toResponse()));
    }
  }

  /** Responds to OPTIONS, and to methods that a path does not support. */
  private static void answerOtherMethod(
      RoutingContext routing, String methods, UnaryOperator<ApiResponse> format) {
    ApiResponse answer =
        HttpMethod.OPTIONS.equals(routing.request().method())
            ? ApiResponse.noContent()
            : ApiException.of(Code.METHOD_NOT_ALLOWED, "This path supports only " + methods + ".")
                .toResponse();
    EncodedResponse.write(routing.request(), format.apply(answer.withHeader("Allow", methods)));
  }

  private static void failInternally(RoutingContext routing) {
    LOG.atError().setCause(routing.failure()).log("Request failed on the event loop");
    fail(
        routing,
        ApiException.of(
            Code.INTERNAL, "An internal error occurred. See the server log for details."));
  }

  private static byte[] description() {
    try (InputStream file = Api.class.getResourceAsStream("/" + DESCRIPTION)) {
      if (file == null) {
        throw new IllegalStateException(DESCRIPTION + " is missing from the jar");
      }
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
