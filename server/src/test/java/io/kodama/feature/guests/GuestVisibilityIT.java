package io.kodama.feature.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that other users and channels do not exist for a guest in the HTTP API. */
class GuestVisibilityIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser guest = api.createGuest();
  private final ApiUser host = api.createUser();
  private final ApiUser hidden = api.createUser();
  private final RoomId room = api.createChannel("project", host, guest);

  private static Object direct(String userId) {
    return Map.of("room_type", "direct", "member_ids", List.of(userId));
  }

  private void addHidden() {
    host.put("/rooms/" + room + "/members/" + hidden.id(), Map.of("role", "member"));
  }

  private void removeHidden() {
    hidden.post("/rooms/" + room + "/leave");
  }

  private void send(ApiUser user) {
    ApiFixture.sendMessages(user, room, 1);
    await().until(() -> api.rooms.find(room).orElseThrow().lastSeq() == 1);
  }

  private List<String> userIds(String path) {
    return guest.get(path).fieldValues("users", "user_id");
  }

  @Test
  void shouldListOnlyMembersOfOwnRooms() {
    assertThat(userIds("/users")).containsExactlyInAnyOrder(guest.id(), host.id());
    assertThat(userIds("/users?query=" + hidden.username())).isEmpty();
    assertThat(userIds("/users?limit=1&query=" + host.username())).containsExactly(host.id());
    assertThat(userIds("/users?ids=" + hidden.id() + "," + host.id())).containsExactly(host.id());
    assertThat(hidden.get("/users/" + guest.id()).json().path("guest").asBoolean()).isTrue();
  }

  @Test
  void shouldRespondForHiddenUserAsForUnknownUser() {
    for (String path : List.of("/users/ID", "/users/ID/presence")) {
      TestResponse response = guest.get(path.replace("ID", hidden.id()));
      assertThat(response.status()).isEqualTo(404);
      assertThat(response.body()).isEqualTo(guest.get(path.replace("ID", "987654321")).body());
    }
    TestResponse response = guest.post("/rooms", direct(hidden.id()));
    assertThat(response.status()).isEqualTo(422);
    assertThat(response.text("detail").replace(hidden.id(), "987654321"))
        .isEqualTo(guest.post("/rooms", direct("987654321")).text("detail"));
    assertThat(guest.post("/rooms", direct(host.id())).status()).isEqualTo(201);
  }

  @Test
  void shouldFollowMembershipAndRoleChanges() {
    String path = "/users/" + hidden.id();
    addHidden();
    assertThat(guest.get(path).status()).isEqualTo(200);
    removeHidden();
    assertThat(guest.get(path).status()).isEqualTo(404);
    api.updateUser(guest, "guest", false);
    assertThat(guest.get(path).status()).isEqualTo(200);
  }

  @Test
  void shouldReturnOnlyTheNamesOfHiddenAuthor() {
    hidden.patch("/users/me", Map.of("reading", "secret"));
    addHidden();
    send(hidden);
    removeHidden();

    assertThat(guest.get("/users/" + hidden.id()).json().fieldNames())
        .toIterable()
        .containsExactly("user_id", "username", "display_name");
    assertThat(guest.get("/users/" + hidden.id() + "/presence").status()).isEqualTo(404);
    assertThat(guest.post("/rooms", direct(hidden.id())).status()).isEqualTo(422);
    assertThat(userIds("/users")).doesNotContain(hidden.id());
  }

  @Test
  void shouldListOnlyOwnChannels() {
    api.createChannel("project", hidden);

    for (String path : List.of("/channels", "/channels?query=project")) {
      assertThat(guest.get(path).fieldValues("channels", "room_id"))
          .containsExactly(room.toString());
    }
  }

  /** An exact name outranks partial ones, which must not reveal that it exists. */
  @Test
  void shouldIgnoreHiddenUsersInSearchFilters() {
    host.patch("/users/me", Map.of("display_name", hidden.username() + " junior"));
    send(host);

    await()
        .untilAsserted(
            () ->
                assertThat(
                        guest
                            .get("/search?q=from:" + hidden.username())
                            .fieldValues("messages", "user_id"))
                    .containsExactly(host.id()));
  }

  @Test
  void shouldApplyToApiKeyThatActsForGuest() {
    var headers = ValidatingApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, guest);

    assertThat(
            api.client
                .exchange("GET", "/api/v1/users", null, headers)
                .fieldValues("users", "user_id"))
        .containsExactlyInAnyOrder(guest.id(), host.id());
  }

  @Test
  void shouldReportGuestsOnEveryPageOfMembers() {
    String path = "/rooms/" + room + "/members?limit=1&cursor=" + guest.id();
    assertThat(host.get(path).json().path("has_guests").asBoolean()).isTrue();

    api.updateUser(guest, "deactivated", true);

    assertThat(host.get(path).json().has("has_guests")).isFalse();
  }

  @Test
  void shouldPassOwnershipToRegularUserBeforeGuest() {
    addHidden();

    host.post("/rooms/" + room + "/leave");

    assertThat(hidden.get("/rooms/" + room).text("role")).isEqualTo("owner");
  }

  @Test
  void shouldNotCreateGroupRoomsOrChannels() {
    for (String type : List.of("group", "channel")) {
      assertThat(guest.post("/rooms", Map.of("room_type", type, "name", "mine")).status())
          .isEqualTo(403);
    }
  }
}
