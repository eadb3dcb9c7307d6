package io.kodama.core.rest;

import io.kodama.core.auth.Secrets;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiResponse.FileRange;
import io.kodama.core.store.RevokedCredentialException;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.FairShare.Limits;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnknownCursorException;
import io.kodama.platform.db.UnstorableException;
import io.kodama.platform.http.ClientAddress;
import io.kodama.platform.http.ErrorReason;
import io.kodama.platform.http.RequestBodyGate;
import io.kodama.platform.runtime.LogThrottle;
import io.kodama.platform.version.UpgradePendingException;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches requests from the event loops to handlers on request threads.
 *
 * <p>A request takes a slot in one of the {@link RequestPools} only after its body has been read
 * and its caller is known, so neither slow senders nor invalid tokens occupy slots. If the body may
 * be large, the caller is authenticated before it is read.
 */
final class RequestDispatcher {

  private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final RequestAuthenticator authenticator;
  private final ClientAddress addresses;
  private final Executor executor;
  private final Duration linger;
  private final BooleanSupplier diskFull;
  private final LogThrottle outageLog = new LogThrottle();
  private final RequestPools pools;
  private final BodyBudget bodyBudget = new BodyBudget();

  /** An API key is looked up in the database, and any client can invent one. */
  private final FairShare keyChecks =
      new FairShare("requests", new Limits(32, 8, 1_024, 512, Duration.ofSeconds(10)));

  private final StreamingResponseSender longResponses = new StreamingResponseSender();

  RequestDispatcher(
      RequestAuthenticator authenticator,
      ClientAddress addresses,
      Executor executor,
      int maxRequests,
      Duration linger,
      BooleanSupplier diskFull) {
    this.diskFull = diskFull;
    this.authenticator = authenticator;
    this.addresses = addresses;
    this.executor = executor;
    this.linger = linger;
    this.pools = new RequestPools(maxRequests);
  }

  /** Runs on the event loop. */
  void dispatch(
      RoutingContext routing,
      Endpoint endpoint,
      Map<String, String> path,
      UnaryOperator<ApiResponse> format) {
    Context context = routing.vertx().getOrCreateContext();
    HttpServerRequest request = routing.request();
    Map<String, String> query;
    try {
      query = new QueryParameters(routing.queryParams());
    } catch (IllegalArgumentException e) {
      EncodedResponse.write(
          request,
          format.apply(ApiException.invalid("The query string is malformed.").toResponse()));
      return;
    }
    String address = addresses.of(request);
    RequestExchange exchange =
        new RequestExchange(
            context,
            request,
            path,
            query,
            address,
            addresses.serverOrigin(request),
            endpoint,
            bodyBudget.open(endpoint, address),
            endpoint.isStreamed() ? RequestBodyGate.of(request) : null,
            linger,
            format);
    if (endpoint.acceptsLargeBody()) {
      request.pause();
      start(exchange);
    } else if (!BodyReader.hasBody(request)) {
      start(exchange);
    } else {
      BodyReader.read(request, endpoint.maxBody(), exchange.body(), context)
          .onSuccess(_ -> start(exchange))
          .onFailure(
              failure ->
                  EncodedResponse.of(
                          format.apply(toErrorResponse(failure, endpoint)),
                          Caller.ANONYMOUS,
                          request)
                      .write(request, linger));
    }
  }

  private void start(RequestExchange exchange) {
    try {
      executor.execute(
          () -> {
            // The response can refer to the parsed body until it is encoded.
            try (var _ = exchange.body()) {
              respond(exchange);
            }
          });
    } catch (RejectedExecutionException e) {
      rejectBusy(exchange);
    }
  }

  /** Runs on a request thread. The slot is released before a slow client reads the response. */
  private void respond(RequestExchange exchange) {
    Caller caller = Caller.ANONYMOUS;
    ApiResponse response;
    try {
      caller = authenticate(exchange);
      response = run(exchange, caller);
    } catch (RuntimeException | Error e) {
      response = toErrorResponse(e, exchange.endpoint());
    }
    try {
      send(exchange, response, caller);
    } catch (RuntimeException | Error e) {
      send(exchange, toErrorResponse(e, exchange.endpoint()), caller);
    }
  }

  private Caller authenticate(RequestExchange exchange) {
    String authorization = exchange.request().getHeader("Authorization");
    boolean isKey = authorization != null && authorization.contains(Secrets.API_KEY_PREFIX);
    try (var _ = isKey ? keyChecks.acquire(ClientAddress.network(exchange.address())) : null) {
      return authenticator.authenticate(
          exchange.request()::getHeader, exchange.endpoint().permission());
    }
  }

