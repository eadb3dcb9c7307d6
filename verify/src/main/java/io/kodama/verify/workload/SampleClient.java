package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Sends the requests of one sample directly to the servers, with failover. Not thread-safe. */
final class SampleClient {

  /** Ends a sample with a definitive error. The message is the error's code and text. */
  static final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    RejectedException(JsonNode code, JsonNode text) {
      super(code.asText() + ": " + text.asText());
    }

    boolean hasCode(String code) {
      return String.valueOf(getMessage()).startsWith(code + ": ");
    }
  }

  interface Attempt {
    JsonNode run() throws IOException;
  }

  interface Session {
    JsonNode run(String sessionId) throws IOException;
  }

  interface FrameHandler {
    /** Returns the result, or null to wait for the next frame. */
    @Nullable JsonNode handle(DeviceConnection connection, JsonNode frame) throws IOException;
  }

  private static final Duration RETRY_DELAY = Duration.ofMillis(200);
  private static final Set<String> RETRYABLE_CODES = Set.of("busy", "rate_limited", "internal");

  private final RunContext world;
  private final String device;
  private final List<MessageApiClient> apis;
  private final List<ServerEndpoint> gateways;
  private int route;

  /** Consecutive requests use different servers, so that one version changes another's message. */
  private int requests;

  /**
   * @param route selects the server and the protocol; consecutive numbers cover all of them
   */
  SampleClient(
      RunContext world,
      String device,
      List<MessageApiClient> apis,
      List<ServerEndpoint> gateways,
      int route) {
    this.world = world;
    this.device = device;
    this.apis = apis;
    this.gateways = gateways;
    this.route = route;
    this.requests = route;
  }

  /** Repeats an idempotent attempt on the next server until it succeeds or is rejected. */
  JsonNode retry(Attempt attempt) throws IOException {
    while (true) {
      try {
        return attempt.run();
      } catch (IOException e) {
        if (e instanceof RejectedException || world.isClosed()) {
          throw e;
        }
        route++;
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
      }
    }
  }

  JsonNode request(String token, String method, String path, String body) throws IOException {
    MessageApiClient.Response response =
        apis.get(requests++ % apis.size()).exchange(token, method, path, body);
    if (response.isRetryable()) {
      throw new IOException(response.toString());
    }
    if (!response.isSuccess()) {
      throw new RejectedException(response.body().path("code"), response.body().path("detail"));
    }
    return response.body();
  }

  /** Sends a message over HTTP or a WebSocket, depending on the route, and returns the ack. */
  JsonNode send(SimulatedUser user, String room, ObjectNode message) throws IOException {
    if (route % (apis.size() + gateways.size()) < apis.size() || message.has("buttons")) {
      return request(
          user.token(), "POST", "/api/v1/rooms/" + room + "/messages", message.toString());
    }
    byte[] send = bytes(message.deepCopy().put("type", "send").put("room_id", room));
    return connect(
        user,
        (connection, frame) -> {
          String type = frame.path("type").asText();
          if (type.equals("welcome")) {
            connection.enqueue(open -> open.send(send));
          } else if (type.equals("error")) {
            throw frame.has("client_id") && !RETRYABLE_CODES.contains(frame.path("code").asText())
                ? new RejectedException(frame.path("code"), frame.path("message"))
                : new IOException(frame.toString());
          }
          return type.equals("ack") ? frame : null;
        });
  }

  /** Runs requests that need an open connection. */
  void inSession(SimulatedUser user, Session session) throws IOException {
    connect(
        user,
        (_, frame) ->
            frame.path("type").asText().equals("welcome")
                ? session.run(frame.path("session_id").asText())
                : null);
  }

  private JsonNode connect(SimulatedUser user, FrameHandler handler) throws IOException {
    if (gateways.isEmpty()) {
      throw new IOException("no gateway is upgraded yet");
    }
    DeviceConnection connection =
        new DeviceConnection(world.newConnection(), gateways.get(route % gateways.size()));
    ObjectNode hello =
        Sample.json("type: 'hello', features: ['calls']")
            .put("token", user.token())
            .put("device_id", device);
    List<JsonNode> results = new ArrayList<>();
    try {
      connection.run(
          bytes(hello),
          text -> {
            try {
              JsonNode result = handler.handle(connection, MessageApiClient.parseBody(text));
              if (result != null) {
                results.add(result);
                connection.abort("done");
              }
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
    return results.stream().findFirst().orElseThrow(() -> new IOException("the connection closed"));
  }

  private static byte[] bytes(JsonNode frame) {
    return frame.toString().getBytes(StandardCharsets.UTF_8);
  }
}
