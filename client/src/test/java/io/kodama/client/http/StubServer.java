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
  public record Asked(String target, @Nullable String authorization, JsonNode body) {}

  /** A response to return. An empty {@code retryAfter} omits the header. */
  public record Answer(int status, String type, String body, String retryAfter) {

    public static Answer json(int status, String body) {
      return new Answer(status, "application/json", body, "");
    }

    public static Answer problem(int status, String code, String retryAfter) {
      return new Answer(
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
  private final List<Asked> asked = new CopyOnWriteArrayList<>();
  private volatile Function<Asked, Answer> answers = request -> Answer.json(200, "{}");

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

  public StubServer answering(Answer answer) {
    return answering(request -> answer);
  }

  public StubServer answering(Function<Asked, Answer> newAnswers) {
    answers = newAnswers;
    return this;
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
  }

  public List<Asked> asked() {
    return asked;
  }

  private void handle(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    Asked request =
        new Asked(
            exchange.getRequestMethod() + " " + exchange.getRequestURI(),
            exchange.getRequestHeaders().getFirst("Authorization"),
            JSON.readTree(body));
    asked.add(request);
    Answer answer = answers.apply(request);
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
