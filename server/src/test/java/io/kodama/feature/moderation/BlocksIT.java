package io.kodama.feature.moderation;

import static io.kodama.app.api.ApiFixture.newMessage;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.RoomFacts;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.core.rules.Rule;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.rules.SendingRules;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlocksIT extends ModerationScenario {
  private final String block = "/blocks/" + ben.id();

  private static TestResponse openDirect(ApiUser user, ApiUser peer) {
    return user.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(peer.id())));
  }

  @Test
  void shouldListAndAuditOwnBlocks() {
    expect(422, ben.put(block, Map.of()));
    expect(404, ann.put("/blocks/1", Map.of()));
    expect(204, ann.put(block, Map.of()));
    expect(204, ann.put(block, Map.of()));

    assertThat(ann.get("/blocks").fieldValues("users", "user_id")).containsExactly(ben.id());
    assertThat(ben.get("/blocks").fieldValues("users", "user_id")).isEmpty();
    expect(403, "not_allowed", openDirect(ann, ben));
    expect(403, "not_allowed", openDirect(ben, ann));
    expect(204, ann.delete(block));
    expect(201, openDirect(ben, ann));
    assertThat(audited(ben.id())).containsExactly("user_blocked", "user_unblocked");
  }

  @Test
  void shouldMakeDirectRoomReadOnlyUntilBothUnblock() {
    String direct = "/rooms/" + api.createDirectRoom(ann, ben);
    Map<String, Object> earlier = newMessage("before");
    expect(202, ben.post(direct + "/messages", earlier));
    ann.put(block, Map.of());

    expect(403, "not_allowed", send(ann, direct, "after"));
    expect(403, "not_allowed", send(ben, direct, "after"));
    expect(403, ben.patch(direct + "/messages/1", Map.of("content", "after")));
    expect(202, ben.post(direct + "/messages", earlier));
    assertThat(ben.get(direct + "/messages").fieldValues("messages", "content"))
        .containsExactly("before");
    expect(204, ben.delete(direct + "/messages/1"));
    ben.put("/blocks/" + ann.id(), Map.of());
    ann.delete(block);
    expect(403, send(ann, direct, "still blocked"));
    ben.delete("/blocks/" + ann.id());
    expect(202, send(ann, direct, "again"));
  }

  @Test
  void shouldBlockDirectRoomThatIsCreatedLater() {
    ann.put(block, Map.of());
    RoomId direct = api.createDirectRoom(ann, ben);
    SendingRules rules = new SendingRules(new SendingRuleStore(api.database));
    rules.refresh();
    RoomFacts facts = rules.factsForSending(direct, ben.userId(), false, false);
    assertThat(RoomPolicy.decide(new RoomAction.Post("Hello"), facts)).isEqualTo(Rule.BLOCKED_ROOM);
  }

  @Test
  void shouldDeliverMessagesButHideMentions() {
    send(ben, room, "@" + ann.username());
    ann.put(block, Map.of());
    send(ben, room, "@all");
    send(owner, room, "@all");

    assertThat(ann.get(room + "/messages").fieldValues("messages", "seq")).hasSize(3);
    assertThat(ann.get("/mentions").fieldValues("messages", "seq")).containsExactly("3");
    assertThat(ann.get(room).text("unread_mentions")).isEqualTo("1");
    assertThat(owner.get("/mentions").fieldValues("messages", "seq")).containsExactly("2");
  }

  @Test
  void shouldHideOtherUsersFromGuests() {
    ApiUser stranger = api.createUser();
    ann.put("/blocks/" + stranger.id(), Map.of());
    api.updateUser(ann, "guest", true);

    expect(204, ann.put(block, Map.of()));
    expect(404, ann.put("/blocks/" + stranger.id(), Map.of()));
    assertThat(ann.get("/blocks").fieldValues("users", "user_id")).containsExactly(ben.id());
  }

  @Test
  void shouldEraseBlocksAndBansWithTheUser() {
    ann.put(block, Map.of());
    owner.put(room + "/bans/" + ben.id(), Map.of());

    expect(204, api.admin().delete("/admin/users/" + ben.id() + "?messages=keep"));

    assertThat(query("SELECT 1 FROM user_blocks WHERE blocked_id = " + ben.id())).isEmpty();
    assertThat(query("SELECT 1 FROM room_bans WHERE user_id = " + ben.id())).isEmpty();
  }
}
