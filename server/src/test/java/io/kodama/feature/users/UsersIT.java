package io.kodama.feature.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.presence.Presence.Session;
import io.kodama.model.DeviceId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UsersIT {

  private final ApiFixture api = ApiFixture.shared();

  @Test
  void shouldChangeTheDisplayNameAndNothingElse() {
    Person ann = api.person();

    Reply changed =
        ann.patch("/users/me", Map.of("display_name", " Ann ", "username", "x", "admin", true));

    assertThat(changed.status()).isEqualTo(200);
    assertThat(changed.text("display_name")).isEqualTo("Ann");
    assertThat(changed.text("username")).isEqualTo(ann.username());
    assertThat(changed.json().get("admin").booleanValue()).isFalse();
    assertThat(ann.get("/users/me").json()).isEqualTo(changed.json());
  }

  @Test
  void shouldLeaveWhatIsAbsentAsItIs() {
    Person ann = api.person();

    assertThat(ann.patch("/users/me", Map.of()).text("display_name")).isEqualTo(ann.username());
    Reply nothing = ann.patch("/users/me", Collections.singletonMap("display_name", null));
    assertThat(nothing.text("display_name")).isEqualTo(ann.username());
    assertThat(ann.patch("/users/me", Map.of("display_name", " ")).status()).isEqualTo(422);
  }

  @Test
  void shouldFindUsersByTheBeginningOfEitherName() {
    List<Person> people = api.people(3);
    String mark = "Zq" + people.getFirst().id();
    people.forEach(person -> person.patch("/users/me", Map.of("display_name", mark + " X")));
    Person ann = people.getFirst();

    Reply byDisplayName = ann.get("/users?query=" + mark.toLowerCase(Locale.ROOT));
    Reply byUserName = ann.get("/users?query=" + ann.username().toUpperCase(Locale.ROOT));

    assertThat(byDisplayName.each("users", "user_id"))
        .containsExactlyInAnyOrderElementsOf(people.stream().map(Person::id).toList());
    assertThat(byUserName.each("users", "user_id")).contains(ann.id());
    assertThat(ann.get("/users?limit=2&query=" + mark).each("users", "user_id")).hasSize(2);
    assertThat(ann.get("/users?query=" + mark + "%25").each("users", "user_id")).isEmpty();
  }

  @Test
  void shouldListTwentyUsersUnlessAskedForAnotherNumber() {
    Person ann = api.people(25).getFirst();

    assertThat(ann.get("/users").each("users", "user_id")).hasSize(20);
    assertThat(ann.get("/users?limit=1").each("users", "user_id")).hasSize(1);
    for (String limit : List.of("0", "101", "-1", "x", "", "1.5", "99999999999999999999")) {
      assertThat(ann.get("/users?limit=" + limit).status()).as(limit).isEqualTo(422);
    }
  }

  @Test
  void shouldShowAUser() {
    Person ann = api.person();
    Person bob = api.person();

    Reply reply = ann.get("/users/" + bob.id());

    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.text("username")).isEqualTo(bob.username());
    assertThat(ann.get("/users/1").status()).isEqualTo(404);
    assertThat(ann.get("/users/0" + bob.id()).status()).isEqualTo(404);
  }

  @Test
  void shouldTellWhetherAUserIsOnlineAndWhenLast() throws Exception {
    Person ann = api.person();
    Person bob = api.person();
    Session session = new Session(bob.userId(), new DeviceId("phone"), "test", 1);
    String path = "/users/" + bob.id() + "/presence";
    assertThat(ann.get(path).json().get("last_seen").isNull()).isTrue();

    api.presence.connect(session).toCompletableFuture().get();
    assertThat(ann.get(path).text("status")).isEqualTo("online");
    api.presence.disconnect(session);

    await().until(() -> ann.get(path).text("status").equals("offline"));
    assertThat(ann.get(path).json().get("last_seen").isTextual()).isTrue();
    assertThat(ann.get("/users/1/presence").status()).isEqualTo(404);
  }
}