  private void send(RequestExchange exchange, ApiResponse response, Caller caller) {
    switch (response.body()) {
      case ApiResponse.Stream stream ->
          longResponses.sendArchive(exchange, response, stream, caller);
      case ApiResponse.StreamedJson json ->
          longResponses.sendJson(exchange, response, json, caller);
      case FileRange part when isRelayed(exchange, part) ->
          longResponses.sendRemoteFile(exchange, response, part);
      case null, default ->
          exchange.send(
              EncodedResponse.of(exchange.format().apply(response), caller, exchange.request()));
    }
  }

  private static boolean isRelayed(RequestExchange exchange, FileRange part) {
    return part.file() instanceof Blob.Remote
        && part.length() > 0
        && !exchange.request().method().equals(HttpMethod.HEAD);
  }

  private void rejectBusy(RequestExchange exchange) {
    exchange.body().close();
    send(
        exchange,
        ApiException.busy("The server is handling too many requests. Try again later.", RETRY_AFTER)
            .toResponse(),
        Caller.ANONYMOUS);
  }

  private ApiResponse run(RequestExchange exchange, Caller caller) {
    Endpoint endpoint = exchange.endpoint();
    try (RequestScope scope = new RequestScope(exchange, caller)) {
      if (endpoint.acceptsLargeBody() && !endpoint.isStreamed()) {
        readBody(exchange, scope);
      }
      FairShare pool = pools.select(endpoint);
      if (pool != null) {
        scope.enter(pool);
      }
      Buffer complete = exchange.body().take(scope);
      return pools.isForReads(pool)
          ? handle(exchange, caller, complete)
          : scope.call(() -> handle(exchange, caller, complete));
    }
  }

  private ApiResponse handle(RequestExchange exchange, Caller caller, Buffer body) {
    try (BodyStream stream = exchange.endpoint().isStreamed() ? exchange.stream() : null) {
      return handle(exchange, caller, body, stream);
    }
  }

  private ApiResponse handle(
      RequestExchange exchange, Caller caller, Buffer body, @Nullable BodyStream stream) {
    ApiRequest request =
        new ApiRequest(
            caller,
            exchange.address(),
            exchange.userAgent(),
            exchange.serverOrigin(),
            exchange.path(),
            exchange.query(),
            body,
            name -> header(exchange, name),
            stream);
    return exchange.endpoint().handle(authenticator.resolver().resolve(request));
  }

  /** Several {@code Prefer} or {@code X-Forwarded-For} headers are equivalent to one list. */
  private static @Nullable String header(RequestExchange exchange, String name) {
    String first = exchange.request().getHeader(name);
    return first != null
            && (name.equalsIgnoreCase("Prefer") || name.equalsIgnoreCase("X-Forwarded-For"))
        ? String.join(",", exchange.request().headers().getAll(name))
        : first;
  }

  private static void readBody(RequestExchange exchange, RequestScope scope) {
    long length = BodyReader.maxLength(exchange.request(), exchange.endpoint().maxBody());
    if (length > Endpoint.DEFAULT_MAX_BODY_BYTES) {
      exchange.body().reserveLarge(scope, length);
    }
    exchange.readBody();
  }

  private ApiResponse toErrorResponse(Throwable failure, Endpoint endpoint) {
    return toErrorResponse(failure, endpoint.method(), endpoint.path());
  }

  /** Logs the route's template instead of the request's path, which can contain a secret. */
  ApiResponse toErrorResponse(Throwable failure, String method, String path) {
    return switch (failure) {
      case ApiException problem -> problem.toResponse();
      case OverloadException overload -> ApiException.of(overload).toResponse();
      case StoreUnavailableException full when full.isDiskFull() || diskFull.getAsBoolean() ->
          ApiException.diskFull(RETRY_AFTER).toResponse();
      case StoreUnavailableException unavailable -> {
        if (outageLog.isDue()) {
          LOG.atWarn().setCause(unavailable).log("The database is unavailable");
        }
        yield ApiException.busy("The database is unavailable. Try again later.", RETRY_AFTER)
            .toResponse();
      }
      case UnstorableException unstorable -> {
        LOG.atInfo().setCause(unstorable).log("The database rejected the data of a request");
        yield ApiException.invalid("The request contains data that cannot be stored.").toResponse();
      }
      case UpgradePendingException pending ->
          ApiException.notAllowed(String.valueOf(pending.getMessage()))
              .withReason(ErrorReason.UPGRADING)
              .toResponse();
      case RevokedCredentialException _ -> RequestAuthenticator.unauthenticated().toResponse();
      case UnknownCursorException unknown ->
          ApiException.invalid("cursor must be the next_cursor of a previous page").toResponse();
      default -> {
        LOG.atError()
            .addKeyValue("method", method)
            .addKeyValue("path", Api.BASE + path)
            .setCause(failure)
            .log("Request failed");
        yield ApiException.of(
                Code.INTERNAL, "An internal error occurred. See the server log for details.")
            .toResponse();
      }
    };
  }
}
