package io.kodama.core.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.raw.RawConnection;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A WebSocket with the {@code calls} feature that reads frames as plain JSON. */
public final class CallClient implements AutoCloseable {

  private final RawConnection connection;
  private final List<JsonNode> unread = new ArrayList<>();
  private final Call.Participant participant;
  private int parsed;

  /** Connects and waits for the welcome. */
  public CallClient(URI server, String token, String device) throws IOException {
    connection = RawConnection.open(server);
    connection.sendText(
        Json.JSON.writeValueAsString(
            Map.of(
                "type",
                "hello",
                "token",
                token,
                "device_id",
                device,
                "features",
                List.of("calls"))));
    JsonNode welcome = next("welcome");
    assertThat(welcome.get("features")).hasToString("[\"calls\"]");
    participant =
        new Call.Participant(
            welcome.get("session_id").asText(), new UserId(welcome.get("user_id").asLong()));
  }

  public RawConnection connection() {
    return connection;
  }

  public Call.Participant participant() {
    return participant;
  }

  public String sessionId() {
    return participant.sessionId();
  }

  public void signal(long callId, CallClient to, String data) throws IOException {
    connection.sendText(
        "{\"type\":\"signal\",\"call_id\":\"%d\",\"to\":\"%s\",\"data\":%s}"
            .formatted(callId, to.sessionId(), data));
  }

  /** Waits for the next frame of a type. Frames of other types stay unread. */
  public JsonNode next(String type) {
    JsonNode frame =
        unread(type)
            .findFirst()
            .orElseGet(
                () ->
                    await()
                        .pollInterval(Duration.ofMillis(2))
                        .until(() -> unread(type).findFirst(), Optional::isPresent)
                        .orElseThrow());
    unread.remove(frame);
    return frame;
  }

  /** Returns the next {@code call} frame as its state, participant count and ring flag. */
  public String nextCall() {
    JsonNode call = next("call");
    return call.get("state").asText()
        + " "
        + call.get("participants").size()
        + (call.has("ring") ? " ring" : "");
  }

  public String nextError() {
    return next("error").get("code").asText();
  }

  /** Returns the unread frames of a type that precede the response to a ping. */
  public List<JsonNode> received(String type) throws IOException {
    connection.sendText("{\"type\":\"ping\"}");
    next("pong");
    return unread(type).toList();
  }

  private Stream<JsonNode> unread(String type) {
    List<String> texts = connection.texts();
    try {
      while (parsed < texts.size()) {
        unread.add(Json.JSON.readTree(texts.get(parsed++)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return unread.stream().filter(frame -> frame.get("type").asText().equals(type));
  }

  @Override
  public void close() {
    connection.close();
  }
}
