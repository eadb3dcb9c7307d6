package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Right;
import io.kodama.feature.signin.twofactor.TwoFactorStore;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests user administration. */
class UserAdminIT {

  private final ApiFixture api = ApiFixture.shared();

  private TestResponse change(ApiUser person, Map<String, Object> change) {
    return api.admin().patch("/admin/users/" + person.id(), change);
  }

  private TestResponse login(ApiUser person) {
    return api.client.call(
        null,
        "POST",
        "/auth/login",
        Map.of("username", person.username(), "password", ApiFixture.PASSWORD));
  }

  @Test
  void shouldLeaveGuestsAndUnknownStatusesOutOfUserListPreview() {
    String list =
        """
        username,email,status,fullname
        gil,gil@status.example,Single-Channel Guest,Gil
        lea,lea@status.example,On leave,Lea
        """;

    var people = api.admin().post("/admin/people/preview", list).json().path("people");

    assertThat(people.at("/0/left_out").textValue()).isEqualTo("guest");
    assertThat(people.at("/0/guest").booleanValue()).isTrue();
    assertThat(people.at("/1/left_out").textValue()).isEqualTo("unknown_status");
    assertThat(people.at("/1/unknown_status").textValue()).isEqualTo("status: On leave");
  }

  @Test
  void shouldFlagExistingAccountsInUserListPreview() {
    ApiUser ann = api.createUser();
    String list =
        "氏名;メールアドレス\n青空;%s@list.example\n髙森;%sx@list.example\n"
            .formatted(ann.username(), ann.username());
    api.admin()
        .patch("/admin/users/" + ann.id(), Map.of("email", ann.username() + "@list.example"));

    byte[] file = list.getBytes(Charset.forName("windows-31j"));
    TestResponse rejected = api.admin().post("/admin/people/preview", file);
    TestResponse preview = api.admin().post("/admin/people/preview?encoding=cp932", file);

    assertThat(rejected.status()).isEqualTo(422);
    assertThat(rejected.text("reason")).isEqualTo("encoding");
    assertThat(rejected.text("detail")).contains("cp932");
    assertThat(preview.text("encoding")).isEqualTo("cp932");
    assertThat(preview.json().at("/people/0/left_out").textValue()).isEqualTo("has_account");
    assertThat(preview.json().at("/people/1/name").textValue()).isEqualTo("髙森");
    assertThat(preview.json().at("/people/1").has("left_out")).isFalse();
    assertThat(api.admin().post("/admin/people/preview", "a,b\n1,2").status()).isEqualTo(422);
  }

  @Test
  void shouldFindUsersBySubstringOfNameOrEmail() {
    ApiUser ann = api.registerUser();
    change(ann, Map.of("display_name", "Ann " + ann.id(), "email", "Ann@" + ann.id() + ".example"));

    for (String part :
        List.of(ann.username().toUpperCase(Locale.ROOT), "ｎｎ " + ann.id(), "@" + ann.id())) {
      String query = URLEncoder.encode(part, StandardCharsets.UTF_8);
      TestResponse found = api.admin().get("/admin/users?limit=200&query=" + query);
      assertThat(found.fieldValues("users", "user_id")).as(part).contains(ann.id());
    }
    JsonNode view = api.admin().get("/admin/users?query=@" + ann.id()).json().at("/users/0");
    assertThat(view.get("email").textValue()).isEqualTo("Ann@" + ann.id() + ".example");
    assertThat(view.get("deactivated").booleanValue()).isFalse();
    assertThat(view.has("last_seen")).isTrue();
    assertThat(change(ann, Map.of("email", "")).json().has("email")).isFalse();
  }

  @Test
  void shouldPaginateUsersNewestFirst() {
    List<ApiUser> users = api.createUsers(3);

    JsonNode first = api.admin().get("/admin/users?limit=2").json();
    TestResponse second =
        api.admin().get("/admin/users?limit=2&cursor=" + first.get("next_cursor").textValue());

    assertThat(first.at("/users/0/user_id").textValue()).isEqualTo(users.get(2).id());
    assertThat(second.fieldValues("users", "user_id")).first().isEqualTo(users.get(0).id());
  }

