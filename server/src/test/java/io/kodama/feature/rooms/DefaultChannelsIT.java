package io.kodama.feature.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.scim.ScimClient;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DefaultChannelsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId channel = api.createChannel(api.newUsername(), ann);
  private final String path = "/rooms/" + channel;

  private TestResponse choose(RoomId... rooms) {
    return api.admin()
        .put(
            "/admin/default-channels",
            Map.of("room_ids", Stream.of(rooms).map(RoomId::toString).toList()));
  }

  private int membersCount() {
    int count = ann.get(path).json().path("members_count").asInt();
    assertThat(ann.get(path + "/members").fieldValues("members", "user_id")).hasSize(count);
    return count;
  }

  private void acceptInvitation(Map<String, Object> terms) {
    String code = api.admin().post("/invites", terms).text("code");
    assertThat(
            ann.post(
                    "/auth/register",
                    Map.of(
                        "username",
                        api.newUsername(),
                        "password",
                        ApiFixture.PASSWORD,
                        "invite",
                        code))
                .status())
        .isEqualTo(201);
  }

  @BeforeEach
  void chooseChannel() {
    assertThat(choose(channel).fieldValues("channels", "room_id"))
        .containsExactly(channel.toString());
  }

  @AfterEach
  void chooseNone() {
    choose();
  }

  @Test
  void shouldAddNewAccountsWithoutUnreadMessages() {
    ApiFixture.sendMessages(ann, channel, 1);

    TestResponse room = api.registerUser().get(path);
    acceptInvitation(Map.of());
    api.admin()
        .post(
            "/admin/users",
            Map.of(
                "users",
                List.of(
                    Map.of("username", api.newUsername()), Map.of("username", api.newUsername()))));
    new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY)
        .create("/Users", "{\"userName\":\"" + api.newUsername() + "\"}");

    assertThat(room.text("role")).isEqualTo("member");
    assertThat(room.json().path("unread").asInt()).isZero();
    assertThat(membersCount()).isEqualTo(6);
  }

  @Test
  void shouldSkipGuestsBotsAndArchivedChannels() {
    api.createBot("read");
    acceptInvitation(
        Map.of("guest", true, "room_ids", List.of(api.createGroup(api.admin()).toString())));
    assertThat(
            api.admin()
                .post(
                    "/admin/users",
                    Map.of("users", List.of(Map.of("username", api.newUsername(), "guest", true))))
                .status())
        .isEqualTo(201);
    ann.patch(path, Map.of("archived", true));
    api.registerUser();

    assertThat(membersCount()).isOne();
  }

  @Test
  void shouldDropChannelThatBecomesPrivate() {
    ann.patch(path, Map.of("make_private", true));

    assertThat(api.registerUser().get(path).status()).isEqualTo(404);
    assertThat(api.admin().get("/admin/default-channels").fieldValues("channels", "room_id"))
        .isEmpty();
    assertThat(choose(channel).status()).isEqualTo(422);
  }
}
