package io.kodama.client.http;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.kodama.client.frame.Post;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes HTTP requests with JSON bodies and converts error responses to exceptions. Thread-safe;
 * calls block.
 */
final class HttpTransport {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .addModule(
              new SimpleModule()
                  .addSerializer(Instant.class, ToStringSerializer.instance)
                  .addDeserializer(Instant.class, new InstantDeserializer()))
          .build();

  /** A transfer fails after this long without progress. */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(45);

  private final HttpClient http;
  private final URI base;
  private final Duration timeout;
  private final @Nullable Supplier<String> token;
  private final @Nullable String onBehalfOf;

  HttpTransport(HttpClient http, URI base, Duration timeout, @Nullable Supplier<String> token) {
    this(http, base, timeout, token, null);
  }

  private HttpTransport(
      HttpClient http,
      URI base,
      Duration timeout,
      @Nullable Supplier<String> token,
      @Nullable String onBehalfOf) {
    this.http = http;
    this.base = base;
    this.timeout = timeout;
    this.token = token;
    this.onBehalfOf = onBehalfOf;
  }

  HttpTransport withToken(Supplier<String> newToken) {
    return new HttpTransport(http, base, timeout, newToken);
  }

  HttpTransport onBehalfOf(String userId) {
    return new HttpTransport(http, base, timeout, token, userId);
  }

  URI base() {
    return base;
  }

  <T> T call(String method, Object path, @Nullable Object body, Class<T> type) {
    String text = callText(method, "/api/v1" + path, body);
    try {
      return JSON.readValue(text, type);
    } catch (JsonProcessingException e) {
      throw new ProblemException(
          200,
          "",
          "invalid response to " + method + " " + path + ": " + e.getOriginalMessage(),
          null);
    }
  }

  void call(String method, Object path, @Nullable Object body) {
    callText(method, "/api/v1" + path, body);
  }

  String callText(String method, String path, @Nullable Object body) {
    HttpResponse<String> response =
        exchange(request(method, path, body), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      throw toProblem(response);
    }
    return response.body();
  }

  /** Uploads a body of any size. Only the server enforces a timeout. */
  <T> T send(Object path, HttpRequest.BodyPublisher bytes, Class<T> type) {
    return send("POST", path, bytes, type);
  }

  <T> T send(String method, Object path, HttpRequest.BodyPublisher bytes, Class<T> type) {
    HttpResponse<String> response =
        exchange(
            newRequest("/api/v1" + path).method(method, bytes).build(),
            HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      throw toProblem(response);
    }
    try {
      return JSON.readValue(response.body(), type);
    } catch (JsonProcessingException e) {
      throw new ProblemException(
          200,
          "",
          "invalid response to " + method + " " + path + ": " + e.getOriginalMessage(),
          null);
    }
  }

