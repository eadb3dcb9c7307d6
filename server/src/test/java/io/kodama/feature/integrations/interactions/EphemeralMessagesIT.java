package io.kodama.feature.integrations.interactions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.RoomId;
import io.kodama.platform.outbound.TestWebhookReceiver;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class EphemeralMessagesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final ApiUser bot = api.createBot("read", "write");
  private final RoomId room = api.createGroup(ann, ben, bot);
  private final String path = "/rooms/" + room;

  private TestResponse send(ApiUser sender, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(Map.of("user_id", ann.id(), "content", "Failed"));
    body.putAll(fields);
    return sender.post(path + "/ephemeral-messages", body);
  }

  private JsonNode frame(int index) {
    return api.deliveries.awaitEphemeral(room, ann.userId(), index);
  }

  private void sendButton() {
    send(bot, Map.of("buttons", List.of(Map.of("id", "retry", "label", "Retry"))));
  }

  private TestResponse press(ApiUser user, RoomId in, String button) {
    return user.post(
        "/rooms/" + in + "/ephemeral-messages/buttons",
        Map.of("button_token", frame(0).get("button_token"), "button_id", button));
  }

  @Test
  void shouldPublishWithoutStoring() {
    String content = "long ".repeat(2_000);
    String id = send(bot, Map.of("content", content)).text("ephemeral_id");

    assertThat(frame(0).get("ephemeral_id").asText()).isEqualTo(id);
    assertThat(frame(0).get("user_id").asText()).isEqualTo(bot.id());
    assertThat(frame(0).get("content").asText()).isEqualTo(content);
    assertThat(ann.get(path + "/messages").json().get("messages")).isEmpty();
  }

  @Test
  void shouldRejectInvalidMessages() {
    assertThat(send(ben, Map.of()).status()).isEqualTo(403);
    assertThat(send(api.createBot("write"), Map.of()).status()).isEqualTo(404);
    assertThat(send(bot, Map.of("user_id", api.createUser().id())).status()).isEqualTo(404);
    assertThat(send(bot, Map.of("content", " ")).status()).isEqualTo(422);
    assertThat(send(bot, Map.of("content", "x".repeat(32_769))).status()).isEqualTo(413);
    assertThat(send(bot, Map.of("thread_seq", 1)).status()).isEqualTo(422);
    ann.patch(path, Map.of("archived", true));
    assertThat(send(bot, Map.of()).status()).isEqualTo(403);
  }

  @ParameterizedTest
  @CsvSource({"'{\"content\":\"Retrying\"}', Retrying", "{}, ''"})
  void shouldReplaceOrRemoveTheMessageAfterAPress(String update, String content) {
    try (TestWebhookReceiver receiver = new TestWebhookReceiver()) {
      receiver.handle(
          "/",
          call -> {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody()
                .write(("{\"message\":" + update + "}").getBytes(StandardCharsets.UTF_8));
          });
      api.admin().patch("/admin/bots/" + bot.id(), Map.of("url", receiver.url("/")));
      sendButton();

      assertThat(press(ann, room, "retry").status()).isEqualTo(200);

      JsonNode data = receiver.requests("/").getFirst().body().get("data");
      assertThat(data.get("label").asText()).isEqualTo("Retry");
      assertThat(frame(1).get("ephemeral_id"))
          .isEqualTo(frame(0).get("ephemeral_id"))
          .isEqualTo(data.get("ephemeral_id"));
      assertThat(frame(1).get("content").asText()).isEqualTo(content);
    }
  }

  @Test
  void shouldAcceptOnlyTheRecipientsPressWhileTheBotIsAMember() {
    sendButton();

    assertThat(press(ann, room, "retry").text("detail")).contains("offline");
    assertThat(press(ben, room, "retry").status()).isEqualTo(404);
    assertThat(press(ann, room, "other").status()).isEqualTo(404);
    assertThat(press(ann, api.createGroup(ann, bot), "retry").status()).isEqualTo(404);
    ann.delete(path + "/members/" + bot.id());
    assertThat(press(ann, room, "retry").status()).isEqualTo(404);
  }
}
