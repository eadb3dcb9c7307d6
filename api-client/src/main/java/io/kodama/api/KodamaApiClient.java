package io.kodama.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.api.base.ApiClient;
import io.kodama.api.base.ApiException;
import io.kodama.api.model.Problem;
import io.kodama.api.operations.OperationApi;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the generated API classes for one server and one caller. It authenticates like {@link
 * io.kodama.client.http.KodamaApi}, so both can share one {@link
 * io.kodama.client.RefreshingTokens}. Immutable and thread-safe, like the API classes.
 *
 * <pre>{@code
 * RoomsApi rooms = KodamaApiClient.at(server).as(tokens).api(RoomsApi::new);
 * }</pre>
 *
 * <p>Every call blocks and is not retried. It throws {@link ApiException} if the server rejects the
 * request, is unreachable or times out. An exception of the token supplier is thrown unchanged.
 */
public final class KodamaApiClient {

  private static final ObjectMapper MAPPER = new BodyMapper();
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private final String server;
  private final HttpClient http;
  private final Duration timeout;
  private final @Nullable Supplier<String> token;
  private final @Nullable String userId;

  private KodamaApiClient(
      String server,
      HttpClient http,
      Duration timeout,
      @Nullable Supplier<String> token,
      @Nullable String userId) {
    this.server = server;
    this.http = http;
    this.timeout = timeout;
    this.token = token;
    this.userId = userId;
  }

  /** Returns an unauthenticated client for {@code http(s)://host:port}. */
  public static KodamaApiClient at(URI server) {
    return at(server, HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build());
  }

  /**
   * Returns an unauthenticated client that uses the given HTTP client.
   *
   * @throws IllegalArgumentException if the URL is not an HTTP or HTTPS URL with a host
   */
  public static KodamaApiClient at(URI server, HttpClient http) {
    if (server.getHost() == null || !server.toString().matches("(?i)https?://.*")) {
      throw new IllegalArgumentException(
          "The server URL must have the form http(s)://host:port, but is " + server);
    }
    String base = server.toString().replaceAll("/+$", "");
    return new KodamaApiClient(base, http, DEFAULT_TIMEOUT, null, null);
  }

  /** Returns a client that authenticates with an access token or API key. */
  public KodamaApiClient as(String token) {
    return as(() -> token);
  }

  /** Returns a client that gets a token from the supplier for each request. */
  public KodamaApiClient as(Supplier<String> token) {
    return new KodamaApiClient(server, http, timeout, token, null);
  }

  /**
   * Returns a client that uses its API key on behalf of a user: an ID, or {@code external:} and an
   * external ID.
   */
  public KodamaApiClient inNameOf(String userId) {
    return new KodamaApiClient(server, http, timeout, token, userId);
  }

  /** Returns a client with another time limit than 30 seconds, which includes any upload. */
  public KodamaApiClient withTimeout(Duration timeout) {
    return new KodamaApiClient(server, http, timeout, token, userId);
  }

  /** Returns an API class of {@code io.kodama.api.operations}, given its constructor. */
  public <T> T api(Function<ApiClient, T> constructor) {
    T api = constructor.apply(configuration("/api/v1"));
    // The generator ignores that the paths of this class are outside /api/v1.
    return api instanceof OperationApi ? constructor.apply(configuration("")) : api;
  }

  /**
   * Returns the problem document of a rejected request. The result is empty after a network error,
   * and if the response has another format, such as the error page of a proxy.
   */
  public static Optional<Problem> problem(ApiException error) {
    if (error.getResponseBody() == null
        || error.getResponseHeaders().allValues("Content-Type").stream()
            .noneMatch(type -> type.startsWith("application/problem+json"))) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(MAPPER.readValue(error.getResponseBody(), Problem.class));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private ApiClient configuration(String path) {
    ApiClient client =
        new ApiClient(HttpClient.newBuilder(), MAPPER, server + path) {
          // By default, each API class would get its own connections and its own mapper.
          @Override
          public HttpClient getHttpClient() {
            return http;
          }

          @Override
          public ObjectMapper getObjectMapper() {
            return MAPPER;
          }
        };
    return client.setReadTimeout(timeout).setRequestInterceptor(this::addHeaders);
  }

  private void addHeaders(HttpRequest.Builder request) {
    // Without it, a 0.5.0 server ignores an unusable value.
    request.setHeader("Prefer", "handling=strict");
    if (userId != null) {
      request.setHeader("Kodama-User", ApiClient.urlEncode(userId));
    }
    if (token != null) {
      request.setHeader("Authorization", "Bearer " + token.get());
    }
  }
}
