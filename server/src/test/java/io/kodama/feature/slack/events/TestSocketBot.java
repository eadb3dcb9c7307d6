package io.kodama.feature.slack.events;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.slack.SlackBot;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A Socket Mode client that records all frames. It acknowledges a call with the text "pong". */
public final class TestSocketBot implements WebSocket.Listener, AutoCloseable {

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  final AtomicInteger pings = new AtomicInteger();
  private final List<JsonNode> frames = new CopyOnWriteArrayList<>();
  private final StringBuilder partial = new StringBuilder();
  private final boolean acknowledges;
  private final WebSocket socket;

  TestSocketBot(String url, boolean acknowledges) {
    this.acknowledges = acknowledges;
    socket = HTTP.newWebSocketBuilder().buildAsync(URI.create(url), this).join();
    await().until(() -> !frames("hello").isEmpty());
  }

  public static TestSocketBot connect(ApiUser bot) {
    return new TestSocketBot(issueUrl(bot), true);
  }

  static String issueUrl(ApiUser bot) {
    return new SlackBot(bot).ok("apps.connections.open").get("url").asText();
  }

  @Override
  public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
    partial.append(text);
    if (last) {
      JsonNode frame = parse(partial.toString());
      partial.setLength(0);
      frames.add(frame);
      if (acknowledges && frame.has("envelope_id")) {
        String ack =
            "{\"envelope_id\":%s,\"payload\":{\"text\":\"pong\"}}"
                .formatted(frame.get("envelope_id"));
        return from.sendText(ack, true).whenComplete((_, _) -> from.request(1));
      }
    }
    from.request(1);
    return null;
  }

  private static JsonNode parse(String text) {
    try {
      return Json.JSON.readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public @Nullable CompletionStage<?> onPing(WebSocket from, ByteBuffer message) {
    pings.incrementAndGet();
    from.request(1);
    return null;
  }

  public List<JsonNode> frames(String type) {
    return frames.stream().filter(frame -> frame.get("type").asText().equals(type)).toList();
  }

  /** Returns the payloads of all events, including retries. */
  List<JsonNode> callbacks() {
    return frames("events_api").stream().map(frame -> frame.get("payload")).toList();
  }

  void send(String text) {
    socket.sendText(text, true).join();
  }

  /** Waits until the server has closed the socket, and returns the reasons that it sent. */
  List<String> awaitClose() {
    await().until(socket::isInputClosed);
    return frames("disconnect").stream().map(frame -> frame.get("reason").asText()).toList();
  }

  @Override
  public void close() {
    socket.abort();
  }
}
