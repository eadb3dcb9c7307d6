package io.kodama.feature.slack.socket;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.platform.runtime.Json;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** One Socket Mode connection. Matches acknowledgments to envelopes. Thread-safe; never blocks. */
public final class BotSocket {

  /** Beyond this, the oldest envelope can no longer be acknowledged. */
  private static final int MAX_UNACKNOWLEDGED = 1_000;

  private static final int MAX_UNANSWERED_PINGS = 3;
  private static final int WRITE_QUEUE_BYTES = 1 << 20;
  private static final short NORMAL_CLOSURE = 1000;
  private static final short INVALID_PAYLOAD = 1007;
  private static final short MESSAGE_TOO_BIG = 1009;

  private final ServerWebSocket socket;
  private final LinkedHashMap<String, CompletableFuture<String>> pending = new LinkedHashMap<>();
  private final Set<String> unacknowledgedKinds = ConcurrentHashMap.newKeySet();
  private final AtomicInteger unansweredPings = new AtomicInteger();
  private volatile boolean closed;

  BotSocket(ServerWebSocket socket) {
    this.socket = socket;
  }

  /** Starts reading and pinging. Call it on the socket's event loop. */
  void open(Vertx vertx, Duration pingInterval, Runnable onClose) {
    long timer = vertx.setPeriodic(pingInterval.toMillis(), _ -> ping());
    socket.setWriteQueueMaxSize(WRITE_QUEUE_BYTES);
    socket.textMessageHandler(this::acknowledge);
    socket.pongHandler(_ -> unansweredPings.set(0));
    socket.exceptionHandler(_ -> close());
    socket.shutdownHandler(_ -> disconnect("refresh_requested"));
    socket.closeHandler(
        _ -> {
          vertx.cancelTimer(timer);
          cancelPending();
          onClose.run();
        });
  }

  /** Registers the socket before the bot reads {@code hello}, but lets no envelope overtake it. */
  void greet(ObjectNode hello, Runnable register) {
    synchronized (pending) {
      register.run();
      socket.writeTextMessage(hello.toString());
    }
  }

  private void ping() {
    if (unansweredPings.incrementAndGet() > MAX_UNANSWERED_PINGS) {
      close();
    } else {
      socket.writePing(Buffer.buffer("kodama"));
    }
  }

  /** Whether the socket is open and the bot has read most of the earlier envelopes. */
  public boolean isWritable() {
    try {
      return !closed && !socket.writeQueueFull();
    } catch (IllegalStateException closedConcurrently) {
      return false;
    }
  }

  /** Returns false while the last event of this kind has no acknowledgment. */
  public boolean acknowledges(String kind) {
    return !unacknowledgedKinds.contains(kind);
  }

  /** Sends an event. The result is as for {@link #call}. */
  public CompletableFuture<String> sendEvent(
      String kind, String payload, int attempt, String retryReason) {
    unacknowledgedKinds.add(kind);
    return send(envelope("events_api", payload, false)
            .put("retry_attempt", attempt)
            .put("retry_reason", retryReason))
        .thenApply(
            response -> {
              unacknowledgedKinds.remove(kind);
              return response;
            });
  }

  /**
   * Sends a command or button press.
   *
   * @return the JSON payload of the acknowledgment, or "" if it has none; fails if the socket
   *     closes first
   */
  CompletableFuture<String> call(String type, String payload) {
    return send(envelope(type, payload, true));
  }

  private static ObjectNode envelope(String type, String payload, boolean acceptsResponse) {
    return SlackJson.object()
        .put("type", type)
        .put("accepts_response_payload", acceptsResponse)
        .putRawValue("payload", new RawValue(payload));
  }

  private CompletableFuture<String> send(ObjectNode envelope) {
    String id = UUID.randomUUID().toString();
    CompletableFuture<String> response = new CompletableFuture<>();
    synchronized (pending) {
      pending.put(id, response);
      if (pending.size() > MAX_UNACKNOWLEDGED) {
        pending.pollFirstEntry().getValue().completeExceptionally(new TimeoutException());
      }
    }
    socket
        .writeTextMessage(envelope.put("envelope_id", id).toString())
        .onFailure(response::completeExceptionally);
    return response;
  }

  private void acknowledge(String text) {
    if (Json.isTooComplex(text)) {
      close(MESSAGE_TOO_BIG, "The acknowledgment has too many JSON values or levels.");
      return;
    }
    JsonNode ack;
    try {
      ack = Json.JSON.readTree(text);
    } catch (JsonProcessingException e) {
      close(INVALID_PAYLOAD, "An acknowledgment must be a JSON object with an envelope_id.");
      return;
    }
    CompletableFuture<String> response;
    synchronized (pending) {
      response = pending.remove(ack.path("envelope_id").asText());
    }
    if (response != null) {
      JsonNode payload = ack.path("payload");
      response.complete(payload.isEmpty() ? "" : payload.toString());
    }
  }

  /** Sends the reason and closes the socket. */
  void disconnect(String reason) {
    socket.writeTextMessage(
        SlackJson.object().put("type", "disconnect").put("reason", reason).toString());
    close();
  }

  private void close() {
    close(NORMAL_CLOSURE, "");
  }

  private void close(short code, String reason) {
    closed = true;
    try {
      // Vert.x would call the handler for this close too, and leave the closing to it.
      socket.shutdownHandler(null);
    } catch (IllegalStateException closedConcurrently) {
      return;
    }
    socket.close(code, reason);
  }

  private void cancelPending() {
    closed = true;
    synchronized (pending) {
      IOException failure = new IOException("The socket was closed.");
      pending.values().forEach(response -> response.completeExceptionally(failure));
      pending.clear();
    }
  }
}
