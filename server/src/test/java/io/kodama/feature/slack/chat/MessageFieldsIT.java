package io.kodama.feature.slack.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.messages.MrkdwnWriter;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageFieldsIT extends ChatFixture {
  @Test
  void shouldResolveOnlyThePublicChannelsThatAUserNames() {
    String name = api.newUsername();
    RoomId named = api.createChannel(name, ann);
    String reference = "<#%s|%s>".formatted(SlackIds.channel(named, RoomType.CHANNEL), name);
    ann.post(
        "/rooms/" + room + "/messages",
        ApiFixture.newMessage("#%s [#x](http://localhost/r/%s)".formatted(name, named)));
    post("text", "#" + name);

    assertThat(texts(ok("conversations.history")))
        .containsExactly("#" + name, reference + " " + reference);
    assertThat(
            new MrkdwnWriter(api.stores(), ann.userId())
                .escapeNames("@%s & #%s".formatted(bot.user().username(), name)))
        .isEqualTo("<@%s|%s> &amp; %s", bot.id(), bot.user().username(), reference);

    ann.patch("/rooms/" + named, Map.of("make_private", true));
    assertThat(texts(ok("conversations.history"))).noneMatch(text -> text.contains("<#"));
  }

  @Test
  void shouldMarkOnlyTheMessageOfAWebhookAsBotMessage() throws Exception {
    URI url =
        URI.create(ann.post("/rooms/" + room + "/webhooks", Map.of("name", "Alerts")).text("url"));
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      String body =
          """
       {"attachments": [{"color": "danger", "title": "Disk"}]}""";
      http.send(
          HttpRequest.newBuilder(url).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
          HttpResponse.BodyHandlers.discarding());
    }
    post("text", "seen");

    JsonNode alert = ok("conversations.history").requiredAt("/messages/1");
    assertThat(List.of("/subtype", "/username", "/attachments/0/title"))
        .map(pointer -> alert.at(pointer).asText())
        .containsExactly("bot_message", "Alerts", "Disk");
    assertThat(newest().has("subtype")).isFalse();
  }

  @Test
  void shouldNameTheRoomOfAPin() {
    post("text", "rules");
    ann.put("/rooms/" + room + "/messages/1/pin", Map.of());

    assertThat(newest().at("/pinned_to/0").asText()).isEqualTo(channel);
  }

  @Test
  void shouldNameAPrivateChannelOnlyToItsMembers() {
    String secret = SlackIds.channel(api.createGroup(ann, bot.user()), RoomType.GROUP);
    String mention = "<#" + secret + "|group>";
    RoomId direct = api.createDirectRoom(ann, bot.user());
    post("text", mention + " <#" + channel + ">");
    ok("chat.postEphemeral", "user", SlackIds.user(ann.userId()), "text", mention);
    bot.ok("chat.postMessage", "channel", SlackIds.user(ann.userId()), "text", mention);

    assertThat(shown(1).get("content").asText()).isEqualTo("#" + secret + " #group");
    assertThat(api.deliveries.awaitEphemeral(room, ann.userId(), 0).get("content").asText())
        .isEqualTo("#group");
    assertThat(ann.get("/rooms/" + direct + "/messages/1").text("content")).isEqualTo("#group");
  }
}
