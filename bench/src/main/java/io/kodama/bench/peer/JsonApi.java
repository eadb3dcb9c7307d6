package io.kodama.bench.peer;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.bench.wire.HttpReply;
import io.kodama.bench.wire.KeepAliveHttpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One user's HTTP connection to a JSON API, which is opened on demand. Not thread-safe. */
final class JsonApi implements AutoCloseable {

  /** Shorter than the idle timeouts of the servers, so that no request races with a close. */
  private static final Duration MAX_IDLE = Duration.ofSeconds(30);

  private final URI server;
  private final String token;
  private @Nullable KeepAliveHttpClient http;
  private long usedNanos;

  JsonApi(URI server, String token) {
    this.server = server;
    this.token = token;
  }

  HttpReply get(String path) throws IOException {
    return send("GET", path, "");
  }

  /** Sends a request, and throws unless it succeeds. */
  HttpReply send(String method, String path, String json) throws IOException {
    if (http == null || System.nanoTime() - usedNanos > MAX_IDLE.toNanos()) {
      close();
      http = new KeepAliveHttpClient(server, token);
    }
    HttpReply reply;
    try {
      reply = http.sendForReply(method, path, json);
    } catch (IOException e) {
      close();
      throw e;
    }
    usedNanos = System.nanoTime();
    if (reply.status() / 100 != 2) {
      throw new IOException(
          method + " " + path + " returned " + reply.status() + " " + reply.json());
    }
    return reply;
  }

  /** Returns the text at a JSON pointer in each element of an array that has one. */
  static List<String> texts(JsonNode array, String pointer) {
    return array
        .valueStream()
        .map(item -> item.at(pointer))
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText)
        .toList();
  }

  @Override
  public void close() {
    try {
      if (http != null) {
        http.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      http = null;
    }
  }
}
