package io.kodama.feature.mentions;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.Draft;
import io.kodama.model.ImportedState;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the list of messages that mention a user. */
class MentionsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(3);
  private final ApiUser ann = users.get(0);
  private final ApiUser bob = users.get(1);
  private final ApiUser eve = users.get(2);

  private static void send(ApiUser writer, RoomId room, String content) {
    TestResponse reply =
        writer.post("/rooms/" + room + "/messages", ApiFixture.newMessage(content));
    assertThat(reply.status()).isEqualTo(202);
  }

  private static List<String> mentions(ApiUser reader) {
    return reader.get("/mentions").fieldValues("messages", "content");
  }

  @Test
  void shouldListUserAndAllMentionsNewestFirst() {
    RoomId one = api.createGroup(bob, ann, eve);
    RoomId other = api.createGroup(ann, bob);
    String name = "@" + ann.username();
    send(bob, one, "お茶は" + name + "さんに");
    send(bob, other, "＠ＡＬＬ: tea");
    send(bob, one, "nobody");
    send(eve, one, name + " and @all");
    send(ann, one, "@all of you");

    assertThat(mentions(ann))
        .containsExactly(name + " and @all", "＠ＡＬＬ: tea", "お茶は" + name + "さんに");
    assertThat(mentions(bob)).containsExactly("@all of you", name + " and @all");
    assertThat(mentions(eve)).containsExactly("@all of you");

    TestResponse page = ann.get("/mentions?limit=2");
    TestResponse last = ann.get("/mentions?limit=2&cursor=" + page.text("next_cursor"));
    assertThat(page.fieldValues("messages", "seq")).containsExactly("3", "1");
    assertThat(last.fieldValues("messages", "seq")).containsExactly("1");
    assertThat(last.json().has("next_cursor")).isFalse();
    assertThat(ann.get("/mentions?cursor=x").status()).isEqualTo(422);
  }

  @Test
  void shouldPageImportedMentionsByTimeThenId() {
    RoomId room = api.createGroup(bob, ann);
    Instant now = Instant.now();
    for (int days : List.of(2, 9, 1, 9)) {
      api.messages.append(
          List.of(
              new Draft(
                  room,
                  bob.userId(),
                  UUID.randomUUID(),
                  "text",
                  "@" + ann.username(),
                  now.minus(Duration.ofDays(days)),
                  null,
                  Placement.PLAIN,
                  List.of(),
                  List.of(),
                  MessageExtras.NONE,
                  ImportedState.UNCHANGED,
                  false)));
    }

    TestResponse page = ann.get("/mentions?limit=3");
    TestResponse last = ann.get("/mentions?cursor=" + page.text("next_cursor"));
    assertThat(page.fieldValues("messages", "seq")).containsExactly("3", "1", "4");
    assertThat(last.fieldValues("messages", "seq")).containsExactly("2");
  }

  @Test
  void shouldReflectEditsDeletionsAndMembership() {
    RoomId room = api.createGroup(bob, ann);
    String messages = "/rooms/" + room + "/messages/";
    String name = "@" + ann.username();
    send(bob, room, "plain");
    send(bob, room, name + " one");
    send(bob, room, "@all two");

    bob.patch(messages + 1, Map.of("content", "now " + name));
    bob.patch(messages + 2, Map.of("content", "nobody any more"));
    ann.put(messages + "3/reactions/x", "");
    TestResponse mentions = ann.get("/mentions");
    assertThat(mentions.fieldValues("messages", "content"))
        .containsExactly("@all two", "now " + name);
    assertThat(mentions.json().at("/messages/0/reactions/0/mine").booleanValue()).isTrue();

    bob.patch(messages + 2, Map.of("content", "again " + name));
    bob.delete(messages + 3);
    assertThat(mentions(ann)).containsExactly("again " + name, "now " + name);

    ann.post("/rooms/" + room + "/leave");
    assertThat(mentions(ann)).isEmpty();
    send(bob, room, "@all who are here");
    bob.put("/rooms/" + room + "/members/" + ann.id(), Map.of("role", "member"));
    assertThat(mentions(ann))
        .as("no mentions from while the user was not a member")
        .containsExactly("again " + name, "now " + name);
    bob.delete("/rooms/" + room);
    assertThat(mentions(ann)).isEmpty();
  }
}
