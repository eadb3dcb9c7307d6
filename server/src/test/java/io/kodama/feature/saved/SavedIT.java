package io.kodama.feature.saved;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests saved messages. */
class SavedIT {

  private final ApiFixture api = ApiFixture.shared();
  private final List<Person> people = api.people(3);
  private final Person ann = people.get(0);
  private final Person bob = people.get(1);
  private final Person stranger = people.get(2);

  private String said(RoomId room, int seq) {
    Message message = api.messages.run(room, seq, seq, 1).getFirst();
    return "/saved/" + message.messageId();
  }

  @Test
  void shouldListWhatIsSavedAsItIsNowSavedLastFirst() {
    RoomId one = api.group(ann, bob);
    RoomId other = api.group(bob, ann);
    ApiFixture.say(bob, one, 3);
    ApiFixture.say(bob, other, 1);

    for (String message : List.of(said(one, 2), said(other, 1), said(one, 1), said(one, 2))) {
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
    assertThat(bob.get("/saved").each("messages", "seq")).as("seen by ann alone").isEmpty();

    Reply page = ann.get("/saved?limit=2");
    Reply last = ann.get("/saved?limit=2&cursor=" + page.text("next_cursor"));
    assertThat(page.each("messages", "seq")).containsExactly("1", "1");
    assertThat(last.each("messages", "seq")).containsExactly("2");
    assertThat(last.json().has("next_cursor")).isFalse();
    assertThat(ann.get("/saved?cursor=x").status()).isEqualTo(422);

    assertThat(ann.delete(said(one, 1)).status()).isEqualTo(204);
    assertThat(ann.delete(said(one, 1)).status()).isEqualTo(204);
    assertThat(ann.get("/saved").each("messages", "seq")).containsExactly("1", "2");
  }

  @Test
  void shouldShowNothingThatIsGoneForTheReader() {
    RoomId room = api.group(bob, ann);
    ApiFixture.say(bob, room, 3);
    String first = said(room, 1);
    ann.put(first, "");
    ann.put(said(room, 2), "");

    bob.delete("/rooms/" + room + "/messages/1");
    assertThat(ann.get("/saved").each("messages", "seq")).containsExactly("2");
    assertThat(ann.put(first, "").code()).isEqualTo("deleted");
    assertThat(ann.delete(first).status()).isEqualTo(204);

    ann.post("/rooms/" + room + "/leave");
    assertThat(ann.get("/saved").each("messages", "seq")).isEmpty();
    for (Person outside : List.of(ann, stranger)) {
      assertThat(outside.put(said(room, 2), "").status()).isEqualTo(404);
      assertThat(outside.delete(said(room, 2)).status()).isEqualTo(404);
    }
    assertThat(ann.put("/saved/" + new MessageId(Long.MAX_VALUE), "").status()).isEqualTo(404);
    assertThat(ann.put("/saved/x", "").status()).isEqualTo(404);

    bob.put("/rooms/" + room + "/members/" + ann.id(), Map.of("role", "member"));
    assertThat(ann.get("/saved").each("messages", "seq")).as("back again").containsExactly("2");
    bob.delete("/rooms/" + room);
    assertThat(ann.get("/saved").each("messages", "seq")).isEmpty();
  }
}
