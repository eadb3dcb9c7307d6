package io.kodama.feature.notifications.push.http;

import static org.awaitility.Awaitility.await;

import io.kodama.LocalhostCertificate;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PfxOptions;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/**
 * A local push service over TLS, with optional HTTP/2. It records requests and returns queued
 * responses, or by default 200 with an empty object. Like APNs, it allows one stream per HTTP/2
 * connection until it has accepted a request on it.
 */
public final class FakePushServer implements AutoCloseable {

  /** The stream limit of a connection after its first accepted request. */
  private static final int MAX_STREAMS = 10;

  private static final int CLOSE = -1;

  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
  private final Queue<QueuedResponse> responses = new ConcurrentLinkedQueue<>();
  private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
  private final AtomicInteger connected = new AtomicInteger();
  private final SSLContext tls;
  private final HttpServer server;

  /** Completes when a request arrives that gets no response. */
  private volatile CompletableFuture<Void> hung = new CompletableFuture<>();

  /** A received request, with header names in lower case. */
  public record Request(
      String version, String method, String path, Map<String, String> headers, Buffer content) {

    public String header(String name) {
      return headers.getOrDefault(name, "");
    }

    public String text() {
      return content.toString(StandardCharsets.UTF_8);
    }

    public byte[] body() {
      return content.getBytes();
    }
  }

  /**
   * @param status the HTTP status, or 0 to send no response
   */
  public record QueuedResponse(int status, String body, Map<String, String> headers) {}

  /** Starts the server with a new certificate for {@code localhost}. */
  public FakePushServer(Path folder) throws Exception {
    LocalhostCertificate certificate = LocalhostCertificate.create(folder.resolve("stand-in.p12"));
    tls = certificate.clientContext();
    server =
        vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setUseAlpn(true)
                    .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(1))
                    .setKeyCertOptions(
                        new PfxOptions()
                            .setPath(certificate.store().toString())
                            .setPassword(LocalhostCertificate.PASSWORD)))
            .connectionHandler(this::connect)
            .requestHandler(this::handle)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .get(60, TimeUnit.SECONDS);
    warmUp();
  }

  /** The first TLS exchange of a process can take longer than the connect timeout. */
  private void warmUp() {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url())).build();
    try (BoundedHttpClient client = client()) {
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(() -> client.call(request).statusCode() == 200);
    }
    reset();
  }

  private void connect(HttpConnection connection) {
    connected.incrementAndGet();
    connections.add(connection);
    connection.closeHandler(_ -> connections.remove(connection));
  }

  private void handle(HttpServerRequest request) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    request.headers().forEach(entry -> headers.put(entry.getKey(), entry.getValue()));
    request
        .body()
        .onSuccess(
            body -> {
              requests.add(
                  new Request(
                      request.version().name(),
                      request.method().name(),
                      request.uri(),
                      headers,
                      body));
              QueuedResponse queued = responses.poll();
              respond(request, queued == null ? new QueuedResponse(200, "{}", Map.of()) : queued);
            });
  }

  private void respond(HttpServerRequest request, QueuedResponse queued) {
    if (queued.status() == 0) {
      hung.complete(null);
      return;
    }
    if (queued.status() == CLOSE) {
      request.connection().close();
      return;
    }
    if (request.version() == HttpVersion.HTTP_2 && queued.status() == 200) {
      request.connection().updateSettings(new Http2Settings().setMaxConcurrentStreams(MAX_STREAMS));
    }
    HttpServerResponse response = request.response().setStatusCode(queued.status());
    queued.headers().forEach(response::putHeader);
    response.end(Buffer.buffer(queued.body()));
  }

  /**
   * Returns a client that trusts only this server and times out immediately on {@link #willHang}.
   */
  public BoundedHttpClient client() {
    return new BoundedHttpClient(tls, Duration.ofSeconds(60), this::awaitResponse);
  }

  private HttpResponse<String> awaitResponse(
      CompletableFuture<HttpResponse<String>> response, long timeout, TimeUnit unit)
      throws ExecutionException, InterruptedException, TimeoutException {
    CompletableFuture.anyOf(response, hung).get(timeout, unit);
    if (!response.isDone()) {
      hung = new CompletableFuture<>();
      throw new TimeoutException();
    }
    return response.get();
  }

  /** Clears the recorded requests, the queued responses and the connection count. */
  public void reset() {
    requests.clear();
    responses.clear();
    connected.set(0);
  }

  public String url() {
    return "https://localhost:" + server.actualPort();
  }

  public void willRespond(int status, String body) {
    responses.add(new QueuedResponse(status, body, Map.of()));
  }

  public void willRespond(int status, String body, String header, String value) {
    responses.add(new QueuedResponse(status, body, Map.of(header, value)));
  }

  /** Sends no response to the next request. */
  public void willHang() {
    willRespond(0, "");
  }

  /** Reads the next request and closes its connection. */
  public void willClose() {
    willRespond(CLOSE, "");
  }

  /** Sends GOAWAY on every connection, and waits until the client has read it. */
  @SuppressWarnings("deprecation") // its successor, shutdown, closes the connection before the ping
  public void goAway() {
    for (HttpConnection connection : connections) {
      // The client keeps the connection until its idle timeout, so a ping serves as the marker.
      connection
          .goAway(0)
          .ping(Buffer.buffer(new byte[8]))
          .onSuccess(_ -> connections.remove(connection));
    }
    await().until(connections::isEmpty);
  }

  /** Returns the number of connections accepted so far. */
  public int connectionCount() {
    return connected.get();
  }

  /** Returns the number of received requests that {@link #take} has not returned yet. */
  public int requestCount() {
    return requests.size();
  }

  /** Waits for and returns the next received request. */
  public Request take() throws InterruptedException {
    Request request = requests.poll(60, TimeUnit.SECONDS);
    if (request == null) {
      throw new AssertionError("no request was received");
    }
    return request;
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
  }
}