  @Test
  void shouldBlockDeactivatedUserUntilReactivated() {
    ApiUser ann = api.registerUser();
    TestResponse session = login(ann);
    String code = ann.post("/invites", Map.of()).text("code");

    assertThat(change(ann, Map.of("deactivated", true)).status()).isEqualTo(200);

    assertThat(ann.get("/users/me").status()).isEqualTo(401);
    Map<String, String> refresh = Map.of("refresh_token", session.text("refresh_token"));
    assertThat(api.client.call(null, "POST", "/auth/refresh", refresh).status()).isEqualTo(401);
    TestResponse rejected = login(ann);
    assertThat(rejected.status()).isEqualTo(401);
    assertThat(rejected.code()).isEqualTo("wrong_credentials");
    assertThat(api.client.call(null, "GET", "/invites/" + code).status()).isEqualTo(404);
    assertThat(api.admin().get("/users/" + ann.id()).status()).isEqualTo(200);

    assertThat(change(ann, Map.of("deactivated", false)).status()).isEqualTo(200);
    assertThat(login(ann).status()).isEqualTo(200);
    assertThat(api.client.call(null, "POST", "/auth/refresh", refresh).status()).isEqualTo(401);
  }

  @Test
  void shouldGrantAndRevokeAdminRoleImmediately() {
    ApiUser ann = api.createUser();
    assertThat(ann.get("/admin/users").status()).isEqualTo(403);

    change(ann, Map.of("admin", true));
    assertThat(ann.get("/admin/users").status()).isEqualTo(200);

    change(ann, Map.of("admin", false));
    assertThat(ann.get("/admin/users").status()).isEqualTo(403);
    assertThat(actionsOn(ann)).containsExactly("admin_ended", "admin_named");
  }

  private List<String> actionsOn(ApiUser person) {
    List<String> actions = new ArrayList<>();
    for (JsonNode entry : api.admin().get("/admin/audit?limit=200").json().get("entries")) {
      if (entry.get("target").textValue().equals(person.id())) {
        actions.add(entry.get("action").textValue());
      }
    }
    return actions;
  }

  @Test
  void shouldAuditFailedSignInsAndApiKeyChanges() {
    ApiUser ann = api.registerUser();
    Map<String, String> wrong = Map.of("username", ann.username(), "password", "guessed wrong");
    api.client.call(null, "POST", "/auth/login", wrong);
    String key = api.newUsername();
    api.createApiKey(key, Right.values());
    api.apiKeys.revoke(key);

    List<String> entries = new ArrayList<>();
    for (JsonNode entry : api.admin().get("/admin/audit?limit=200").json().get("entries")) {
      entries.add(entry.get("action").textValue() + " " + entry.get("target").textValue());
    }

    assertThat(entries)
        .contains(
            "sign_in_refused " + ann.username(), "api_key_made " + key, "api_key_revoked " + key);
  }

  private TestResponse reset(String code, String password) {
    return api.client.call(null, "POST", "/auth/reset", Map.of("code", code, "password", password));
  }

  @Test
  void shouldAcceptPasswordResetCodeOnce() {
    ApiUser ann = api.registerUser();
    TestResponse created = api.admin().post("/admin/users/" + ann.id() + "/reset");
    String other = api.admin().post("/admin/users/" + ann.id() + "/reset").text("code");
    String code = created.text("code");
    assertThat(created.text("url")).isEqualTo(api.client.base() + "/reset/" + code);

    assertThat(reset(code, "qwertyuiop").code()).isEqualTo("common_password");
    TestResponse session = reset(code, "staple in the rain");

    assertThat(session.status()).isEqualTo(200);
    ApiUser afterReset = new ApiUser(api.client, ann.userId(), "", session.text("access_token"));
    assertThat(afterReset.get("/users/me").status()).isEqualTo(200);
    assertThat(afterReset.get("/auth/sign-ins").json().get("sign_ins")).hasSize(1);
    assertThat(login(ann).status()).isEqualTo(401);
    assertThat(reset(code, "staple in the rain").code()).isEqualTo("reset_invalid");
    assertThat(reset(other, "staple in the rain").code()).isEqualTo("reset_invalid");
    assertThat(api.admin().post("/admin/users/1/reset").status()).isEqualTo(404);
    assertThat(actionsOn(ann)).contains("password_reset", "reset_made");
  }

  @Test
  void shouldNotCreatePasswordResetCodeIfLanguageIsInvalid() {
    ApiUser ann = api.registerUser();

    TestResponse response = api.admin().post("/admin/users/" + ann.id() + "/reset?language=1!");

    assertThat(response.status()).isEqualTo(422);
    // The audit entry is written in the transaction that stores the code.
    assertThat(actionsOn(ann)).doesNotContain("reset_made");
  }

