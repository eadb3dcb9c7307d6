package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The HTTP requests that change messages. Returns every response unchanged. Thread-safe and
 * blocking.
 */
final class MessageApiClient implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  /** An HTTP response with any status. */
  record Response(int status, JsonNode body) {

    boolean isSuccess() {
      return status / 100 == 2;
    }

    /** Returns whether a retry may get a different response. */
    boolean isRetryable() {
      return status >= 500 || status == 429 || status == 408;
    }

    @Override
    public String toString() {
      return status + (isSuccess() ? "" : " " + body.path("code").asText());
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();
  private final URI server;

  MessageApiClient(URI server) {
    this.server = server;
  }

  Response send(SimulatedUser user, String room, String clientId, String content)
      throws IOException {
    return call(user, "POST", room, "", Map.of("client_id", clientId, "content", content));
  }

  /**
   * @param fileIds at least one file ID
   */
  Response send(SimulatedUser user, String room, String clientId, List<String> fileIds)
      throws IOException {
    return call(user, "POST", room, "", Map.of("client_id", clientId, "file_ids", fileIds));
  }

  /**
   * @param rev the revision that the author knows, so that a delayed request has no effect
   */
  Response edit(SimulatedUser user, String room, long seq, String content, long rev)
      throws IOException {
    return call(user, "PATCH", room, "/" + seq, Map.of("content", content, "rev", rev));
  }

  Response delete(SimulatedUser user, String room, long seq) throws IOException {
    return call(user, "DELETE", room, "/" + seq, Map.of());
  }

  Response react(SimulatedUser user, String room, long seq, String reaction, boolean on)
      throws IOException {
    String name = URLEncoder.encode(reaction, StandardCharsets.UTF_8);
    return call(user, on ? "PUT" : "DELETE", room, "/" + seq + "/reactions/" + name, Map.of());
  }

  Response pin(SimulatedUser user, String room, long seq, boolean on) throws IOException {
    return call(user, on ? "PUT" : "DELETE", room, "/" + seq + "/pin", Map.of());
  }

  /** Returns a page of the room's current state, in ascending order. */
  Response page(SimulatedUser user, String room, long afterSeq) throws IOException {
    return call(user, "GET", room, "?limit=200&after_seq=" + afterSeq, Map.of());
  }

  /** Reads the rest of a room into a replica. */
  void readPages(SimulatedUser person, RoomReplica into) throws IOException {
    boolean more = true;
    while (more) {
      Response page = page(person, into.room(), into.seq());
      if (!page.isSuccess()) {
        throw new IOException("a history request was rejected: " + page);
      }
      into.applyPage(page.body());
      more = page.body().path("has_more").asBoolean();
    }
  }

  /** Returns the newest messages of the room. */
  Response newest(SimulatedUser user, String room) throws IOException {
    return call(user, "GET", room, "?limit=30", Map.of());
  }

  private Response call(
      SimulatedUser user, String method, String room, String path, Map<String, Object> body)
      throws IOException {
    return call(user, method, "/rooms/" + room + "/messages" + path, body);
  }

  /** Sends a request to a path below {@code /api/v1}. */
  Response call(SimulatedUser user, String method, String path, Map<String, Object> body)
      throws IOException {
    return exchange(
        user.token(),
        method,
        "/api/v1" + path,
        body.isEmpty() ? "" : JSON.writeValueAsString(body));
  }

  /** Sends a request to any path, with a body that is JSON or empty. */
  Response exchange(String token, String method, String path, String body) throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(server.resolve(path))
            .timeout(REQUEST_TIMEOUT)
            .header("Authorization", "Bearer " + token);
    if (body.isEmpty()) {
      request.method(method, BodyPublishers.noBody());
    } else {
      request
          .header("Content-Type", "application/json")
          .method(method, BodyPublishers.ofString(body));
    }
    try {
      var response = http.send(request.build(), BodyHandlers.ofByteArray());
      return new Response(response.statusCode(), parseBody(response.body()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new IOException("interrupted", e));
    }
  }

  /**
   * Parses a body as JSON, or returns an empty object. A proxy's error response may not be JSON.
   */
  static JsonNode parseBody(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException e) {
      return JSON.createObjectNode();
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
