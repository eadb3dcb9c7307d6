package io.kodama.bench.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a frame, and waits for the frame that the step expects. A frame without a response is
 * followed by {@code ping}. The step {@code hello} includes opening the connection.
 */
final class WebSocketDriver implements Driver {

  private static final int FRAME_TIMEOUT_SECONDS = 10;

  private final HttpClient http = HttpClient.newHttpClient();
  private final URI endpoint;
  private BlockingQueue<String> received = new LinkedBlockingQueue<>();
  private @Nullable WebSocket socket;

  WebSocketDriver(URI server) {
    endpoint = URI.create("ws://" + server.getRawAuthority() + "/ws");
  }

  @Override
  public Reply call(String token, Step step) throws IOException, InterruptedException {
    ObjectNode frame = JSON.createObjectNode().put("type", step.operation());
    if (!step.argument().isEmpty()) {
      frame.setAll(JSON.readValue(step.argument(), ObjectNode.class));
    }
    long start = System.nanoTime();
    if (step.operation().equals("hello")) {
      frame.put("token", token);
      connect();
    }
    WebSocket open = Objects.requireNonNull(socket, "A script must start with hello");
    open.sendText(frame.toString(), true).join();
    if (step.expected().isEmpty()) {
      open.sendText("{\"type\":\"ping\"}", true).join();
    }
    JsonNode reply = await(step.expected().isEmpty() ? "pong" : step.expected());
    return new Reply(System.nanoTime() - start, reply);
  }

  private void connect() {
    BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    received = frames;
    var listener =
        new WebSocket.Listener() {
          private final StringBuilder text = new StringBuilder();

          @Override
          public @Nullable CompletionStage<?> onText(
              WebSocket from, CharSequence part, boolean isLast) {
            text.append(part);
            if (isLast) {
              frames.add(text.toString());
              text.setLength(0);
            }
            from.request(1);
            return null;
          }
        };
    socket =
        http.newWebSocketBuilder().subprotocols("kodama.v1").buildAsync(endpoint, listener).join();
  }

  private JsonNode await(String type) throws IOException, InterruptedException {
    while (true) {
      String text = received.poll(FRAME_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (text == null) {
        throw new IOException("No " + type + " frame arrived");
      }
      JsonNode frame = JSON.readTree(text);
      if (frame.path("type").asText().equals("error")) {
        throw new IOException(text);
      }
      if (frame.path("type").asText().equals(type)) {
        return frame;
      }
    }
  }

  @Override
  public void endScript() {
    if (socket != null) {
      socket.abort();
      socket = null;
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
