package io.kodama.feature.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.rest.ApiJson;
import io.kodama.model.RoomId;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/** A stream that a bot writes through Kodama's routes. */
public record TestStream(ApiUser bot, RoomId room, long seq) {

  public static TestStream start(ApiUser bot, RoomId room) {
    TestResponse started =
        bot.post("/rooms/" + room + "/streams", Map.of("client_id", UUID.randomUUID()));
    assertThat(started.status()).as(started.body()).isEqualTo(201);
    return new TestStream(bot, room, started.json().get("seq").asLong());
  }

  public TestStream as(ApiUser other) {
    return new TestStream(other, room, seq);
  }

  /** Returns the new length or the error code. */
  public String append(int offset, String text) {
    // This encoder escapes surrogates, so half of a pair survives.
    byte[] body = ApiJson.write(Map.of("offset", offset, "text", text));
    TestResponse response = bot.post(path() + "/append", new String(body, StandardCharsets.UTF_8));
    return response.status() == 200 ? response.json().get("length").asText() : response.code();
  }

  public TestResponse finish() {
    return bot.post(path() + "/finish", Map.of());
  }

  public TestResponse finish(String content) {
    return bot.post(path() + "/finish", Map.of("content", content));
  }

  public String text() {
    return bot.get(path()).text("text");
  }

  public JsonNode message() {
    return bot.get("/rooms/" + room + "/messages")
        .json()
        .get("messages")
        .valueStream()
        .filter(message -> message.get("seq").asLong() == seq)
        .findFirst()
        .orElseThrow();
  }

  private String path() {
    return "/rooms/" + room + "/streams/" + seq;
  }
}