  @Test
  void shouldDeleteUserAndKeepOrDeleteMessages() {
    for (String messages : List.of("keep", "delete")) {
      ApiUser ann = api.registerUser();
      ApiUser bob = api.createUser();
      RoomId group = api.createGroup(ann, bob);
      RoomId direct = api.createDirectRoom(ann, bob);
      ApiFixture.sendMessages(ann, group, 2);
      ApiFixture.sendMessages(bob, group, 1);
      await()
          .until(() -> bob.get("/rooms/" + group + "/messages").json().get("messages").size() == 3);

      String path = "/admin/users/" + ann.id() + "?messages=" + messages;
      assertThat(api.admin().delete(path).status()).isEqualTo(204);
      assertThat(api.admin().delete(path).status()).isEqualTo(204);

      JsonNode former = bob.get("/users/" + ann.id()).json();
      assertThat(former.get("username").textValue()).isEmpty();
      assertThat(former.get("display_name").textValue()).isEqualTo("—");
      assertThat(former.get("former").booleanValue()).isTrue();
      assertThat(ann.get("/users/me").status()).isEqualTo(401);
      assertThat(login(ann).status()).isEqualTo(401);
      assertThat(bob.get("/rooms/" + group).text("role")).isEqualTo("owner");
      assertThat(bob.get("/rooms/" + direct).json().at("/peer/former").booleanValue()).isTrue();
      TestResponse history = bob.get("/rooms/" + group + "/messages");
      String first = messages.equals("keep") ? "m1" : "—";
      assertThat(history.fieldValues("messages", "content").getFirst()).isEqualTo(first);
      assertThat(history.fieldValues("messages", "content").getLast()).isEqualTo("m1");
      assertThat(history.fieldValues("messages", "user_id").getFirst()).isEqualTo(ann.id());
      assertThat(bob.get("/users?query=").fieldValues("users", "user_id")).doesNotContain(ann.id());
      assertThat(
              bob.put("/rooms/" + group + "/members/" + ann.id(), Map.of("role", "member"))
                  .status())
          .isEqualTo(404);
      assertThat(api.admin().get("/admin/users").fieldValues("users", "user_id"))
          .doesNotContain(ann.id());
      // The username is available again.
      Map<String, String> again =
          Map.of("username", ann.username(), "password", ApiFixture.PASSWORD);
      assertThat(api.client.call(null, "POST", "/auth/register", again).status()).isEqualTo(201);
    }
    assertThat(api.admin().delete("/admin/users/1").status()).isEqualTo(404);
    assertThat(api.admin().delete("/admin/users/2?messages=some").status()).isEqualTo(422);
  }

  @Test
  void shouldEraseDataOfFeaturesWithUser() {
    ApiUser ann = api.createUser();
    RoomId group = api.createGroup(ann);
    ApiFixture.sendMessages(ann, group, 1);
    ann.put("/saved/" + ann.get("/rooms/" + group + "/messages/1").text("message_id"), "");
    ann.put("/users/me/notifications", Map.of("level", "mentions"));
    new TwoFactorStore(api.database)
        .enable(ann.userId(), "secret", 0, List.of(), Actor.OPERATOR, ApiFixture.now());
    List<String> tables = List.of("saved_messages", "notification_settings", "second_steps");
    assertThat(tables).allMatch(table -> hasRow(table, ann));

    assertThat(api.admin().delete("/admin/users/" + ann.id()).status()).isEqualTo(204);

    assertThat(tables).noneMatch(table -> hasRow(table, ann));
  }

  private boolean hasRow(String table, ApiUser user) {
    return api.database
        .query(Sql.parse("SELECT FROM " + table + " WHERE user_id = :user_id"))
        .set("user_id", user.userId())
        .exists();
  }

  @Test
  void shouldRejectInvalidUserChanges() {
    ApiUser ann = api.createUser();
    for (Map<String, Object> wrong :
        List.<Map<String, Object>>of(
            Map.of("email", "ann"),
            Map.of("email", "a b@c"),
            Map.of("display_name", ""),
            Map.of("admin", "yes"))) {
      assertThat(change(ann, wrong).status()).as(wrong.toString()).isEqualTo(422);
    }
    assertThat(api.admin().patch("/admin/users/1", Map.of("admin", true)).status()).isEqualTo(404);
  }
}
