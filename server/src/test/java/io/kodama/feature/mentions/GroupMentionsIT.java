package io.kodama.feature.mentions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.presence.Presence;
import io.kodama.core.store.Actor;
import io.kodama.feature.groups.GroupStore;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests mentions of user groups and of the online members. */
class GroupMentionsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser author = api.createUser();
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final String handle = api.newUsername();
  private final String group =
      api.admin()
          .post("/admin/groups", Map.of("handle", handle, "name", "Design"))
          .text("group_id");
  private RoomId room = api.createGroup(owner, author, ann, ben);

  private void addToGroup(ApiUser user) {
    assertThat(api.admin().put("/admin/groups/" + group + "/members/" + user.id(), "").status())
        .isEqualTo(204);
  }

  private TestResponse post(ApiUser sender, String text) {
    return sender.post("/rooms/" + room + "/messages", ApiFixture.newMessage(text));
  }

  private JsonNode sendFirst(ApiUser sender, String text) {
    assertThat(post(sender, text).status()).isEqualTo(202);
    return await()
        .until(
            () -> sender.get("/rooms/" + room + "/messages/1"),
            response -> response.status() == 200)
        .json();
  }

  private TestResponse edit(String text) {
    return author.patch("/rooms/" + room + "/messages/1", Map.of("content", text));
  }

  private List<ApiUser> mentioned() {
    return Stream.of(owner, author, ann, ben)
        .filter(user -> !user.get("/mentions").json().get("messages").isEmpty())
        .toList();
  }

  private Presence.Session connect(ApiUser user) {
    var session =
        new Presence.Session(
            user.userId(), new DeviceId("phone"), "mentions", user.userId().value());
    api.presence.connect(session).toCompletableFuture().join();
    return session;
  }

  @Test
  void shouldMentionGroupMembersAsOfSending() {
    addToGroup(ann);
    addToGroup(author);

    JsonNode message = sendFirst(author, "🌲＠" + handle.toUpperCase(Locale.ROOT) + "の皆さん");
    addToGroup(ben);
    api.admin().delete("/admin/groups/" + group + "/members/" + ann.id());
    edit("@" + handle + " corrected");

    assertThat(message.has("mentions")).isFalse();
    assertThat(message.get("group_mentions"))
        .hasToString("[{\"from\":1,\"to\":%d,\"group_id\":\"%s\"}]", handle.length() + 2, group);
    assertThat(mentioned()).containsExactly(ann);
    assertThat(ann.get("/rooms/" + room).json().path("unread_mentions").asInt()).isEqualTo(1);
  }

  @Test
  void shouldAddAndRemoveMentionsWithEdits() {
    addToGroup(ann);
    sendFirst(author, "hello");

    edit("@" + handle);
    assertThat(mentioned()).containsExactly(ann);
    edit("@" + handle + " @" + ben.username());
    assertThat(mentioned()).containsExactly(ann, ben);
    assertThat(edit("@" + ben.username()).json().has("group_mentions")).isFalse();
    assertThat(mentioned()).containsExactly(ben);
    edit("@" + handle);
    assertThat(mentioned()).containsExactly(ann);
    author.delete("/rooms/" + room + "/messages/1");
    assertThat(mentioned()).isEmpty();
    assertThat(ann.get("/rooms/" + room + "/messages/1").json().has("group_mentions")).isFalse();
  }

  @Test
  void shouldMentionOnlineMembersButNoGroupForGuest() {
    api.updateUser(author, "guest", true);
    addToGroup(ann);
    Presence.Session session = connect(ben);

    JsonNode message = sendFirst(author, "@here @" + handle + " `@here` @hereafter");
    api.presence.disconnect(session);

    assertThat(message.get("group_mentions")).hasToString("[{\"from\":0,\"to\":5,\"here\":true}]");
    assertThat(mentioned()).containsExactly(ben);
  }

  @Test
  void shouldPreferMemberNamedHere() {
    String id =
        api.admin()
            .post("/admin/users", Map.of("users", List.of(Map.of("username", "here"))))
            .json()
            .at("/users/0/user_id")
            .asText();
    owner.put("/rooms/" + room + "/members/" + id, Map.of("role", "member"));

    JsonNode message = sendFirst(author, "@here");

    assertThat(message.has("group_mentions")).isFalse();
    assertThat(message.at("/mentions/0/user_id").asText()).isEqualTo(id);
  }

  @Test
  void shouldLetOnlyRoomAdminsMentionMoreThan500Users() {
    List<ApiUser> crowd = api.createUsers(500);
    new GroupStore(api.database)
        .changeGroup(
            Long.parseLong(group),
            Actor.OPERATOR,
            Instant.now(),
            (writer, found) ->
                writer.addMembers(found, crowd.stream().map(ApiUser::userId).toList()));
    room =
        api.createGroup(
            owner, Stream.concat(crowd.stream(), Stream.of(author, ann)).toArray(ApiUser[]::new));
    assertThat(sendFirst(author, "@here @" + handle).get("group_mentions")).hasSize(2);

    addToGroup(ann);
    List<Presence.Session> sessions =
        Stream.concat(crowd.stream(), Stream.of(ann)).map(this::connect).toList();

    for (String text : List.of("＠" + handle.toUpperCase(Locale.ROOT), "@here")) {
      assertThat(post(author, text).status()).isEqualTo(403);
      assertThat(edit(text).status()).isEqualTo(403);
      assertThat(post(owner, text).status()).isEqualTo(202);
    }
    sessions.forEach(api.presence::disconnect);
  }
}
