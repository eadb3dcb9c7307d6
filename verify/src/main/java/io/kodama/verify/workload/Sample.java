package io.kodama.verify.workload;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.verify.history.Event;
import io.kodama.verify.history.EventLog;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * One execution of a {@link MessageKind}: sends its requests and logs what the server acknowledged.
 * Fields are written as the members of a JSON object, with unquoted names and single quotes. An
 * {@link IOException} other than a rejection abandons the sample. Not thread-safe.
 */
final class Sample {

  /** The start of each key, which is a message's client ID or its whole text. */
  static final String KEY_PREFIX = "00000000-0000-0000-";

  private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
          .build();

  /** A committed message. */
  record Sent(String key, long seq) {}

  final SampleRoom room;
  final SampleClient client;
  private final EventLog journal;
  private final MessageKind kind;
  private final RoomReplica replica;
  private String key = "";

  Sample(
      EventLog journal,
      MessageKind kind,
      SampleRoom room,
      SampleClient client,
      RoomReplica replica) {
    this.journal = journal;
    this.kind = kind;
    this.room = room;
    this.client = client;
    this.replica = replica;
  }

  static ObjectNode json(String fields) throws IOException {
    return (ObjectNode) JSON.readTree("{" + fields + "}");
  }

  /** Returns the key of the latest message. */
  String key() {
    return key;
  }

  String newKey() {
    key = new UUID(0, room.messages.incrementAndGet()).toString();
    return key;
  }

  Sent send() throws IOException {
    return send("");
  }

  /** Sends a message that must be stored with the same fields. */
  Sent send(String fields) throws IOException {
    return send(fields, fields);
  }

  Sent send(String fields, String expected) throws IOException {
    return send(room.author, fields, expected);
  }

  Sent send(SimulatedUser sender, String fields, String expected) throws IOException {
    ObjectNode message = json("content: '満開 %1$s', client_id: '%1$s'".formatted(newKey()));
    message.setAll(json(fields));
    client.retry(() -> client.send(sender, room.id, message));
    ObjectNode stored =
        json("message_type: 'text', seq: '*', message_id: '*', timestamp: '*'")
            .put("room_id", room.id)
            .put("user_id", sender.userId());
    stored.setAll(message.retain("content", "client_id"));
    stored.setAll(json(expected));
    log(key, stored);
    return await("seq");
  }

  /** Waits until the latest message has a field. */
  Sent await(String field) throws IOException {
    long deadline = System.nanoTime() + ARRIVAL_TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      JsonNode message = replica.find(key);
      if (message != null && message.has(field)) {
        return new Sent(key, message.path("seq").asLong());
      }
    }
    throw new IOException("no " + field + " arrived");
  }

  /**
   * @param request a method and an optional path below the message's, such as {@code PUT /pin}
   */
  void change(SimulatedUser user, Sent message, String request, String fields, String expected)
      throws IOException {
    String[] parts = request.split(" ", 2);
    inRoom(
        user, parts[0], "/messages/" + message.seq() + (parts.length > 1 ? parts[1] : ""), fields);
    expect(message.key(), "rev: '*', " + expected);
  }

  JsonNode inRoom(SimulatedUser user, String method, String path, String fields)
      throws IOException {
    return call(user, method, "/rooms/" + room.id + path, fields);
  }

  /** Sends an idempotent request to a path below {@code /api/v1}. */
  JsonNode call(SimulatedUser user, String method, String path, String fields) throws IOException {
    String body = fields.isEmpty() ? "" : json(fields).toString();
    return client.retry(() -> client.request(user.token(), method, "/api/v1" + path, body));
  }

  /** Sends a request that is not idempotent. */
  JsonNode postOnce(String token, String path, String fields) throws IOException {
    return client.request(token, "POST", path, json(fields).toString());
  }

  void expect(String messageKey, String fields) throws IOException {
    log(messageKey, json(fields));
  }

  private void log(String messageKey, JsonNode fields) {
    journal.write(at -> new Event.Expected(at, kind.label(), messageKey, fields));
  }
}
