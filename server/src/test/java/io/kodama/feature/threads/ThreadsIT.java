package io.kodama.feature.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.model.RoomId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests replies, threads and following threads. */
class ThreadsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(4);
  private final ApiUser ann = users.get(0);
  private final ApiUser bob = users.get(1);
  private final ApiUser cem = users.get(2);
  private final ApiUser nonMember = users.get(3);
  private final RoomId room = api.createGroup(ann, bob, cem);

  private static String messagePath(RoomId room, long seq) {
    return "/rooms/" + room + "/messages/" + seq;
  }

  private long lastSeq(RoomId roomId) {
    return Objects.requireNonNull(api.messages.findHeads(List.of(roomId)).get(roomId)).seq();
  }

  /** Sends a message and waits until it is stored. */
  private void send(ApiUser sender, RoomId roomId, String content, Map<String, Object> more) {
    long before = lastSeq(roomId);
    Map<String, Object> body = new HashMap<>(more);
    body.put("client_id", UUID.randomUUID().toString());
    body.put("content", content);
    assertThat(sender.post("/rooms/" + roomId + "/messages", body).status()).isEqualTo(202);
    await().until(() -> lastSeq(roomId) > before);
  }

  private void sendReply(ApiUser sender, long thread) {
    send(sender, room, "answer", Map.of("thread_seq", thread));
  }

  @Test
  void shouldListThreadSeparatelyFromRoom() {
    send(ann, room, "root", Map.of());
    sendReply(bob, 1);
    send(cem, room, "here too", Map.of("thread_seq", 2, "in_room", true));
    send(ann, room, "next", Map.of());
    sendReply(cem, 1);
    String messages = "/rooms/" + room + "/messages";

    assertThat(bob.get(messages + "?in_room=true").fieldValues("messages", "seq"))
        .containsExactly("1", "3", "4");
    assertThat(bob.get(messages + "?thread_seq=1").fieldValues("messages", "seq"))
        .containsExactly("2", "3", "5");
    TestResponse page = bob.get(messages + "?thread_seq=3&after_seq=2&limit=1");
    assertThat(page.fieldValues("messages", "seq"))
        .as("a reply selects its thread")
        .containsExactly("3");
    assertThat(page.json().get("has_more").booleanValue()).isTrue();
    TestResponse around = bob.get(messages + "?in_room=true&around_seq=3&limit=2");
    assertThat(around.fieldValues("messages", "seq")).containsExactly("1", "3");
    assertThat(around.json().get("has_before").booleanValue()).isFalse();
    assertThat(around.json().get("has_after").booleanValue()).isTrue();
    assertThat(bob.get(messages + "?thread_seq=6").status()).isEqualTo(404);
    assertThat(bob.get(messages + "?thread_seq=1&in_room=true").status()).isEqualTo(422);
    assertThat(bob.get(messages + "?in_room=1").status()).isEqualTo(422);

    JsonNode seen = bob.get("/rooms/" + room).json();
    assertThat(seen.get("unread").longValue()).isEqualTo(3);
    assertThat(seen.at("/last_message/seq").longValue()).isEqualTo(4);
    assertThat(bob.get("/rooms").json().at("/rooms/0/last_message/seq").longValue()).isEqualTo(4);
    assertThat(bob.get(messagePath(room, 1)).json().at("/replies/count").longValue()).isEqualTo(3);
  }

  @Test
  void shouldListFollowedThreadsByLatestReply() {
    send(ann, room, "one", Map.of());
    send(bob, room, "two", Map.of());
    sendReply(bob, 1);
    sendReply(cem, 2);
    sendReply(cem, 1);

    TestResponse of = ann.get("/threads");
    assertThat(of.json().at("/threads/0/message/seq").longValue()).isEqualTo(1);
    assertThat(of.json().at("/threads/0/unread").longValue())
        .as("the root message's author")
        .isEqualTo(2);
    assertThat(bob.get("/threads").json().findValuesAsText("unread")).containsExactly("1", "1");
    assertThat(cem.get("/threads").json().findValuesAsText("unread")).containsExactly("0", "0");
    TestResponse first = cem.get("/threads?limit=1");
    TestResponse last = cem.get("/threads?limit=1&cursor=" + first.text("next_cursor"));
    assertThat(first.json().at("/threads/0/message/seq").longValue()).isEqualTo(1);
    assertThat(last.json().at("/threads/0/message/seq").longValue()).isEqualTo(2);
    assertThat(last.json().has("next_cursor")).isFalse();
    assertThat(cem.get("/threads?cursor=x").status()).isEqualTo(422);

    ann.post(messagePath(room, 3) + "/thread/read", Map.of("seq", 3));
    ann.post(messagePath(room, 3) + "/thread/read", Map.of("seq", 1));
    JsonNode read = ann.get("/threads").json().at("/threads/0");
    assertThat(read.get("read_seq").longValue()).isEqualTo(3);
    assertThat(read.get("unread").longValue()).isEqualTo(1);
  }

  @Test
  void shouldMarkOnlyThreadUnreadWithoutOwnReplies() {
    send(ann, room, "question", Map.of());
    List.of(bob, bob, ann, bob).forEach(sender -> sendReply(sender, 1));
    ann.post("/rooms/" + room + "/read", Map.of("seq", 5));

    for (long seq : List.of(3L, 5L)) {
      assertThat(ann.post(messagePath(room, seq) + "/thread/unread", Map.of()).status())
          .isEqualTo(204);
      assertThat(ann.get("/threads").json().findValuesAsText("unread")).containsExactly("2");
    }
    TestResponse state = ann.get("/rooms/" + room);
    assertThat(List.of(state.text("read_seq"), state.text("unread"), state.text("unread_threads")))
        .containsExactly("5", "0", "1");
    bob.delete(messagePath(room, 5));
    assertThat(ann.get("/threads").json().findValuesAsText("unread")).containsExactly("1");

    cem.post(messagePath(room, 1) + "/thread/unread", Map.of());
    assertThat(cem.get("/threads").json().findValuesAsText("unread")).containsExactly("3");
    assertThat(cem.post(messagePath(room, 9) + "/thread/unread", Map.of()).status()).isEqualTo(404);
  }

  @Test
  void shouldListFollowedThreadsOfOneRoom() {
    RoomId other = api.createGroup(ann, bob);
    for (RoomId target : List.of(room, other)) {
      send(ann, target, "one", Map.of());
      send(ann, target, "two", Map.of());
      send(bob, target, "answer", Map.of("thread_seq", 1));
      send(bob, target, "answer", Map.of("thread_seq", 2));
    }
    String threads = "/threads?room_id=" + room;

    TestResponse first = bob.get(threads + "&limit=1");
    TestResponse last = bob.get(threads + "&cursor=" + first.text("next_cursor"));

    assertThat(bob.get(threads).json().findValuesAsText("room_id"))
        .containsExactly(room.toString(), room.toString());
    assertThat(first.json().findValuesAsText("content")).containsExactly("two");
    assertThat(last.json().findValuesAsText("content")).containsExactly("one");
    assertThat(bob.get("/threads?room_id=x").status()).isEqualTo(422);
    bob.post("/rooms/" + room + "/leave");
    assertThat(bob.get(threads).json().get("threads")).isEmpty();
  }

  @Test
  void shouldFollowAndUnfollowThreads() {
    send(ann, room, "one", Map.of());
    assertThat(cem.put(messagePath(room, 1) + "/follow", "").status()).isEqualTo(204);
    assertThat(ann.delete(messagePath(room, 1) + "/follow").status()).isEqualTo(204);
    assertThat(cem.get("/threads").json().get("threads")).as("no replies yet").isEmpty();
    sendReply(bob, 1);

    assertThat(cem.get("/threads").json().findValuesAsText("unread")).containsExactly("1");
    assertThat(ann.get("/threads").json().get("threads")).isEmpty();
    sendReply(ann, 1);
    assertThat(ann.get("/threads").json().get("threads"))
        .as("replying follows the thread")
        .hasSize(1);
    ann.delete(messagePath(room, 2) + "/follow");
    assertThat(ann.get("/threads").json().get("threads")).isEmpty();

    assertThat(ann.put(messagePath(room, 9) + "/follow", "").status()).isEqualTo(404);
    assertThat(nonMember.put(messagePath(room, 1) + "/follow", "").status()).isEqualTo(404);
    cem.post("/rooms/" + room + "/leave");
    assertThat(cem.get("/threads").json().get("threads")).isEmpty();
  }

  @Test
  void shouldPublishStateChangeOnlyToFollowersOfThread() {
    send(ann, room, "root", Map.of());
    sendReply(bob, 1);
    assertThreadChanges(1, 1, 0);

    cem.put(messagePath(room, 1) + "/follow", "");
    ann.delete(messagePath(room, 1) + "/follow");
    assertThreadChanges(2, 1, 1);
    sendReply(bob, 1);
    assertThreadChanges(2, 2, 2);

    cem.post("/rooms/" + room + "/leave");
    sendReply(bob, 1);
    send(ann, room, "quote", Map.of("quote_seq", 1));
    assertThreadChanges(2, 3, 2);
  }

  /** Asserts how many thread state changes each user has received for the room so far. */
  private void assertThreadChanges(int ofAnn, int ofBob, int ofCem) {
    // The worker stores a room's next batch only after it has published the previous one.
    send(ann, room, "plain", Map.of());
    // Hints arrive in order, so the hint for this request follows all earlier ones.
    int before = countChanges(ann, Topic.ROOM_SETTINGS);
    ann.put("/rooms/" + room + "/notifications", Map.of("level", "none"));
    await().until(() -> countChanges(ann, Topic.ROOM_SETTINGS) > before);

    assertThat(List.of(ann, bob, cem))
        .extracting(user -> countChanges(user, Topic.THREADS))
        .containsExactly(ofAnn, ofBob, ofCem);
  }

  private int countChanges(ApiUser user, Topic topic) {
    return Collections.frequency(
        api.deliveries.stateChangesOf(user.userId()), new StateChange(user.userId(), topic, room));
  }

  @Test
  void shouldRejectMentionOfAllByMemberInLargeRoom() {
    List<ApiUser> many = api.createUsers(502);
    RoomId large = api.createGroup(many.getFirst(), many.subList(1, 502).toArray(ApiUser[]::new));
    Map<String, Object> all =
        Map.of("client_id", UUID.randomUUID().toString(), "content", "hey @all");

    assertThat(many.getLast().post("/rooms/" + large + "/messages", all).code())
        .isEqualTo("not_allowed");
    send(many.getLast(), large, "hey", Map.of());
    assertThat(many.getLast().patch(messagePath(large, 1), Map.of("content", "@ALL")).code())
        .isEqualTo("not_allowed");
    send(many.getFirst(), large, "hey @all", Map.of());
    assertThat(many.getFirst().get(messagePath(large, 2)).json().at("/mentions/0/from").longValue())
        .isEqualTo(4);
  }
}
