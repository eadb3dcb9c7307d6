package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.platform.version.Release;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the room setting {@code members_manage}. */
class MembersManageIT {
  private static final Map<String, Boolean> ON = Map.of("members_manage", true);
  private static final List<Integer> ALLOWED = List.of(204, 204, 200, 204);
  private static final List<Integer> DENIED = List.of(403, 403, 403, 403);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser ann = api.createUser();
  private final String name = api.newUsername();
  private final String room = "/rooms/" + api.createChannel(name, owner, ann);

  @BeforeEach
  void sendMessage() {
    owner.post(room + "/messages", ApiFixture.newMessage("The plan"));
  }

  private TestResponse add(ApiUser actor, ApiUser user) {
    return actor.put(room + "/members/" + user.id(), Map.of("role", "member"));
  }

  /** Pins, unpins, sets the topic and adds a colleague, and returns the statuses. */
  private List<Integer> manage(ApiUser actor) {
    return List.of(
        actor.put(room + "/messages/1/pin", "").status(),
        actor.delete(room + "/messages/1/pin").status(),
        actor.patch(room, Map.of("topic", api.newUsername())).status(),
        add(actor, api.createUser()).status());
  }

  @Test
  void shouldLetMembersManageOnlyWhileTheSettingIsOn() {
    assertThat(ann.get(room).body()).doesNotContain("members_manage");
    assertThat(ann.patch(room, ON).status()).isEqualTo(403);
    assertThat(manage(ann)).isEqualTo(DENIED);

    owner.patch(room, ON);
    assertThat(ann.get("/rooms").fieldValues("rooms", "members_manage")).containsExactly("true");
    assertThat(manage(ann)).isEqualTo(ALLOWED);

    owner.patch(room, Map.of("members_manage", false));
    assertThat(manage(ann)).isEqualTo(DENIED);
  }

  @Test
  void shouldGiveMembersNoOtherRight() {
    owner.patch(room, ON);
    ApiUser ben = api.createUser();
    String member = room + "/members/" + ben.id();
    assertThat(ann.put(member, Map.of("role", "admin")).status()).isEqualTo(403);
    add(ann, ben);

    assertThat(
            List.of(
                ann.patch(room, Map.of("name", "Other", "topic", "Other")),
                ann.patch(room, Map.of("members_manage", false)),
                ann.patch(room, Map.of("slow_mode_s", 30)),
                ann.patch(room, Map.of("posts_from", "admins")),
                ann.patch(room, Map.of("events_from", "members")),
                ann.patch(room, Map.of("archived", false)),
                ann.patch(room, Map.of("make_private", true, "topic", "Other")),
                ann.put(member, Map.of("role", "admin")),
                ann.put(member, Map.of("role", "owner")),
                ann.delete(member),
                add(ann, owner)))
        .extracting(TestResponse::status)
        .containsOnly(403);
    assertThat(ann.get(room).body()).doesNotContain("Other");
    assertThat(
            ann.patch(room, Map.of("name", name, "topic", "Tea", "members_manage", true))
                .text("topic"))
        .isEqualTo("Tea");
  }

  @Test
  void shouldExcludeGuestsBotsAndBannedUsers() {
    owner.patch(room, ON);
    for (ApiUser outsider : List.of(api.createGuest(), api.createBot("read", "write"))) {
      assertThat(add(ann, outsider).body()).contains("can add guests and bots");
      assertThat(add(owner, outsider).status()).isEqualTo(204);
      assertThat(manage(outsider)).isEqualTo(DENIED);
    }

    ApiUser banned = api.createUser();
    add(ann, banned);
    assertThat(owner.put(room + "/bans/" + banned.id(), Map.of()).status()).isBetween(200, 204);
    assertThat(add(ann, banned).text("code")).isEqualTo("banned");
  }

  @Test
  void shouldIgnoreTheSettingInAnAnnouncementRoom() {
    owner.patch(room, Map.of("members_manage", true, "posts_from", "admins"));

    assertThat(manage(ann)).isEqualTo(DENIED);
  }

  @Test
  void shouldTurnTheSettingOffWhenTheChannelBecomesPrivate() {
    owner.patch(room, ON);

    assertThat(owner.patch(room, Map.of("make_private", true)).body())
        .doesNotContain("members_manage");
    assertThat(add(ann, api.createUser()).status()).isEqualTo(403);
    owner.patch(room, ON);
    assertThat(manage(ann)).isEqualTo(ALLOWED);
  }

  @Test
  void shouldKeepTheSettingOffDuringARollingUpgrade() {
    api.database.versions().setOldest(Release.PREVIOUS);
    try {
      assertThat(owner.patch(room, Map.of("members_manage", true, "topic", "Tea")).text("detail"))
          .contains("Letting members manage a room");
      assertThat(owner.get(room).body()).doesNotContain("members_manage", "Tea");

      TestResponse created =
          owner.post(
              "/rooms",
              Map.of("room_type", "channel", "name", api.newUsername(), "members_manage", true));
      assertThat(created.status()).isEqualTo(201);
      assertThat(created.body()).doesNotContain("members_manage");
    } finally {
      api.database.versions().setOldest(Release.CURRENT);
    }
  }

  @Test
  void shouldApplyTheSettingOnlyToANewRoomWithAName() {
    assertThat(
            owner
                .post(
                    "/rooms",
                    Map.of(
                        "room_type", "channel", "name", api.newUsername(), "members_manage", true))
                .text("members_manage"))
        .isEqualTo("true");
    TestResponse unnamed =
        owner.post("/rooms", Map.of("room_type", "group", "members_manage", true));
    assertThat(unnamed.status()).isEqualTo(422);
    assertThat(unnamed.body()).contains("members_manage");
  }
}
