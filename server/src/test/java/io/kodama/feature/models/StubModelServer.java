package io.kodama.feature.models;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.app.api.ApiFixture;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An OpenAI-compatible server on loopback, with scripted responses. Thread-safe.
 *
 * <pre>{@code
 * try (StubModelServer model = new StubModelServer().connect(api)) {
 *   model.answer(request -> Map.of("text", request.input().toUpperCase(Locale.ROOT)));
 * }
 * }</pre>
 */
public final class StubModelServer implements AutoCloseable {
  public static final String CHAT_MODEL = "stub-chat";
  public static final String SPEECH_MODEL = "stub-speech";

  /**
   * A received request.
   *
   * @param body decoded as UTF-8, or as ISO 8859-1 for a multipart body
   */
  public record Request(String path, @Nullable String authorization, String body) {
    public JsonNode json() {
      return ModelHttpClient.parseObject(body).orElseThrow();
    }

    public String instructions() {
      return json().at("/messages/0/content").asText();
    }

    public String input() {
      return json().at("/messages/1/content").asText();
    }

    public JsonNode schema() {
      return json().at("/response_format/json_schema/schema");
    }
  }

  /** A scripted response. */
  public record Response(int status, String body) {
    /** Returns a successful response with a value as its JSON body. */
    public static Response json(Object value) {
      return new Response(200, toJson(value));
    }

    /** Returns a chat completion. A string is the content, and any other value is sent as JSON. */
    public static Response answer(Object content) {
      return completion(content, "stop", 0);
    }

    /**
     * @param promptTokens 0 if unknown
     */
    public static Response completion(Object content, String finishReason, int promptTokens) {
      Object message = Map.of("role", "assistant", "content", toJson(content));
      return json(
          Map.of(
              "choices",
              List.of(Map.of("message", message, "finish_reason", finishReason)),
              "usage",
              Map.of("prompt_tokens", promptTokens)));
    }

    public static Response transcript(String text) {
      return json(Map.of("text", text));
    }

    public static Response error(int status, String message) {
      return new Response(status, toJson(Map.of("error", Map.of("message", message))));
    }

    /** Returns the response of llama.cpp to input that exceeds its context. */
    public static Response contextExceeded() {
      return new Response(
          400, toJson(Map.of("error", Map.of("code", 400, "type", "exceed_context_size_error"))));
    }

    private static String toJson(Object value) {
      return value instanceof String text ? text : Json.JSON.valueToTree(value).toString();
    }
  }

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Map<String, Response> documents = new ConcurrentHashMap<>();
  private volatile Function<Request, Response> script = _ -> Response.error(500, "no script");
  private volatile CountDownLatch gate = new CountDownLatch(0);

  public StubModelServer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    serve(
        "/v1/models",
        Response.json(
            Map.of("data", List.of(Map.of("id", CHAT_MODEL), Map.of("id", SPEECH_MODEL)))));
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
  }

  /** Returns the settings that connect both models. */
  public Map<String, String> settings() {
    return Map.of("model.url", url(), "model.name", CHAT_MODEL, "model.speech-name", SPEECH_MODEL);
  }

  /** Connects both models, until the next {@link ApiFixture#shared}. */
  public StubModelServer connect(ApiFixture api) {
    api.runtimeSettings().updateAsOperator(settings());
    return this;
  }

  /** Responds to each POST with the result of a function. */
  public void respond(Function<Request, Response> script) {
    this.script = script;
  }

  /** Responds to each POST with a {@link Response#answer}. */
  public void answer(Function<Request, Object> content) {
    respond(content.andThen(Response::answer));
  }

  /** Sets the response to a GET. */
  public void serve(String path, Response response) {
    documents.put(path, response);
  }

  /** Records further POST requests, but does not respond until {@link #release}. */
  public void hang() {
    gate = new CountDownLatch(1);
  }

  /** Waits until one call is queued behind as many hanging calls as one user can run. */
  public void awaitQueuedCall(ApiFixture api) {
    await().until(() -> requests().size() == ModelQueue.MAX_RUNNING_PER_USER);
    await().until(() -> api.metrics.scrape().contains("kodama_model_queued 1"));
  }

  public void release() {
    gate.countDown();
  }

  /** Returns the POST requests so far, including those that hang. */
  public List<Request> requests() {
    return List.copyOf(requests);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      Response response = documents.getOrDefault(path, Response.error(404, "not found"));
      if (exchange.getRequestMethod().equals("POST")) {
        byte[] body = exchange.getRequestBody().readAllBytes();
        Request request =
            new Request(
                path,
                exchange.getRequestHeaders().getFirst("Authorization"),
                new String(body, path.endsWith("/transcriptions") ? ISO_8859_1 : UTF_8));
        requests.add(request);
        gate.await();
        response = script.apply(request);
      }
      byte[] bytes = response.body().getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(response.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    release();
    server.stop(0);
    threads.shutdownNow();
  }
}
