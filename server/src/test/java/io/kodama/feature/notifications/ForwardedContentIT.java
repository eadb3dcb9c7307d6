package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.notifications.push.MessageSummaries;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that forwards and their notifications carry everything that the sender saw. */
class ForwardedContentIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser ken = api.createUser();
  private final RoomId group = api.createGroup(ann, ken);
  private final RoomId channel = api.createChannel(api.newUsername(), ann, ken);

  private Message send(ApiUser sender, RoomId room, String content, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage(content));
    body.putAll(fields);
    assertThat(sender.post("/rooms/" + room + "/messages", body).status()).isEqualTo(202);
    long seq = api.messages.findHeads(List.of(room)).get(room).seq();
    return api.messages.readRange(room, seq, seq, 1).getFirst();
  }

  private Message forward(Message source, RoomId room, String comment) {
    return send(
        ann,
        room,
        comment,
        Map.of("forward", Map.of("room_id", source.roomId().toString(), "seq", source.seq())));
  }

  @Test
  void shouldQuoteAnEarlierForwardWithoutItsPollOptions() {
    Message poll =
        send(ken, group, "Lunch?", Map.of("poll", Map.of("options", List.of("Soba", "Curry"))));

    Forwarded copy = forward(forward(poll, channel, "FYI"), group, "").extras().forwarded();

    assertThat(copy.content()).isEqualTo("FYI\n\n> Lunch?");
    assertThat(copy.userId()).isEqualTo(ann.userId());
    assertThat(copy.roomId()).isEqualTo(channel);
  }

  @Test
  void shouldNameTheOriginalAuthorOnlyThroughChannels() {
    Message open = forward(send(ken, channel, "open", Map.of()), channel, "");
    Message secret = forward(send(ken, group, "secret", Map.of()), channel, "");

    assertThat(forward(open, group, "").extras().forwarded().userId()).isEqualTo(ken.userId());
    for (Message source : List.of(secret, forward(open, group, ""))) {
      assertThat(forward(source, channel, "").extras().forwarded())
          .extracting(Forwarded::userId, Forwarded::roomId, Forwarded::seq)
          .containsOnlyNulls();
    }
  }

  @Test
  void shouldCutALongChainAtTheSizeLimit() {
    String text = "🌲".repeat(MessageText.MAX_CODE_POINTS - 1);
    Message chain =
        forward(forward(send(ken, group, text, Map.of()), group, "a" + text), group, "b" + text);

    String content = forward(chain, group, "").content();

    assertThat(content).startsWith("b" + text).endsWith("🌲…");
    assertThat(MessageText.checkLong(content)).isEqualTo(MessageText.Check.OK);
  }

  @Test
  void shouldHideDisplayNamesFromAGuestWhoCannotSeeTheUser() {
    ApiUser guest = api.createGuest();
    assertThat(ken.patch("/users/me", Map.of("display_name", "Ken Mori")).status()).isEqualTo(200);
    Message message =
        forward(send(ann, group, "@" + ken.username(), Map.of()), api.createGroup(ann, guest), "");

    MessageSummaries summaries =
        MessageSummaries.load(List.of(message), List.of(ann.userId(), guest.userId()), api.users);

    assertThat(summaries.of(message, ann.userId(), "en")).isEqualTo("Forwarded: @Ken Mori");
    assertThat(summaries.of(message, guest.userId(), "en"))
        .isEqualTo("Forwarded: @" + ken.username());
  }

  @Test
  void shouldAnnounceAFileWithoutItsNameIfTextIsNotAllowed() {
    String id =
        ken.post("/rooms/" + group + "/files?name=budget.txt", new byte[] {1}).text("file_id");
    Message file = send(ken, group, "", Map.of("file_ids", List.of(id)));

    for (Message message : List.of(file, forward(file, group, ""))) {
      assertThat(NotificationTexts.of("en").body(1, "Ken", message, ""))
          .isEqualTo("Ken sent a file");
      assertThat(NotificationTexts.of("ja").body(1, null, message, "")).isEqualTo("ファイルを送信しました");
    }
  }
}
