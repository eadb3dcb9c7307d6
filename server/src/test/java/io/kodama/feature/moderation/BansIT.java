package io.kodama.feature.moderation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BansIT extends ModerationScenario {
  private static final Map<String, String> MEMBER = Map.of("role", "member");
  private final String ban = room + "/bans/" + ben.id();

  @Test
  void shouldKeepUserOutUntilBanIsLifted() {
    expect(204, api.client.call(owner.token(), "PUT", ban));
    expect(204, owner.put(ban, Map.of("until", "")));

    assertThat(owner.get(room + "/bans").fieldValues("bans", "user_id")).containsExactly(ben.id());
    expect(404, send(ben, room, "hello"));
    expect(403, "banned", ben.post(room + "/join"));
    expect(403, "banned", owner.put(room + "/members/" + ben.id(), MEMBER));
    expect(204, owner.delete(ban));
    expect(204, owner.delete(ban));
    expect(204, ben.post(room + "/join"));
    assertThat(audited(ben.id()))
        .containsExactly("user_banned " + roomId, "user_unbanned " + roomId);
  }

  @Test
  void shouldEndTemporaryBan() {
    expect(422, owner.put(ban, Map.of("until", "tomorrow")));
    expect(422, owner.put(ban, Map.of("until", "2001-01-01T00:00:00Z")));
    expect(204, owner.put(ban, Map.of("until", "2999-01-01T09:00:00+09:00")));
    assertThat(owner.get(room + "/bans").fieldValues("bans", "until"))
        .containsExactly("2999-01-01T00:00:00.000Z");
    expect(403, ben.post(room + "/join"));

    query("UPDATE room_bans SET until = now() WHERE room_id = " + roomId + " RETURNING until");

    assertThat(owner.get(room + "/bans").fieldValues("bans", "user_id")).isEmpty();
    expect(204, ben.post(room + "/join"));
  }

  @Test
  void shouldRequireTheRightToRemoveTheMember() {
    expect(403, ann.put(ban, Map.of()));
    expect(403, ann.get(room + "/bans"));
    expect(403, ann.delete(ban));
    owner.put(room + "/members/" + ann.id(), Map.of("role", "admin"));
    owner.put(room + "/members/" + ben.id(), Map.of("role", "admin"));
    expect(403, ann.put(ban, Map.of()));
    expect(403, ann.put(room + "/bans/" + owner.id(), Map.of()));
    expect(404, owner.put(room + "/bans/1", Map.of()));
    expect(204, owner.put(ban, Map.of()));
  }

  @Test
  void shouldHidePrivateRoomAndSkipItInInvitations() {
    RoomId closed = api.createGroup(owner);
    RoomId other = api.createGroup(owner);
    expect(204, owner.put("/rooms/" + closed + "/bans/" + ben.id(), Map.of()));
    String code =
        owner
            .post("/invites", Map.of("room_ids", List.of(closed.toString(), other.toString())))
            .text("code");

    ben.post("/invites/" + code + "/accept");

    expect(200, ben.get("/rooms/" + other));
    expect(404, ben.get("/rooms/" + closed));
    expect(404, ben.post("/rooms/" + closed + "/join"));
  }

  @Test
  void shouldNotTransferEmptyRoomToBannedUser() {
    owner.put(ban, Map.of());
    ann.post(room + "/leave");
    owner.post(room + "/leave");

    expect(403, "banned", api.admin().patch("/admin" + room, Map.of("owner_id", ben.id())));
  }

  @Test
  void shouldHideBannedUsersFromGuests() {
    owner.put(ban, Map.of());
    api.updateUser(owner, "guest", true);

    assertThat(owner.get(room + "/bans").fieldValues("bans", "user_id")).isEmpty();
    expect(404, owner.delete(ban));
  }

  @Test
  void shouldNotLetGroupMemberKeepPrivateRoomByJoining() {
    RoomId closed = api.createGroup(owner, ben);
    query("UPDATE room_members SET via_group = true WHERE user_id = " + ben.id() + " RETURNING 1");

    expect(204, ben.post(room + "/join"));
    expect(204, ben.post("/rooms/" + closed + "/join"));

    assertThat(query("SELECT room_id FROM room_members WHERE via_group AND user_id = " + ben.id()))
        .containsExactly(closed.toString());
  }
}
