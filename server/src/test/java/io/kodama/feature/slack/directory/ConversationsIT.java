package io.kodama.feature.slack.directory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConversationsIT {
  private static final List<String> MANAGING =
      List.of("invite", "rename", "setTopic", "setPurpose", "archive", "unarchive");

  private final ApiFixture fixture = ApiFixture.shared();
  private final SlackBot plain = SlackBot.create(fixture, "read", "write");
  private final SlackBot bot = SlackBot.create(fixture, "read", "write", "rooms");
  private final ApiUser alice = fixture.createUser();
  private final ApiUser bob = fixture.createUser();
  private final String name = "slack-" + alice.username();

  private static String id(ApiUser user) {
    return SlackIds.user(user.userId());
  }

  private static String id(RoomId room) {
    return SlackIds.channel(room, RoomType.CHANNEL);
  }

  private static RoomId room(JsonNode response) {
    return SlackIds.parseChannel(response.at("/channel/id").asText()).orElseThrow();
  }

  private Optional<Role> role(RoomId room, ApiUser user) {
    return fixture.rooms.findMembership(room, user.userId()).map(Membership::role);
  }

  private void assertErrors(SlackBot caller, RoomId room, List<String> methods, String error) {
    for (String method : methods) {
      assertThat(caller.error("conversations." + method, "channel", id(room)))
          .as(method)
          .isEqualTo(error);
    }
  }

  @Test
  void shouldGiveAnExistingBotNoNewRights() {
    RoomId own = fixture.createChannel(name, alice, plain.user());
    fixture.createChannel(name + "-other", alice);

    assertErrors(plain, own, MANAGING, "missing_scope");
    assertErrors(plain, own, List.of("create", "join"), "missing_scope");
    assertThat(plain.error("conversations.open", "users", id(alice))).isEqualTo("missing_scope");
    assertThat(plain.error("conversations.open", "users", id(alice) + "," + id(bob)))
        .isEqualTo("missing_scope");
    assertThat(plain.ok("conversations.list").findValuesAsText("id")).containsExactly(id(own));
    assertThat(plain.error("conversations.info", "channel", name + "-other"))
        .isEqualTo("channel_not_found");
    plain.ok("conversations.leave", "channel", id(own));
    assertThat(role(own, plain.user())).isEmpty();
  }

  @Test
  void shouldHidePrivateRoomsFromEveryRight() {
    RoomId hidden = fixture.createGroup(alice);
    alice.patch("/rooms/" + hidden, Map.of("name", name));

    assertErrors(bot, hidden, MANAGING, "channel_not_found");
    assertErrors(
        bot, hidden, List.of("info", "members", "join", "leave", "open"), "channel_not_found");
    assertThat(bot.ok("conversations.list", "types", "private_channel,im,mpim").get("channels"))
        .isEmpty();
    assertThat(
            bot.ok("users.conversations", "user", id(alice), "types", "private_channel")
                .get("channels"))
        .isEmpty();
    assertThat(room(bot.ok("conversations.create", "name", name))).isNotEqualTo(hidden);
  }

  @Test
  void shouldResolveANameUnlessItIsAmbiguous() {
    RoomId first = fixture.createChannel("Slack " + alice.username(), alice, plain.user());
    for (String channel : List.of(name, "#" + name, id(first))) {
      assertThat(room(plain.ok("conversations.info", "channel", channel))).isEqualTo(first);
    }
    RoomId second = fixture.createChannel(name, bob, plain.user());
    assertThat(plain.error("conversations.info", "channel", name)).isEqualTo("channel_not_found");
    alice.patch("/rooms/" + first, Map.of("archived", true));
    assertThat(room(plain.ok("conversations.info", "channel", name))).isEqualTo(second);
    assertThat(plain.ok("conversations.list", "exclude_archived", true).findValuesAsText("id"))
        .containsExactly(id(second));
  }

  @Test
  void shouldPageThroughRoomsAndMembers() {
    RoomId shared = fixture.createChannel(name, alice, bob, plain.user());
    RoomId other = fixture.createChannel(name, alice, plain.user());

    assertThat(plain.listAll("conversations.list", "channels", "limit", 1))
        .map(json -> json.get("id").asText())
        .containsExactly(id(other), id(shared));
    assertThat(plain.listAll("conversations.members", "members", "channel", id(shared), "limit", 2))
        .map(JsonNode::asText)
        .containsExactlyInAnyOrder(id(alice), id(bob), plain.id());
    assertThat(plain.ok("users.conversations", "user", id(bob)).findValuesAsText("id"))
        .containsExactly(id(shared));
  }

  @Test
  void shouldDiscoverAndJoinAChannelUnlessBanned() {
    RoomId room = fixture.createChannel(name, alice);
    assertThat(bot.listAll("conversations.list", "channels"))
        .map(json -> json.get("id").asText())
        .contains(id(room));
    assertErrors(bot, room, MANAGING, "not_in_channel");

    assertThat(
            bot.ok("conversations.join", "channel", "#" + name)
                .at("/channel/is_member")
                .asBoolean())
        .isTrue();
    alice.put("/rooms/" + room + "/bans/" + bob.id(), Map.of());
    assertThat(bot.error("conversations.invite", "channel", name, "users", id(bob)))
        .isEqualTo("cant_invite");
    alice.put("/rooms/" + room + "/bans/" + bot.user().id(), Map.of());
    assertErrors(bot, room, List.of("join"), "restricted_action");
  }

  @Test
  void shouldMakeTheFirstInvitedUserTheOwner() {
    ApiUser guest = fixture.createGuest();
    RoomId room = room(bot.ok("conversations.create", "name", name, "is_private", true));

    bot.ok(
        "conversations.invite",
        "channel",
        id(room),
        "users",
        List.of(plain.id(), id(guest), id(bob), id(alice)));

    assertThat(role(room, bob)).contains(Role.OWNER);
    assertThat(List.of(bot.user(), plain.user(), guest, alice))
        .allSatisfy(user -> assertThat(role(room, user)).contains(Role.MEMBER));
    assertThat(bot.error("conversations.create", "name", name)).isEqualTo("name_taken");
    assertThat(bot.error("conversations.invite", "channel", name, "users", id(alice)))
        .isEqualTo("already_in_channel");
    assertThat(bot.error("conversations.invite", "channel", name, "users", "U0000000001"))
        .isEqualTo("user_not_found");
  }

  @Test
  void shouldNotChangeRolesInARoomThatTheBotDidNotCreate() {
    RoomId ownerless = fixture.createGroup(bot.user());
    fixture.rooms.putMember(ownerless, alice.userId(), Role.ADMIN, ApiFixture.now());

    bot.ok("conversations.invite", "channel", id(ownerless), "users", id(alice) + "," + id(bob));

    assertThat(role(ownerless, alice)).contains(Role.ADMIN);
    assertThat(role(ownerless, bob)).contains(Role.MEMBER);
  }

  @Test
  void shouldRenameDescribeAndArchive() {
    RoomId room = fixture.createGroup(alice, bot.user());
    bot.ok("conversations.rename", "channel", id(room), "name", name);
    bot.ok("conversations.setPurpose", "channel", name, "purpose", "Incidents");
    assertThat(alice.get("/rooms/" + room).text("topic")).isEqualTo("Incidents");
    bot.ok("conversations.setTopic", "channel", name, "topic", "Resolved");
    assertThat(
            bot.ok("conversations.setPurpose", "channel", name, "purpose", "Outages")
                .findValuesAsText("value"))
        .containsExactly("Resolved", "Outages");
    assertThat(bot.error("conversations.setTopic", "channel", name, "topic", "x".repeat(251)))
        .isEqualTo("too_long");

    bot.ok("conversations.archive", "channel", name);
    assertErrors(bot, room, List.of("archive"), "already_archived");
    assertErrors(bot, room, List.of("rename", "invite", "join"), "is_archived");
    bot.ok("conversations.unarchive", "channel", name);
    assertThat(
            fixture
                .admin()
                .get("/admin/audit?user_id=" + bot.user().id())
                .fieldValues("entries", "action"))
        .contains("room_archived", "room_restored");
  }

  @Test
  void shouldNotManageAnnouncementRoomsOrDirectRooms() {
    RoomId room = fixture.createGroup(alice, bot.user());
    alice.patch("/rooms/" + room, Map.of("posts_from", "admins"));

    assertErrors(bot, room, MANAGING, "restricted_action");
    assertErrors(
        bot,
        fixture.createDirectRoom(alice, bot.user()),
        MANAGING,
        "method_not_supported_for_channel_type");
  }

  @Test
  void shouldConfineAGuestBotToItsRooms() {
    RoomId own = fixture.createChannel(name, alice, bot.user());
    RoomId other = fixture.createChannel(name + "-other", bob);
    fixture.updateUser(bot.user(), "guest", true);

    assertThat(bot.ok("conversations.list").findValuesAsText("id")).containsExactly(id(own));
    assertErrors(bot, other, List.of("info", "join"), "channel_not_found");
    assertErrors(bot, own, List.of("create", "invite"), "restricted_action");
    assertThat(bot.error("conversations.open", "users", id(bob))).isEqualTo("user_not_found");
  }

  @Test
  void shouldOpenEachConversationOnce() {
    JsonNode direct = bot.ok("conversations.open", "users", id(alice));
    assertThat(direct.at("/channel/id").asText()).startsWith("D");
    assertThat(direct.at("/channel/user").asText()).isEqualTo(id(alice));
    assertThat(room(bot.ok("conversations.info", "channel", id(alice)))).isEqualTo(room(direct));

    RoomId group = room(bot.ok("conversations.open", "users", id(alice) + "," + id(bob)));
    assertThat(room(bot.ok("conversations.open", "users", id(bob) + "," + id(alice))))
        .isEqualTo(group);
    assertThat(bot.ok("conversations.list", "types", "mpim").findValuesAsText("id"))
        .containsExactly(id(group));

    RoomId existing = fixture.createDirectRoom(alice, plain.user());
    assertThat(room(plain.ok("conversations.open", "users", id(alice)))).isEqualTo(existing);
  }
}
