package io.kodama.feature.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.scim.ScimClient;
import io.kodama.feature.search.PostgresSearchStore;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests changes of a username. */
class UsernamesIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.registerUser();
  private final ApiUser bob = api.createUser();
  private final String name = api.newUsername();

  private static TestResponse rename(ApiUser user, String username) {
    return user.patch("/users/me", Map.of("username", username));
  }

  private static List<String> mentioned(TestResponse message) {
    return message.fieldValues("mentions", "user_id");
  }

  @Test
  void shouldKeepMentionsOfFormerUsername() {
    String messages = "/rooms/" + api.createGroup(bob, ann) + "/messages";
    String text = "🌸 @" + ann.username();
    bob.post(messages, ApiFixture.newMessage(text));
    assertThat(rename(ann, name).text("username")).isEqualTo(name);
    bob.post(messages, ApiFixture.newMessage(text + " @" + name));

    assertThat(
            mentioned(
                await().until(() -> bob.get(messages + "/2"), reply -> reply.status() == 200)))
        .containsExactly(ann.id(), ann.id());
    assertThat(mentioned(bob.patch(messages + "/1", Map.of("content", "Hi " + text))))
        .containsExactly(ann.id());
    assertThat(new PostgresSearchStore(api.database).findUsersByName(bob.userId(), ann.username()))
        .containsExactly(ann.userId());
    assertThat(
            api.client
                .call(
                    null,
                    "POST",
                    "/auth/login",
                    Map.of("username", name, "password", ApiFixture.PASSWORD))
                .status())
        .isEqualTo(200);
  }

  @Test
  void shouldNotifyOfFormerUsername() {
    var mention =
        new PendingNotificationStore.MentionName(
            api.createGroup(bob, ann), bob.userId(), ann.username());
    rename(ann, name);
    assertThat(new PendingNotificationStore(api.database).findKnownNames(Set.of(mention)))
        .containsEntry(mention, name);
  }

  @Test
  void shouldKeepMentionInEditAfterDirectoryPassedTheNameOn() {
    String messages = "/rooms/" + api.createGroup(bob, ann) + "/messages";
    bob.post(messages, ApiFixture.newMessage("@" + ann.username()));
    await().until(() -> bob.get(messages + "/1").status() == 200);
    provision(ann, ann.username(), name);
    provision(bob, bob.username(), ann.username());

    assertThat(bob.get("/users/me").text("username")).isEqualTo(ann.username());
    assertThat(mentioned(bob.patch(messages + "/1", Map.of("content", "Hi @" + ann.username()))))
        .containsExactly(ann.id());
  }

  private void provision(ApiUser user, String... logins) {
    for (String login : logins) {
      new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY)
          .send("PUT", "/Users/" + user.id(), "{'userName': '" + login + "'}");
    }
  }

  @Test
  void shouldReserveFormerUsernameUntilItsUserIsDeleted() {
    api.updateUser(bob, "username", name);
    String old = bob.username().toUpperCase(Locale.ROOT);
    assertThat(
            List.of(
                rename(ann, old),
                api.client.call(
                    null,
                    "POST",
                    "/auth/register",
                    Map.of("username", old, "password", ApiFixture.PASSWORD)),
                api.admin().post("/admin/groups", Map.of("handle", old, "name", "A")),
                api.admin().post("/admin/bots", Map.of("username", old, "display_name", "A")),
                api.admin()
                    .post("/admin/users", Map.of("users", List.of(Map.of("username", old))))))
        .extracting(TestResponse::code)
        .containsOnly("username_taken");

    api.admin().delete("/admin/users/" + bob.id());
    assertThat(rename(ann, old).status()).isEqualTo(200);
  }

  @Test
  void shouldGainNothingThatBelongsToAName() {
    String handle = api.newUsername();
    String group =
        api.admin().post("/admin/groups", Map.of("handle", handle, "name", "A")).text("group_id");
    ApiUser user =
        ann.withClient(api.serveWith(options -> options.config.put("auth.admins", "FutureAdmin")));
    for (String taken : List.of(handle, bob.username(), "All", "here", "ｆutureadmin")) {
      assertThat(rename(user, taken).code()).as(taken).isEqualTo("username_taken");
    }
    api.admin().delete("/admin/groups/" + group);

    rename(ann, name);
    assertThat(
            api.admin()
                .post("/admin/users", Map.of("users", List.of(Map.of("username", name))))
                .status())
        .isEqualTo(409);
    api.configure("scim.link-by", "username");
    assertThat(
            new ScimClient(api.client.base(), ApiFixture.CONFIGURED_KEY)
                .send("POST", "/Users", "{'userName': '" + name + "'}")
                .status())
        .isEqualTo(409);
  }

  @Test
  void shouldLimitOwnChanges() {
    assertThat(rename(api.withTokenFrom(ApiFixture.CONFIGURED_KEY, bob), name).status())
        .isEqualTo(403);
    assertThat(
            Stream.of("a b", name + "a", name + "b", name + "c", name + "d", ann.username())
                .map(next -> rename(ann, next).status()))
        .containsExactly(422, 200, 200, 200, 403, 200);
  }

  @Test
  void shouldApplyAllOfAnUpdateOrNothing() {
    assertThat(
            api.admin()
                .patch(
                    "/admin/users/" + bob.id(),
                    Map.of("username", name, "admin", true, "guest", true))
                .status())
        .isEqualTo(422);
    assertThat(bob.get("/users/me").text("username")).isEqualTo(bob.username());
  }
}
