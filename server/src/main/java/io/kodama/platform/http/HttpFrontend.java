package io.kodama.platform.http;

import io.kodama.platform.capacity.EvictingBudget;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server on a process's single port. It serves health checks and metrics, and delegates
 * {@code /ws} to the gateway and everything else to the API if the process has those roles. There
 * is one listening socket, with one acceptor and handler per event loop.
 */
public final class HttpFrontend {

  /**
   * Maximum size of the request line and of the header block. An access token is under a kilobyte;
   * a search query of 1,000 characters takes up to 12,000 bytes when percent-encoded.
   */
  static final int MAX_HEADER_BYTES = 16 * 1024;

  /**
   * How long the API keeps serving before the port closes. During this time, each response closes
   * its connection. If a connection were closed while a request arrives, a proxy could not know
   * whether to retry it.
   */
  public static final Duration DRAIN_DELAY = Duration.ofSeconds(1);

  /** How long in-flight requests may take after the port closes. */
  private static final Duration SHUTDOWN_GRACE_PERIOD = Duration.ofSeconds(5);

  /** How often to check for connections that have not sent a request, or are no longer allowed. */
  private static final long TIMEOUT_CHECK_INTERVAL_MILLIS = 1_000;

  /** Even a small server must hold the web app for several slow clients, outside the heap. */
  private static final long CONNECTION_BYTES =
      Math.max(16 << 20, HeapShare.HTTP_CONNECTIONS.bytes());

  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The handlers of the gateway and API roles, each null if this process does not have the role,
   * and the rules for reaching them.
   */
  public record Handlers(
      @Nullable Handler<HttpServerRequest> gateway,
      @Nullable Handler<HttpServerRequest> api,
      NetworkGate.Rules networks) {}

  /** Blocks for as long as a stopping server keeps answering requests. */
  @FunctionalInterface
  interface StopDelay {
    void await() throws InterruptedException;
  }

  private final Vertx vertx;
  private final HttpConfig config;
  private final @Nullable X509KeyManager certificate;
  private final Readiness readiness;
  private final Metrics metrics;
  private final Handlers handlers;
  private final StopDelay stopDelay;
  private final ConnectionRateLimiter connectionLimit;
  private final MetricsAccess metricsAccess;
  private final ProxyWarnings proxyWarnings;
  private final BasePath base;
  private final EvictingBudget connectionMemory = new EvictingBudget(CONNECTION_BYTES);
  private final AtomicInteger port = new AtomicInteger();
  private volatile boolean stopping;
  private volatile Duration gracePeriod = SHUTDOWN_GRACE_PERIOD;
  private @Nullable String deploymentId;

  /**
   * @param certificate the TLS key manager, or null for plain HTTP
   * @param limiter counts WebSocket handshakes per address, in this process only
   * @param drainDelay {@link #DRAIN_DELAY} if other processes can take over the traffic
   */
  public HttpFrontend(
      Vertx vertx,
      HttpConfig config,
      @Nullable X509KeyManager certificate,
      Readiness readiness,
      Metrics metrics,
      Handlers handlers,
      RateLimiter limiter,
      Duration drainDelay) {
    this(
        vertx,
        config,
        certificate,
        readiness,
        metrics,
        handlers,
        limiter,
        () -> Thread.sleep(drainDelay));
  }

  HttpFrontend(
      Vertx vertx,
      HttpConfig config,
      @Nullable X509KeyManager certificate,
      Readiness readiness,
      Metrics metrics,
      Handlers handlers,
      RateLimiter limiter,
      StopDelay stopDelay) {
    this.vertx = vertx;
    this.config = config;
    this.certificate = certificate;
    this.connectionLimit = new ConnectionRateLimiter(config, limiter);
    this.metricsAccess = new MetricsAccess(config);
    this.proxyWarnings = new ProxyWarnings(config);
    this.base = new BasePath(config.basePath());
    this.readiness = readiness;
    this.metrics = metrics;
    this.handlers = handlers;
    this.stopDelay = stopDelay;
  }

