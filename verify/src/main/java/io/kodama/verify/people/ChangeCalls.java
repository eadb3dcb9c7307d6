package io.kodama.verify.people;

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
final class ChangeCalls implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** An HTTP response with any status. */
  record Answer(int status, JsonNode body) {

    boolean good() {
      return status / 100 == 2;
    }

    /** Returns whether a retry may get a different response. */
    boolean passing() {
      return status >= 500 || status == 429 || status == 408;
    }

    @Override
    public String toString() {
      return status + (good() ? "" : " " + body.path("code").asText());
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();
  private final URI server;

  ChangeCalls(URI server) {
    this.server = server;
  }

  Answer send(Person person, String room, String clientId, String content) throws IOException {
    return call(person, "POST", room, "", Map.of("client_id", clientId, "content", content));
  }

  /**
   * @param fileIds at least one file ID
   */
  Answer send(Person person, String room, String clientId, List<String> fileIds)
      throws IOException {
    return call(person, "POST", room, "", Map.of("client_id", clientId, "file_ids", fileIds));
  }

  /**
   * @param rev the revision that the author knows, so that a delayed request has no effect
   */
  Answer edit(Person person, String room, long seq, String content, long rev) throws IOException {
    return call(person, "PATCH", room, "/" + seq, Map.of("content", content, "rev", rev));
  }

  Answer delete(Person person, String room, long seq) throws IOException {
    return call(person, "DELETE", room, "/" + seq, Map.of());
  }

  Answer react(Person person, String room, long seq, String reaction, boolean on)
      throws IOException {
    String name = URLEncoder.encode(reaction, StandardCharsets.UTF_8);
    return call(person, on ? "PUT" : "DELETE", room, "/" + seq + "/reactions/" + name, Map.of());
  }

  Answer pin(Person person, String room, long seq, boolean on) throws IOException {
    return call(person, on ? "PUT" : "DELETE", room, "/" + seq + "/pin", Map.of());
  }

  /** Returns a page of the room's current state, in ascending order. */
  Answer page(Person person, String room, long afterSeq) throws IOException {
    return call(person, "GET", room, "?limit=200&after_seq=" + afterSeq, Map.of());
  }

  /** Returns the newest messages of the room. */
  Answer newest(Person person, String room) throws IOException {
    return call(person, "GET", room, "?limit=30", Map.of());
  }

  private Answer call(
      Person person, String method, String room, String path, Map<String, Object> body)
      throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(server.resolve("/api/v1/rooms/" + room + "/messages" + path))
            .timeout(PATIENCE)
            .header("Authorization", "Bearer " + person.token());
    if (body.isEmpty()) {
      request.method(method, BodyPublishers.noBody());
    } else {
      request
          .header("Content-Type", "application/json")
          .method(method, BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
    }
    try {
      var answer = http.send(request.build(), BodyHandlers.ofByteArray());
      return new Answer(answer.statusCode(), read(answer.body()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new IOException("interrupted", e));
    }
  }

  /**
   * Parses a body as JSON, or returns an empty object. A proxy's error response may not be JSON.
   */
  static JsonNode read(byte[] body) {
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
