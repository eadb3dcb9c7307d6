package io.kodama.feature.saved;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests saved messages. */
class SavedMessagesIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<ApiUser> users = api.createUsers(3);
  private final ApiUser ann = users.get(0);
  private final ApiUser bob = users.get(1);
  private final ApiUser nonMember = users.get(2);

  private String savedPath(RoomId room, int seq) {
    Message message = api.messages.readRange(room, seq, seq, 1).getFirst();
    return "/saved/" + message.messageId();
  }

  @Test
  void shouldListCurrentStateOfSavedMessagesLastSavedFirst() {
    RoomId one = api.createGroup(ann, bob);
    RoomId other = api.createGroup(bob, ann);
    ApiFixture.sendMessages(bob, one, 3);
    ApiFixture.sendMessages(bob, other, 1);

    for (String message :
        List.of(savedPath(one, 2), savedPath(other, 1), savedPath(one, 1), savedPath(one, 2))) {
      assertThat(ann.put(message, "").status()).isEqualTo(204);
    }
    bob.patch("/rooms/" + one + "/messages/2", Map.of("content", "better"));
    ann.put("/rooms/" + one + "/messages/2/reactions/x", "");
    bob.put("/rooms/" + other + "/messages/1/reactions/x", "");

    JsonNode saved = ann.get("/saved").json().get("messages");
    assertThat(saved.findValuesAsText("room_id"))
        .containsExactly(one.toString(), other.toString(), one.toString());
    assertThat(saved.findValuesAsText("content")).containsExactly("m1", "m1", "better");
    assertThat(saved.findValuesAsText("mine")).containsExactly("false", "true");
    assertThat(bob.get("/saved").fieldValues("messages", "seq"))
        .as("visible only to ann")
        .isEmpty();

    TestResponse page = ann.get("/saved?limit=2");
    TestResponse last = ann.get("/saved?limit=2&cursor=" + page.text("next_cursor"));
    assertThat(page.fieldValues("messages", "seq")).containsExactly("1", "1");
    assertThat(last.fieldValues("messages", "seq")).containsExactly("2");
    assertThat(last.json().has("next_cursor")).isFalse();
    assertThat(ann.get("/saved?cursor=x").status()).isEqualTo(422);

    assertThat(ann.delete(savedPath(one, 1)).status()).isEqualTo(204);
    assertThat(ann.delete(savedPath(one, 1)).status()).isEqualTo(204);
    assertThat(ann.get("/saved").fieldValues("messages", "seq")).containsExactly("1", "2");
  }

  @Test
  void shouldHideDeletedAndInaccessibleMessages() {
    RoomId room = api.createGroup(bob, ann);
    ApiFixture.sendMessages(bob, room, 3);
    String first = savedPath(room, 1);
    ann.put(first, "");
    ann.put(savedPath(room, 2), "");

    bob.delete("/rooms/" + room + "/messages/1");
    assertThat(ann.get("/saved").fieldValues("messages", "seq")).containsExactly("2");
    assertThat(ann.put(first, "").code()).isEqualTo("deleted");
    assertThat(ann.delete(first).status()).isEqualTo(204);

    ann.post("/rooms/" + room + "/leave");
    assertThat(ann.get("/saved").fieldValues("messages", "seq")).isEmpty();
    for (ApiUser outside : List.of(ann, nonMember)) {
      assertThat(outside.put(savedPath(room, 2), "").status()).isEqualTo(404);
      assertThat(outside.delete(savedPath(room, 2)).status()).isEqualTo(404);
    }
    assertThat(ann.put("/saved/" + new MessageId(Long.MAX_VALUE), "").status()).isEqualTo(404);
    assertThat(ann.put("/saved/x", "").status()).isEqualTo(404);

    bob.put("/rooms/" + room + "/members/" + ann.id(), Map.of("role", "member"));
    assertThat(ann.get("/saved").fieldValues("messages", "seq"))
        .as("back again")
        .containsExactly("2");
    bob.delete("/rooms/" + room);
    assertThat(ann.get("/saved").fieldValues("messages", "seq")).isEmpty();
  }
}