  /**
   * Executes a tus request, which fails after 45 seconds without progress.
   *
   * @param position a value that changes while bytes are sent
   * @throws UncheckedIOException on an I/O error, a stall or an interrupt
   */
  HttpResponse<String> tus(
      String method,
      String path,
      Map<String, String> headers,
      HttpRequest.BodyPublisher body,
      LongSupplier position) {
    HttpRequest.Builder request =
        newRequest("/api/v1" + path).header("Tus-Resumable", "1.0.0").method(method, body);
    headers.forEach(request::header);
    CompletableFuture<HttpResponse<String>> pending =
        http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    try {
      HttpResponse<String> response = await(pending, position);
      if (response.statusCode() / 100 != 2) {
        throw toProblem(response);
      }
      return response;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new InterruptedIOException(method + " " + path));
    } catch (ExecutionException | TimeoutException e) {
      throw new UncheckedIOException(method + " " + path, new IOException(e));
    } finally {
      pending.cancel(true);
    }
  }

  /** Cancels an upload on the server without waiting for the response. */
  void cancelUpload(String path) {
    http.sendAsync(
        newRequest("/api/v1" + path)
            .header("Tus-Resumable", "1.0.0")
            .timeout(timeout)
            .DELETE()
            .build(),
        HttpResponse.BodyHandlers.discarding());
  }

  private static <T> T await(CompletableFuture<T> pending, LongSupplier position)
      throws InterruptedException, ExecutionException, TimeoutException {
    while (true) {
      long before = position.getAsLong();
      try {
        return pending.get(STALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (position.getAsLong() == before) {
          throw e;
        }
      }
    }
  }

  /**
   * Downloads the response body to a file. An error response leaves the file unchanged.
   *
   * @param onReceived called with the number of bytes received
   */
  void download(Object path, Path target, LongConsumer onReceived) {
    HttpResponse<Object> response =
        exchange(
            newRequest("/api/v1" + path).GET().build(),
            head ->
                head.statusCode() == 200
                    ? HttpResponse.BodySubscribers.mapping(
                        new CountingBodySubscriber<>(
                            HttpResponse.BodySubscribers.ofFile(target), onReceived),
                        file -> file)
                    : HttpResponse.BodySubscribers.mapping(
                        HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8),
                        text -> text));
    if (response.statusCode() != 200) {
      throw toProblem(response.statusCode(), response.headers(), response.body().toString());
    }
  }

  private HttpRequest.Builder newRequest(String path) {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(URI.create(base.toString().replaceAll("/+$", "") + path));
    // Without it, a 0.5.0 server ignores an unusable value.
    builder.header("Prefer", "handling=strict");
    if (onBehalfOf != null) {
      builder.header(
          "Kodama-User", URLEncoder.encode(onBehalfOf, StandardCharsets.UTF_8).replace("+", "%20"));
    }
    return token == null ? builder : builder.header("Authorization", "Bearer " + token.get());
  }

  private HttpRequest request(String method, String path, @Nullable Object body) {
    HttpRequest.Builder builder = newRequest(path).timeout(timeout);
    if (body == null) {
      return builder.method(method, HttpRequest.BodyPublishers.noBody()).build();
    }
    try {
      return builder
          .header("Content-Type", "application/json")
          .method(method, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
          .build();
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot serialize as JSON: " + body.getClass(), e);
    }
  }

  private <T> HttpResponse<T> exchange(HttpRequest request, HttpResponse.BodyHandler<T> reader) {
    try {
      return http.send(request, reader);
    } catch (IOException e) {
      throw new UncheckedIOException(request.method() + " " + request.uri(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(
          new InterruptedIOException(request.method() + " " + request.uri()));
    }
  }

  private static ProblemException toProblem(HttpResponse<String> response) {
    return toProblem(response.statusCode(), response.headers(), response.body());
  }

  private static ProblemException toProblem(int status, HttpHeaders headers, String text) {
    Duration retryAfter =
        headers
            .firstValue("Retry-After")
            .filter(value -> value.matches("\\d{1,9}"))
            .map(value -> Duration.ofSeconds(Long.parseLong(value)))
            .orElse(null);
    String type = headers.firstValue("Content-Type").orElse("");
    if (type.toLowerCase(Locale.ROOT).contains("json")) {
      try {
        JsonNode body = JSON.readTree(text);
        return new ProblemException(
            status,
            body.path("code").asText(""),
            body.path("detail").asText(body.path("title").asText("")),
            retryAfter,
            body.has("message") ? JSON.treeToValue(body.get("message"), Post.class) : null,
            body.path("reason").textValue());
      } catch (JacksonException e) {
        return new ProblemException(status, "", "unreadable problem document", retryAfter);
      }
    }
    return new ProblemException(status, "", text, retryAfter);
  }

  /** Parses RFC 3339 timestamps, as used throughout the protocol. */
  private static final class InstantDeserializer extends StdDeserializer<Instant> {

    private static final long serialVersionUID = 1L;

    InstantDeserializer() {
      super(Instant.class);
    }

    @Override
    public Instant deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return Instant.parse(in.getText());
    }
  }
}
