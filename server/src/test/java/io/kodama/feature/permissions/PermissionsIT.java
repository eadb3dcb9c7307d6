package io.kodama.feature.permissions;

import static io.kodama.core.permissions.TeamPermission.CONNECT_ASSISTANTS;
import static io.kodama.core.permissions.TeamPermission.CREATE_CHANNELS;
import static io.kodama.core.permissions.TeamPermission.EXPORT_ROOMS;
import static io.kodama.core.permissions.TeamPermission.INVITE_GUESTS;
import static io.kodama.core.permissions.TeamPermission.INVITE_MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.SettingsCatalog;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.mcp.TestOAuthClient;
import io.kodama.feature.slack.SlackBot;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the permission table at every entry point, and the limits of the user manager role. */
class PermissionsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser admin = api.admin();
  private final ApiUser ann = api.createUser();

  @AfterEach
  void resetTable() {
    api.resetConfig();
  }

  private TestResponse set(ApiUser author, TeamPermission permission, String audience) {
    return author.patch("/admin/config", Map.of("values", Map.of(permission.key(), audience)));
  }

  private void give(TeamPermission permission, String audience) {
    assertThat(set(admin, permission, audience).status()).isEqualTo(200);
  }

  private String createGroup(String handle, ApiUser member) {
    String id =
        admin.post("/admin/groups", Map.of("handle", handle, "name", "Legal")).text("group_id");
    admin.put("/admin/groups/" + id + "/members/" + member.id(), "");
    return id;
  }

  private static boolean has(ApiUser user, TeamPermission permission) {
    return user.get("/users/me")
        .json()
        .required("permissions")
        .toString()
        .contains(ApiJson.wireName(permission));
  }

  private TestResponse register(ValidatingApiClient server, String code, String username) {
    return server.call(
        null,
        "POST",
        "/auth/register",
        Map.of("username", username, "password", ApiFixture.PASSWORD, "invite", code));
  }

  private int callMcp(String token) {
    return api.client
        .call(token, "POST", "/mcp", Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/list"))
        .status();
  }

  /**
   * Returns the bodies, by path, of the requests that need a permission. A GET has an empty one.
   */
  private Map<String, Map<String, Object>> requests(TeamPermission permission, RoomId room) {
    Map<String, Object> webhook = Map.of("url", api.client.base() + "/unused");
    String path = "/rooms/" + room;
    return switch (permission) {
      case CREATE_CHANNELS ->
          Map.of(
              "/rooms", Map.of("room_type", "channel", "name", api.newUsername(), "unique", true));
      case INVITE_MEMBERS, INVITE_GUESTS ->
          Map.of(
              "/invites",
              Map.of("guest", permission == INVITE_GUESTS, "room_ids", List.of(room.toString())));
      case EXPORT_ROOMS -> Map.of(path + "/export", Map.of());
      case ADD_WEBHOOKS ->
          Map.of(
              path + "/webhooks",
              Map.of("name", "Builds"),
              path + "/outgoing-webhooks",
              webhook,
              path + "/listeners",
              webhook);
      case CONNECT_ASSISTANTS -> Map.of("/auth/assistants", Map.of("name", "Desk"));
      case USE_MODEL -> Map.of(); // ModelsIT has the requests, which need a model
    };
  }

  private void check(
      TeamPermission permission, ApiUser user, Map<String, String> headers, boolean allowed) {
    RoomId room = api.createGroup(user);
    requests(permission, room)
        .forEach(
            (path, body) -> {
              TestResponse reply =
                  api.client.exchange(
                      body.isEmpty() ? "GET" : "POST",
                      Api.BASE + path,
                      body.isEmpty() ? null : body,
                      headers);
              if (allowed) {
                assertThat(reply.status()).as(path).isIn(200, 201);
              } else {
                assertThat(reply.status()).as(path).isEqualTo(403);
                assertThat(reply.text("detail")).isEqualTo(permission.denial());
              }
            });
    user.delete("/rooms/" + room);
  }

  private void check(TeamPermission permission, ApiUser user, boolean allowed) {
    assertThat(has(user, permission)).isEqualTo(allowed);
    check(permission, user, ValidatingApiClient.authorization(user.token()), allowed);
  }

  @ParameterizedTest
  @EnumSource(TeamPermission.class)
  void shouldAllowOnlyTheAudience(TeamPermission permission) {
    ApiUser ben = api.createUser();
    String group = createGroup(api.newUsername(), ann);
    check(permission, ben, true);

    give(permission, "groups:" + group);
    check(permission, ann, true);
    check(permission, ben, false);
    check(permission, ben, ValidatingApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, ben), false);
    assertThat(has(admin, permission)).isTrue();

    give(permission, "admins");
    api.updateUser(ben, "admin", true);
    check(permission, ann, false);
    check(permission, ben, true);
    check(permission, ben, ValidatingApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, ben), false);

    give(permission, "nobody");
    check(permission, ben, false);
    api.updateUser(ben, "admin", false);
    admin.delete("/admin/groups/" + group);
  }

  @Test
  void shouldFollowGroupsOnEveryNodeAndGrantNothingForADeletedOne() {
    ApiUser elsewhere = ann.withClient(api.serveWith(_ -> {}));
    String handle = api.newUsername();
    String group = createGroup(handle, ann);
    String membership = "/admin/groups/" + group + "/members/" + ann.id();
    give(EXPORT_ROOMS, "groups:" + group);
    assertThat(has(elsewhere, EXPORT_ROOMS)).isTrue();

    admin.delete(membership);
    await().until(() -> !has(elsewhere, EXPORT_ROOMS));
    admin.put(membership, "");
    assertThat(has(ann, EXPORT_ROOMS)).isTrue();
    admin.delete("/admin/groups/" + group);
    String successor = createGroup(handle, ann);

    check(EXPORT_ROOMS, ann, false);
    assertThat(set(admin, CREATE_CHANNELS, "groups:" + group).text("detail"))
        .contains("unknown group");
    assertThat(set(admin, EXPORT_ROOMS, "").status()).isEqualTo(422);
    give(EXPORT_ROOMS, "groups:" + group + "," + successor);
    admin.delete("/admin/groups/" + successor);
  }

  @Test
  void shouldRestrictTheChannelsOfSlackBots() {
    SlackBot bot = SlackBot.create(api, "read", "write", "rooms");
    give(CREATE_CHANNELS, "admins");

    assertThat(bot.error("conversations.create", "name", api.newUsername()))
        .isEqualTo("restricted_action");
    bot.ok("conversations.create", "name", api.newUsername(), "is_private", true);
  }

  @Test
  void shouldSuspendAssistantsWhileThePermissionIsWithdrawn() {
    TestOAuthClient client = new TestOAuthClient(api.client.base(), "none");
    TestResponse grant = client.connect(ann, "read");
    String token = ann.post("/auth/assistants", Map.of("name", "Desk")).text("token");

    give(CONNECT_ASSISTANTS, "admins");
    assertThat(callMcp(token)).isEqualTo(403);
    assertThat(callMcp(grant.text("access_token"))).isEqualTo(403);
    assertThat(client.refresh(grant).text("error")).isEqualTo("invalid_grant");
    assertThat(ann.get(client.authorize()).status()).isEqualTo(403);
    assertThat(ann.post(client.authorize(), Map.of("scope", "read")).status()).isEqualTo(403);

    api.updateUser(ann, "admin", true);
    await().until(() -> callMcp(token) == 200);
    assertThat(client.refresh(grant).status()).isEqualTo(200);
    api.updateUser(ann, "admin", false);
    await().until(() -> callMcp(token) == 403);
  }

  @Test
  void shouldSuspendInvitationsOfTheWithdrawnKind() {
    List<String> rooms = List.of(api.createGroup(ann).toString());
    String member = ann.post("/invites", Map.of()).text("code");
    String guest = ann.post("/invites", Map.of("guest", true, "room_ids", rooms)).text("code");

    give(INVITE_GUESTS, "nobody");

    assertThat(ann.get("/invites/" + member).status()).isEqualTo(200);
    assertThat(ann.get("/invites/" + guest).status()).isEqualTo(404);
    assertThat(register(api.client, guest, api.newUsername()).status()).isEqualTo(403);
    assertThat(
            ann.post(
                    "/invites/emails",
                    Map.of("guest", true, "room_ids", rooms, "emails", List.of("a@example.com")))
                .text("detail"))
        .isEqualTo(INVITE_GUESTS.denial());
  }

  @Test
  void shouldAgreeWithTheInvitesSetting() {
    give(INVITE_MEMBERS, "nobody");
    assertThat(admin.get("/admin/settings").text("invites")).isEqualTo("admins");
    assertThat(has(ann, INVITE_GUESTS)).isFalse();

    admin.patch("/admin/settings", Map.of("invites", "members"));
    assertThat(has(ann, INVITE_MEMBERS)).isTrue();

    give(INVITE_GUESTS, "everyone");
    admin.patch("/admin/settings", Map.of("invites", "admins"));
    assertThat(has(ann, INVITE_MEMBERS) || has(ann, INVITE_GUESTS)).isFalse();

    give(INVITE_MEMBERS, "everyone");
    assertThat(admin.get("/admin/settings").text("invites")).isEqualTo("members");
  }

  @Test
  void shouldLetTheConfiguredInvitesSettingWin() throws Exception {
    give(INVITE_MEMBERS, "everyone");
    ValidatingApiClient server =
        api.serve(SettingsCatalog.sources().flags(Map.of("team.invites", "admins")).loadTeam());

    assertThat(has(ann.withClient(server), INVITE_MEMBERS)).isFalse();
    assertThat(set(admin.withClient(server), INVITE_GUESTS, "everyone").text("detail"))
        .contains("team.invites");
  }

  @Test
  void shouldReserveTheNamesOfAppointedAdminsForInvitationsOfAdmins() {
    String appointed = api.newUsername();
    ValidatingApiClient server =
        api.serveWith(options -> options.config.put("auth.admins", appointed));

    assertThat(register(server, ann.post("/invites", Map.of()).text("code"), appointed).code())
        .isEqualTo("username_taken");
    assertThat(register(server, admin.post("/invites", Map.of()).text("code"), appointed).status())
        .isEqualTo(201);
  }

  @Test
  void shouldLetUserManagersInviteWithoutGainingRights() {
    String appointed = api.newUsername();
    ValidatingApiClient server =
        api.serveWith(options -> options.config.put("auth.admins", appointed));
    api.updateUser(ann, "user_manager", true);
    give(INVITE_MEMBERS, "admins");
    give(EXPORT_ROOMS, "admins");
    String code = ann.post("/invites", Map.of()).text("code");
    RoomId room = api.createGroup(api.createUser(), ann);

    assertThat(has(ann, EXPORT_ROOMS)).isFalse();
    assertThat(ann.post("/invites", Map.of("room_ids", List.of(room.toString()))).status())
        .isEqualTo(403);
    assertThat(register(server, code, appointed.toUpperCase(Locale.ROOT)).code())
        .isEqualTo("username_taken");
    assertThat(register(server, code, api.newUsername()).status()).isEqualTo(201);
    api.updateUser(ann, "user_manager", false);
    assertThat(ann.get("/invites/" + code).status()).isEqualTo(404);
    assertThat(ann.get("/admin/users").status()).isEqualTo(403);
  }

  @Test
  void shouldLimitTheFieldsThatUserManagersChange() {
    api.updateUser(ann, "user_manager", true);
    ApiUser owner = api.createUser();
    RoomId room = api.createGroup(owner, ann);
    String path = "/admin/users/" + owner.id();

    Map.of(
            "email",
            "ann@example.com",
            "username",
            "root",
            "admin",
            true,
            "user_manager",
            true,
            "guest",
            false)
        .forEach(
            (field, value) ->
                assertThat(ann.patch(path, Map.of("display_name", "Ben", field, value)).status())
                    .as(field)
                    .isEqualTo(403));
    Map.of("display_name", "Ben", "expires_at", "", "deactivated", true)
        .forEach(
            (field, value) ->
                assertThat(ann.patch(path, Map.of(field, value)).status())
                    .as(field)
                    .isEqualTo(200));
    assertThat(ann.get("/rooms/" + room).text("role")).isEqualTo("member");
  }

  @Test
  void shouldKeepGuestsAndBotsFromManagingUsers() {
    api.updateUser(ann, "user_manager", true);
    assertThat(ann.get("/users/me").json().path("user_manager").asBoolean()).isTrue();
    api.updateUser(ann, "guest", true);

    assertThat(ann.get("/admin/users").status()).isEqualTo(403);
    assertThat(admin.patch("/admin/users/" + ann.id(), Map.of("user_manager", true)).status())
        .isEqualTo(422);
    assertThat(
            admin
                .patch("/admin/users/" + api.createBot("read").id(), Map.of("user_manager", true))
                .status())
        .isEqualTo(403);
    assertThat(admin.get("/admin/audit").body())
        .contains("user_manager_granted", "user_manager_revoked");
  }
}
