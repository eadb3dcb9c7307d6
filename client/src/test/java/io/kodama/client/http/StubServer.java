package io.kodama.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An HTTP server that returns configured responses and records the requests. */
public final class StubServer implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * A recorded request.
   *
   * @param target the method, path and query
   */
  public record RecordedRequest(String target, @Nullable String authorization, JsonNode body) {}

  /** A response to return. An empty {@code retryAfter} omits the header. */
  public record StubResponse(int status, String type, String body, String retryAfter) {

    public static StubResponse json(int status, String body) {
      return new StubResponse(status, "application/json", body, "");
    }

    public static StubResponse problem(int status, String code, String retryAfter) {
      return new StubResponse(
          status,
          "application/problem+json",
          "{\"type\":\"about:blank\",\"status\":"
              + status
              + ",\"title\":\"Title\",\"detail\":\"what is wrong\",\"code\":\""
              + code
              + "\"}",
          retryAfter);
    }
  }

  private final HttpServer http;
  private final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
  private volatile Function<RecordedRequest, StubResponse> answers =
      request -> StubResponse.json(200, "{}");

  public StubServer() {
    try {
      http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    http.createContext("/", this::handle);
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.start();
  }

  public StubServer respondWith(StubResponse answer) {
    return respondWith(request -> answer);
  }

  public StubServer respondWith(Function<RecordedRequest, StubResponse> newAnswers) {
    answers = newAnswers;
    return this;
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
  }

  public List<RecordedRequest> requests() {
    return requests;
  }

  private void handle(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    RecordedRequest request =
        new RecordedRequest(
            exchange.getRequestMethod() + " " + exchange.getRequestURI(),
            exchange.getRequestHeaders().getFirst("Authorization"),
            JSON.readTree(body));
    requests.add(request);
    StubResponse answer = answers.apply(request);
    if (!answer.retryAfter.isEmpty()) {
      exchange.getResponseHeaders().set("Retry-After", answer.retryAfter);
    }
    if (!answer.type.isEmpty()) {
      exchange.getResponseHeaders().set("Content-Type", answer.type);
    }
    byte[] bytes = answer.body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(answer.status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    http.stop(0);
  }
}