  /** Returns the number of event loops that share the port. */
  public static int eventLoops() {
    return Runtime.getRuntime().availableProcessors();
  }

  /** Fails early if the port cannot be bound. */
  public static void requirePortAvailable(HttpConfig config) throws StartupException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(config.host(), config.port()));
    } catch (IOException e) {
      throw cannotListen(config, e);
    }
  }

  /** Starts the server and blocks until it is listening. */
  public void start() throws StartupException {
    try {
      deploymentId =
          vertx
              .deployVerticle(
                  ServerVerticle::new, new DeploymentOptions().setInstances(eventLoops()))
              .toCompletionStage()
              .toCompletableFuture()
              .get(START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw cannotListen(config, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartupException("Interrupted while opening the HTTP port.", e);
    }
  }

  private static StartupException cannotListen(HttpConfig config, Exception cause) {
    String reason = StartupException.rootMessage(cause);
    return new StartupException(
        reason.contains("in use")
            ? "Port %d is in use by another program. Choose another port with --port."
                .formatted(config.port())
            : "Cannot listen on port %d of %s (%s). Choose another port or address with --port or --host."
                .formatted(config.port(), config.host(), reason),
        cause);
  }

  public int port() {
    return port.get();
  }

  /**
   * Stops listening and waits, with a timeout, for in-flight requests. The gateway closes the
   * connections it has taken over.
   */
  public void stop() throws Exception {
    String id = deploymentId;
    deploymentId = null;
    if (id != null) {
      stopping = true;
      stopDelay.await();
      vertx
          .undeploy(id)
          .toCompletionStage()
          .toCompletableFuture()
          .get(SHUTDOWN_GRACE_PERIOD.plusSeconds(5).toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** Makes {@link #stop} close all connections at once. */
  public void skipGracePeriod() {
    gracePeriod = Duration.ZERO;
  }

  /** With port 0, all event loops share one random port. */
  private SocketAddress address() {
    return config.port() == 0
        ? SocketAddress.sharedRandomPort(1, config.host())
        : SocketAddress.inetSocketAddress(config.port(), config.host());
  }

  private HttpServerOptions options() {
    HttpServerOptions options = new HttpServerOptions();
    if (certificate != null) {
      options
          .setSsl(true)
          .setUseAlpn(false) // WebSocket upgrades need HTTP/1.1
          .setKeyCertOptions(KeyCertOptions.wrap(certificate));
    }
    return options
        .setHttp2ClearTextEnabled(false)
        .setMaxInitialLineLength(MAX_HEADER_BYTES)
        .setMaxHeaderSize(MAX_HEADER_BYTES)
        .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
        .setIdleTimeout((int) config.idleTimeout().toMillis())
        .setTcpNoDelay(true)
        .setAcceptBacklog(4096)
        // Socket Mode: the SDKs send an acknowledgment with a whole view as one frame.
        .setMaxWebSocketFrameSize(HttpServerOptions.DEFAULT_MAX_WEBSOCKET_MESSAGE_SIZE)
        .setPerMessageWebSocketCompressionSupported(false)
        .setPerFrameWebSocketCompressionSupported(false)
        .setCompressionSupported(false);
  }

  private void handle(HttpServerRequest original, HttpConnections connections, NetworkGate gate) {
    if (!connections.admit(original)) {
      return;
    }
    if (base.isBare(original)) {
      original.response().setStatusCode(308).putHeader("Location", base.text() + "/").end();
      return;
    }
    HttpServerRequest request = base.strip(original);
    if ("/ws".equals(request.path())
        && GatewayRequestType.of(request) == GatewayRequestType.WEBSOCKET) {
      request.response().putHeader("Connection", "close"); // unless the upgrade succeeds
    }
    request.response().putHeader("X-Content-Type-Options", "nosniff");
    if (stopping) {
      request.response().putHeader("Connection", "close");
    }
    if (certificate != null) {
      request.response().putHeader("Strict-Transport-Security", "max-age=31536000");
    }
    proxyWarnings.checkRequest(request);
    String path = request.path() == null ? "" : request.path();
    switch (path) {
      case "/ws" -> gate.handle(request, this::connect);
      case "/health/live" -> text(request, 200, "live\n");
      case "/health/ready" -> ready(request);
      case "/health/serving" -> serving(request);
      case "/metrics" -> scrape(request);
      default -> gate.handle(request, allowed -> delegate(handlers.api(), allowed));
    }
  }

  private void connect(HttpServerRequest request) {
    proxyWarnings.checkUpgrade(request);
    Optional<Duration> retryAfter =
        handlers.gateway() == null ? Optional.empty() : connectionLimit.acquire(request);
    if (retryAfter.isPresent()) {
      request.response().putHeader("Retry-After", String.valueOf(1 + retryAfter.get().toSeconds()));
      text(request, 429, "Too many connections from this address.\n");
    } else {
      delegate(handlers.gateway(), request);
    }
  }

  private static void delegate(
      @Nullable Handler<HttpServerRequest> handler, HttpServerRequest request) {
    if (handler == null) {
      text(request, 404, "This process does not run the role that serves this path.\n");
    } else {
      handler.handle(request);
    }
  }

  private void serving(HttpServerRequest request) {
    Optional<String> reason = readiness.notServingReason();
    text(request, reason.isEmpty() ? 200 : 503, reason.orElse("serving") + "\n");
  }

  private void ready(HttpServerRequest request) {
    List<String> failing = readiness.failing();
    String checks =
        readiness.names().stream()
            .map(name -> "\"%s\":%s".formatted(name, !failing.contains(name)))
            .collect(Collectors.joining(","));
    String status =
        failing.isEmpty() ? "ready" : failing.contains("draining") ? "draining" : "not ready";
    HttpServerResponse response = request.response();
    response
        .setStatusCode(failing.isEmpty() ? 200 : 503)
        .putHeader("Content-Type", "application/json");
    response.end("{\"status\":\"%s\",\"checks\":{%s}}\n".formatted(status, checks));
  }

  private void scrape(HttpServerRequest request) {
    if (!metricsAccess.allows(request)) {
      text(request, 403, "This address is not allowed to read metrics. Add it to metrics.allow.\n");
      return;
    }
    request
        .response()
        .putHeader("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
        .end(metrics.scrape());
  }

  private static void text(HttpServerRequest request, int status, String body) {
    request
        .response()
        .setStatusCode(status)
        .putHeader("Content-Type", "text/plain; charset=utf-8")
        .end(body);
  }

  /** The server instance of one event loop. */
  private final class ServerVerticle extends VerticleBase {

    private @Nullable HttpServer server;

    @Override
    public Future<?> start() {
      HttpServerOptions options = options();
      HttpServer created = vertx.createHttpServer(options);
      server = created;
      HttpConnections connections =
          new HttpConnections(config.idleTimeout(), connectionMemory, options);
      NetworkGate gate = new NetworkGate(handlers.networks(), ClientAddress.from(config));
      vertx.setPeriodic(
          TIMEOUT_CHECK_INTERVAL_MILLIS,
          _ -> {
            connections.closeExpired();
            gate.refresh();
          });
      return created
          .connectionHandler(connections::onConnect)
          .requestHandler(request -> handle(request, connections, gate))
          .listen(address())
          .onSuccess(listening -> port.set(listening.actualPort()));
    }

    @Override
    public Future<?> stop() {
      return server == null
          ? Future.succeededFuture()
          : server.shutdown(gracePeriod.toMillis(), TimeUnit.MILLISECONDS);
    }
  }
}
