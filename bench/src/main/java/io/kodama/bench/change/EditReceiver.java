package io.kodama.bench.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.ws.Target;
import io.kodama.client.ws.WebSocket;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A connection that receives message changes and reports the new state of each message. Reads on a
 * dedicated thread.
 */
final class EditReceiver implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_FRAME_BYTES = 16 * 1024 * 1024;

  private final String token;
  private final Consumer<JsonNode> onChange;
  private final WebSocket socket;
  private final CompletableFuture<Void> welcomed = new CompletableFuture<>();

  EditReceiver(URI gateway, String token, Consumer<JsonNode> onChange) {
    this.token = token;
    this.onChange = onChange;
    this.socket =
        new WebSocket(
            new Target(gateway, null, null, Duration.ofSeconds(10), MAX_FRAME_BYTES),
            new SecureRandom());
  }

  /** Connects. The future completes on {@code welcome} or fails with the I/O error. */
  CompletableFuture<Void> open() {
    Thread.ofVirtual().name("ear").start(this::readLoop);
    return welcomed;
  }

  private void readLoop() {
    try {
      socket.open();
      socket.send(
          JSON.writeValueAsBytes(
              Map.of(
                  "type",
                  "hello",
                  "token",
                  token,
                  "device_id",
                  "ear",
                  "batch",
                  true,
                  "changes",
                  true)));
      socket.flush();
      WebSocket.Watcher watcher =
          new WebSocket.Watcher() {
            @Override
            public void pinged() {
              sendPong();
            }
          };
      while (true) {
        handleFrames(socket.receive(watcher));
      }
    } catch (IOException e) {
      welcomed.completeExceptionally(e);
    }
  }

  private void sendPong() {
    try {
      socket.answerPing();
      socket.flush();
    } catch (IOException e) {
      socket.close();
    }
  }

  private void handleFrames(byte[] text) throws IOException {
    try (MappingIterator<JsonNode> frames = JSON.readerFor(JsonNode.class).readValues(text)) {
      while (frames.hasNext()) {
        JsonNode frame = frames.next();
        switch (frame.path("type").asText()) {
          case "welcome" -> welcomed.complete(null);
          case "changes" -> frame.path("messages").forEach(onChange);
          default -> {}
        }
      }
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}
