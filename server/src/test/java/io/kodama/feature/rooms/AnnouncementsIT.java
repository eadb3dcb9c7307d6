package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests topics, {@code posts_from} and the readers of a message. */
class AnnouncementsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final String name = api.newUsername();
  private final String room = "/rooms/" + api.createChannel(name, owner, ann, ben);
  private final String readers = room + "/messages/1/readers";

  private int send(ApiUser user, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage("hello"));
    body.putAll(fields);
    return user.post(room + "/messages", body).status();
  }

  private List<String> list(String state) {
    return owner.get(readers + "?state=" + state).fieldValues("users", "user_id");
  }

  @Test
  void shouldSetShowAndRemoveTheTopic() {
    String topic = "🌳".repeat(250);
    assertThat(ann.patch(room, Map.of("topic", topic)).status()).isEqualTo(403);
    assertThat(owner.patch(room, Map.of("topic", topic)).text("topic")).isEqualTo(topic);
    for (Map<String, String> invalid :
        List.of(
            Map.of("topic", topic + "a"),
            Map.of("topic", "a\bb"),
            Map.of("topic", "a", "posts_from", "backend"))) {
      assertThat(owner.patch(room, invalid).status()).isEqualTo(422);
    }
    assertThat(ann.get("/rooms").fieldValues("rooms", "topic")).containsExactly(topic);
    assertThat(api.createUser().get("/channels?query=" + name).fieldValues("channels", "topic"))
        .containsExactly(topic);
    assertThat(owner.patch(room, Map.of("topic", "")).body()).doesNotContain("topic", "posts_from");
  }

  @Test
  void shouldLimitMembersToThreadsAndReactions() {
    Map<String, Object> earlier = ApiFixture.newMessage("earlier");
    send(ann, earlier);
    assertThat(owner.patch(room, Map.of("posts_from", "admins")).text("posts_from"))
        .isEqualTo("admins");

    assertThat(send(ann, Map.of())).isEqualTo(403);
    assertThat(send(ann, Map.of("thread_seq", 1, "in_room", true))).isEqualTo(403);
    assertThat(send(ann, Map.of("thread_seq", 99))).isEqualTo(422);
    assertThat(send(ann, Map.of("thread_seq", 1))).isEqualTo(202);
    assertThat(send(ann, earlier)).isEqualTo(202);
    assertThat(ann.put(room + "/messages/1/reactions/ok", "").status()).isEqualTo(204);
    owner.patch(room, Map.of("posts_from", "members"));
    assertThat(send(ann, Map.of())).isEqualTo(202);
  }

  @Test
  void shouldExemptAdminsWhileTheyHaveTheRole() {
    owner.patch(room, Map.of("posts_from", "admins"));
    assertThat(send(owner, Map.of())).isEqualTo(202);
    owner.put(room + "/members/" + ann.id(), Map.of("role", "admin"));
    assertThat(send(ann, Map.of())).isEqualTo(202);
    ann.post(room + "/leave");
    ann.post(room + "/join");
    assertThat(send(ann, Map.of())).isEqualTo(403);
  }

  @Test
  void shouldListCurrentMembersByState() {
    owner.put(room + "/members/" + api.createBot("read").id(), Map.of("role", "member"));
    send(owner, Map.of("confirm", true));
    TestResponse first = owner.get(readers + "?state=unread&limit=1");
    TestResponse second =
        owner.get(readers + "?state=unread&limit=1&cursor=" + first.text("next_cursor"));
    assertThat(first.fieldValues("users", "user_id")).containsExactly(ben.id());
    assertThat(second.fieldValues("users", "user_id")).containsExactly(ann.id());
    assertThat(second.text("count")).isEqualTo("2");
    assertThat(second.json().has("next_cursor")).isFalse();

    ann.post(room + "/read", Map.of("seq", 1));
    ann.post(room + "/unread", Map.of("seq", 1));
    ben.put(room + "/messages/1/confirmation", "");

    assertThat(ben.get(readers).fieldValues("users", "user_id")).containsExactly(ann.id());
    assertThat(list("unread")).containsExactly(ben.id());
    assertThat(list("confirmed")).containsExactly(ben.id());
    assertThat(list("unconfirmed")).containsExactly(ann.id());
    ben.post(room + "/leave");
    assertThat(list("confirmed")).isEmpty();
    assertThat(ben.get(readers).status()).isEqualTo(404);
    assertThat(ann.get(room + "/messages/2/readers").status()).isEqualTo(404);
    assertThat(ann.get(readers + "?state=seen").status()).isEqualTo(422);
    assertThat(ann.get(readers + "?cursor=x").status()).isEqualTo(422);
  }
}
