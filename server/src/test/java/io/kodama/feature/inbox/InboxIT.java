package io.kodama.feature.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.model.RoomId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reading and marking many rooms in one request. */
class InboxIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();
  private final RoomId room = api.createGroup(bob, ann);
  private final String atAnn = "@" + ann.username();

  private JsonNode state() {
    return ann.get("/rooms/" + room + "?include=threads").json();
  }

  private void send(ApiUser author, String content, long thread) {
    long seq = state().get("last_seq").asLong() + 1;
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage(content));
    if (thread > 0) {
      body.put("thread_seq", thread);
    }
    assertThat(author.post("/rooms/" + room + "/messages", body).status()).isEqualTo(202);
    await().until(() -> state().get("last_seq").asLong() == seq);
  }

  /** Ann has read her message 1. The messages 2 to 6 mention her, and 4 and 6 are replies to 1. */
  private void fillRoom() {
    send(ann, "question", 0);
    ann.post("/rooms/" + room + "/read", Map.of("seq", 1));
    LongStream.of(0, 0, 1, 0, 1).forEach(thread -> send(bob, atAnn, thread));
  }

  private static Map<String, Object> everything(RoomId room, long seq) {
    return Map.of(
        "room_id", room.toString(), "seq", seq, "all_threads", true, "all_mentions", true);
  }

  private TestResponse markRead(List<?> rooms) {
    return ann.post("/inbox/read", Map.of("rooms", rooms));
  }

  @Test
  void shouldLeaveLaterMessagesUnreadAndUndoExactly() {
    fillRoom();
    ann.post("/rooms/" + room + "/mentions/read", Map.of("seqs", List.of(3)));
    JsonNode before = state();

    JsonNode previous = markRead(List.of(everything(room, 4))).json();

    assertThat(state().get("unread").asInt()).isEqualTo(1);
    assertThat(state().get("mentions").findValuesAsText("seq")).containsExactly("6", "5");
    assertThat(state().at("/included/threads/threads/0/unread").asInt()).isEqualTo(1);
    assertThat(markRead(List.of(everything(room, 2))).json().get("rooms")).isEmpty();

    assertThat(ann.post("/inbox/unread", previous).status()).isEqualTo(204);

    assertThat(state()).isEqualTo(before);
    await()
        .untilAsserted(
            () ->
                assertThat(api.deliveries.signalsOf(room))
                    .containsSubsequence(
                        new RoomSignal.ReadMoved(room, ann.userId(), 4),
                        new RoomSignal.MarkedUnread(room, ann.userId(), 1, 3)));
  }

  @Test
  void shouldMarkThreadWithoutItsRoom() {
    fillRoom();

    markRead(
        List.of(
            Map.of(
                "room_id",
                room.toString(),
                "mentions",
                List.of(4, 6),
                "threads",
                List.of(Map.of("thread_seq", 1, "seq", 99)))));

    assertThat(state().get("unread").asInt()).isEqualTo(3);
    assertThat(state().get("mentions").findValuesAsText("seq")).containsExactly("5", "3", "2");
    assertThat(state().at("/included/threads/threads/0/read_seq").asInt()).isEqualTo(6);
  }

  @Test
  void shouldKeepMentionThatLaterEditAdded() {
    send(bob, "hello", 0);
    bob.patch("/rooms/" + room + "/messages/1", Map.of("content", atAnn));

    markRead(List.of(everything(room, 1)));

    assertThat(state().get("unread_mentions").asInt()).isEqualTo(1);
  }

  @Test
  void shouldSendOneStateChangeForManyRooms() {
    List<RoomId> rooms = Stream.generate(() -> api.createGroup(bob, ann)).limit(4).toList();
    rooms.forEach(one -> ApiFixture.sendMessages(bob, one, 1));

    TestResponse response = markRead(rooms.stream().map(one -> everything(one, 1)).toList());

    assertThat(response.fieldValues("rooms", "seq")).containsExactly("0", "0", "0", "0");
    await()
        .untilAsserted(
            () ->
                assertThat(api.deliveries.stateChangesOf(ann.userId()))
                    .extracting(StateChange::topic)
                    .containsExactly(Topic.ALL));
  }

  @Test
  void shouldReturnRangesAndSingleMessagesOnlyToMembers() {
    fillRoom();
    ann.put("/rooms/" + room + "/messages/2/reactions/ok", "");
    String path =
        "/inbox/messages?limit=2&ranges=R.0.1,R.1.4,R.99.99&messages=R.1,R.2,R.99"
            .replace("R", room.toString());

    TestResponse response = ann.get(path);

    assertThat(response.json().get("pages"))
        .map(page -> page.findValuesAsText("seq"))
        .containsExactly(List.of("2", "3"), List.of("6"), List.of());
    assertThat(response.fieldValues("pages", "has_more")).containsExactly("true", "false", "false");
    assertThat(response.fieldValues("messages", "seq")).containsExactly("1", "2");
    assertThat(response.json().findValuesAsText("mine")).containsExactly("true", "true");
    assertThat(response.fieldValues("users", "user_id"))
        .containsExactlyInAnyOrder(ann.id(), bob.id());

    bob.delete("/rooms/" + room + "/members/" + ann.id());
    assertThat(ann.get(path).json().findValues("user_id")).isEmpty();
    assertThat(markRead(List.of(everything(room, 6))).json().get("rooms")).isEmpty();
  }

  @Test
  void shouldRejectInvalidInput() {
    String id = room.toString();
    assertThat(
            List.of(
                ann.post("/inbox/read", Map.of()),
                markRead(List.of(everything(room, -1))),
                markRead(List.of(everything(room, 1), everything(room, 2))),
                markRead(List.of(Map.of("room_id", id, "all_threads", true))),
                markRead(
                    List.of(Map.of("room_id", id, "mentions", Collections.nCopies(20_001, 1)))),
                ann.post("/inbox/unread", Map.of("rooms", List.of(everything(room, 1)))),
                ann.get("/inbox/messages?messages=" + id),
                ann.get("/inbox/messages?ranges=" + "1.0.0,".repeat(20) + "1.0.0")))
        .extracting(TestResponse::status)
        .containsOnly(422);
  }
}
