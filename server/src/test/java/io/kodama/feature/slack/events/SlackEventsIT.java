package io.kodama.feature.slack.events;

import static io.kodama.feature.slack.events.TestTeam.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.slack.api.app_backend.SlackSignature.Generator;
import com.slack.api.model.event.AssistantThreadStartedEvent;
import com.slack.api.model.event.ChannelArchiveEvent;
import com.slack.api.model.event.ChannelDeletedEvent;
import com.slack.api.model.event.ChannelLeftEvent;
import com.slack.api.model.event.ChannelRenameEvent;
import com.slack.api.util.json.GsonFactory;
import io.kodama.app.SharedServer;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.platform.outbound.TestWebhookReceiver;
import io.kodama.platform.outbound.TestWebhookReceiver.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests which events a bot receives, and their delivery over HTTP. */
@Tag("system")
@ExtendWith(SharedServer.Resolver.class)
@Order(SharedServer.ORDER)
class SlackEventsIT {

  private static final String PATH = "/events";

  private static TestTeam team;

  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();
  private final ApiUser ann = team.admin();
  private final ApiUser bot = createBot(PATH);
  private final ReceivedEvents events =
      new ReceivedEvents(() -> receiver.requests(PATH).stream().map(Request::body).toList());

  @BeforeAll
  static void start(SharedServer shared) {
    team = TestTeam.of(shared.server(), shared.adminToken());
  }

  /** Retries must not reach a later receiver on the same port. */
  @AfterEach
  void deleteBots() {
    ann.get("/admin/bots")
        .fieldValues("bots", "user_id")
        .forEach(id -> ok(ann.delete("/admin/bots/" + id)));
  }

  private ApiUser createBot(String path) {
    return team.createBot(Map.of("protocol", "slack", "url", receiver.url(path)));
  }

  @Test
  void shouldStartAThreadWithEachDirectMessageOnlyForAnAssistant() {
    String room =
        "/rooms/"
            + ok(ann.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(bot.id()))))
                .get("room_id")
                .asText();
    team.send(room, "before");
    events.awaitText("before");
    ok(
        ann.patch(
            "/admin/bots/" + bot.id(),
            Map.of("features", Map.of("agent", Map.of("assistant", true)))));
    team.send(team.createChannel(bot), "channel");
    events.awaitText("channel");

    ok(bot.post(room + "/messages", ApiFixture.newMessage("own")));
    team.send(room, "hello");

    events.awaitText("hello");
    JsonNode hello = events.all().getLast();
    assertThat(events.types())
        .containsOnlyOnce("assistant_thread_started")
        .endsWith("assistant_thread_started", "message");
    assertThat(events.all()).filteredOn(event -> event.has("thread_ts")).containsExactly(hello);
    assertThat(hello.get("thread_ts")).isEqualTo(hello.get("ts"));
    assertField(
        "assistant_thread_started", "/assistant_thread/thread_ts", hello.get("ts").asText());
  }

  @Test
  void shouldKeepTheOrderOfAllEventsOfARoomThroughAnOutage() {
    receiver.respondWith(PATH, 503);
    ApiUser other = team.createBot(Map.of());
    String room = team.createChannel(bot);
    String first = room + "/messages/1";
    team.send(room, "@" + bot.username() + " hello");
    ok(ann.put(first + "/reactions/%F0%9F%8E%89", Map.of()));
    ok(ann.delete(first + "/reactions/%F0%9F%8E%89"));
    team.add(room, other);
    team.send(room, "typo", "secret");
    ok(ann.patch(room + "/messages/2", Map.of("content", "fixed")));
    ok(ann.delete(room + "/messages/3"));
    ok(ann.put(first + "/pin", Map.of()));
    ok(ann.delete(first + "/pin"));
    ok(ann.patch(room, Map.of("name", "renamed")));
    team.remove(room, other);
    receiver.respondWith(PATH, 204);

    assertField("member_left_channel", "/user", SlackIds.user(other.userId()));
    assertThat(events.types())
        .containsExactly(
            "member_joined_channel",
            "message",
            "app_mention",
            "reaction_added",
            "reaction_removed",
            "member_joined_channel",
            "message",
            "message_changed",
            "message_deleted",
            "pin_added",
            "pin_removed",
            "channel_rename",
            "member_left_channel");
    assertField("app_mention", "/text", "<@" + SlackIds.user(bot.userId()) + "> hello");
    assertField("reaction_added", "/reaction", "tada");
    assertField("reaction_added", "/item/ts", events.awaitType("message").get("ts").asText());
    assertField("message_changed", "/message/text", "fixed");
    assertField("pin_added", "/user", SlackIds.user(ann.userId()));
    assertField("pin_added", "/pinned_info/pinned_by", SlackIds.user(ann.userId()));
    assertField("pin_removed", "/has_pins", "false");
    assertHasFields(
        "pin_removed",
        "",
        "pin_count item/created_by item/message/permalink pinned_info/channel"
            + " pinned_info/pinned_ts");
    assertHasFields("message_changed", "/message", "channel channel_type event_ts");
    assertHasFields("message_deleted", "/previous_message", "channel channel_type event_ts");
    assertHasFields("channel_rename", "/channel", "is_channel is_mpim");
    assertField("channel_rename", "/channel/name", "renamed");
    assertThat(events.all().toString()).doesNotContain("secret");
  }

  @Test
  void shouldSendTheRootWithAReplyThatIsAlsoSentToTheRoom() {
    String room = team.createChannel(bot);
    team.send(room, "question");
    ok(
        ann.post(
            room + "/messages",
            Map.of(
                "client_id",
                UUID.randomUUID(),
                "content",
                "answer",
                "thread_seq",
                1,
                "in_room",
                true)));

    assertField("thread_broadcast", "/root/text", "question");
    assertField("thread_broadcast", "/root/reply_count", "1");
  }

  @Test
  void shouldSendOnlySubscribedEvents() {
    ok(
        ann.patch(
            "/admin/bots/" + bot.id(),
            Map.of("features", Map.of("events", List.of("message.im", "app_mention")))));
    String room = team.createChannel(bot);
    team.send(room, "unsubscribed");
    ok(ann.patch(room + "/messages/1", Map.of("content", "edited")));
    ok(ann.put(room + "/messages/1/pin", Map.of()));
    team.send(room, "@" + bot.username());
    events.awaitType("app_mention");
    team.send(
        "/rooms/"
            + ann.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(bot.id())))
                .text("room_id"),
        "direct");

    events.awaitText("direct");
    assertThat(events.types()).containsExactly("app_mention", "message");
  }

  @Test
  void shouldSendACommandToItsOwnUrl() {
    ok(
        ann.patch(
            "/admin/bots/" + bot.id(),
            Map.of(
                "commands",
                List.of(Map.of("name", "c++")),
                "features",
                Map.of("request_urls", List.of(Map.of("command", "c++", "url", "/commands"))))));

    ok(ann.post(team.createChannel(bot) + "/commands", Map.of("name", "c++")));
    assertThat(receiver.requests("/commands")).hasSize(1);
  }

  /** Checks for fields that the npm package of Slack's types requires. */
  private void assertHasFields(String type, String parent, String names) {
    JsonNode event = events.awaitType(type);
    assertThat(names.split(" ")).noneMatch(name -> event.at(parent + "/" + name).isMissingNode());
  }

  private void assertField(String type, String pointer, String expected) {
    assertThat(events.awaitType(type).at(pointer).asText()).isEqualTo(expected);
  }

  @Test
  void shouldSignARetryAgainAndKeepItsBody() {
    Generator sdk = new Generator(ann.post("/admin/bots/" + bot.id() + "/token").text("secret"));
    receiver.respondWith(PATH, 500);
    team.createChannel(bot);

    List<Request> attempts =
        await().until(() -> receiver.requests(PATH), all -> all.size() > 1).subList(0, 2);
    assertThat(attempts.getLast().body()).isEqualTo(attempts.getFirst().body());
    assertThat(attempts)
        .map(one -> one.headers().getFirst("X-Slack-Retry-Num"))
        .containsExactly(null, "1");
    for (Request attempt : attempts) {
      String time = attempt.headers().getFirst("X-Slack-Request-Timestamp");
      assertThat(attempt.headers().getFirst("X-Slack-Signature"))
          .isEqualTo(sdk.generate(time, attempt.body().toString()));
    }
  }

  @Test
  void shouldEndTheBackoffWhenTheUrlChanges() {
    receiver.handle(
        "/old",
        call -> {
          call.getResponseHeaders().add("Retry-After", "3600");
          call.sendResponseHeaders(429, -1);
        });
    ApiUser moved = createBot("/old");
    team.send(team.createChannel(moved), "one");
    await().until(() -> !receiver.requests("/old").isEmpty());
    ok(ann.patch("/admin/bots/" + moved.id(), Map.of("url", receiver.url(PATH))));

    assertThat(events.awaitText("one")).containsExactly("one");
  }

  @Test
  void shouldSkipEventsThatHaveNoHandler() {
    receiver.handle(
        PATH,
        call -> {
          call.sendResponseHeaders(404, 0);
          call.getResponseBody()
              .write("{\"error\":\"no handler found\"}".getBytes(StandardCharsets.UTF_8));
        });
    team.send(team.createChannel(bot), "one", "two");

    assertThat(events.awaitText("two")).containsExactly("one", "two");
  }

  @Test
  void shouldSendNothingFromATimeWithoutAccess() {
    String room = team.createChannel();
    team.send(room, "before joining");
    team.add(room, bot);
    sendAndAwait(room, "joined");
    team.remove(room, bot);
    team.send(room, "after leaving");
    team.add(room, bot);
    sendAndAwait(room, "rejoined");
    team.setRights(bot, "write");
    team.send(room, "without read");
    team.setRights(bot, "read");
    sendAndAwait(room, "with read");

    assertThat(events.texts()).containsExactly("joined", "rejoined", "with read");
  }

  private void sendAndAwait(String room, String text) {
    team.send(room, text);
    events.awaitText(text);
  }

  @Test
  void shouldNotWaitForBotsThatDoNotRespond() {
    receiver.hold("/slow");
    String room = team.createChannel(bot, team.createBot(Map.of("protocol", "slack")));
    for (int i = 0; i < 8; i++) {
      team.add(room, createBot("/slow"));
    }
    await().until(() -> receiver.requests("/slow").size() >= 8);
    team.send(room, "one", "two");

    assertThat(events.awaitText("two")).containsExactly("one", "two");
  }

  @Test
  void shouldSendUserChangesOnlyWithTheUsersRight() {
    ok(ann.patch("/admin/bots/" + bot.id(), Map.of("display_name", "Hidden")));
    team.setRights(bot, "read", "users");
    ok(ann.patch("/users/me", Map.of("display_name", "Annie")));

    assertField("user_change", "/user/real_name", "Annie");
  }

  @Test
  void shouldAnnounceNewUsersAndChannelsOnlyWithTheRights() {
    ok(
        ann.patch(
            "/admin/bots/" + bot.id(),
            Map.of("features", Map.of("events", List.of("team_join", "channel_created")))));
    team.createBot(Map.of());
    team.createChannel();
    team.setRights(bot, "read", "users", "rooms");
    String name = "new" + bot.username();
    ok(ann.post("/admin/users", Map.of("users", List.of(Map.of("username", name)))));
    ok(ann.post("/rooms", Map.of("room_type", "group", "name", "private")));
    ok(ann.post("/rooms", Map.of("room_type", "channel", "name", name)));

    assertField("team_join", "/user/name", name);
    assertHasFields(
        "team_join",
        "",
        "cache_ts user/color user/is_email_confirmed user/who_can_share_contact_card");
    assertHasFields(
        "team_join",
        "/user/profile",
        "first_name last_name fields status_text_canonical status_emoji_display_info");
    assertHasFields(
        "channel_created",
        "/channel",
        "context_team_id is_frozen is_private is_pending_ext_shared");
    assertField("channel_created", "/channel/name", name);
    assertField("channel_created", "/channel/creator", SlackIds.user(ann.userId()));
  }

  @Test
  void shouldSendTheLifecycleOfEveryRoomThatTheBotCanList() {
    List<String> types =
        Stream.of("rename", "archive", "unarchive", "deleted", "left")
            .flatMap(change -> Stream.of("channel_" + change, "group_" + change))
            .toList();
    ok(ann.patch("/admin/bots/" + bot.id(), Map.of("features", Map.of("events", types))));
    archiveAndDelete(team.createChannel());
    team.setRights(bot, "read", "rooms");
    archiveAndDelete(createGroup());
    String listed = team.createChannel();
    ok(ann.patch(listed, Map.of("name", "renamed")));
    var renamed = parse("channel_rename", ChannelRenameEvent.class).getChannel();
    team.add(listed, bot);
    team.remove(listed, bot);
    archiveAndDelete(listed);
    ok(ann.patch(team.createChannel(), Map.of("make_private", true)));
    String joined = createGroup();
    team.add(joined, bot);
    archiveAndDelete(joined);

    events.awaitType("group_deleted");
    assertThat(events.types())
        .containsExactly(
            "channel_rename",
            "channel_left",
            "channel_archive",
            "channel_unarchive",
            "channel_deleted",
            "channel_deleted",
            "group_archive",
            "group_unarchive",
            "group_deleted");
    assertThat(renamed.getName()).isEqualTo("renamed");
    for (String type : List.of("channel_left", "group_unarchive", "group_deleted")) {
      assertField(type, "/actor_id", SlackIds.user(ann.userId()));
    }
    assertHasFields("group_archive", "", "user is_moved");
    assertHasFields("group_deleted", "", "date_deleted");
    assertThat(events.awaitType("channel_deleted").has("user")).isFalse();
    assertThat(parse("channel_archive", ChannelArchiveEvent.class).getUser())
        .isEqualTo(SlackIds.user(ann.userId()));
    assertThat(parse("channel_left", ChannelLeftEvent.class).getChannel())
        .isEqualTo(renamed.getId());
    assertThat(parse("channel_deleted", ChannelDeletedEvent.class).getChannel())
        .isEqualTo(renamed.getId());
  }

  private String createGroup() {
    return "/rooms/"
        + ann.post("/rooms", Map.of("room_type", "group", "name", "private")).text("room_id");
  }

  private void archiveAndDelete(String room) {
    ok(ann.patch(room, Map.of("archived", true)));
    ok(ann.patch(room, Map.of("archived", false)));
    ok(ann.delete(room));
  }

  /** Waits for an event, and parses it with Slack's Java SDK. */
  private <T> T parse(String type, Class<T> model) {
    return GsonFactory.createSnakeCase().fromJson(events.awaitType(type).toString(), model);
  }

  @Test
  void shouldLetAnAssistantGreetBeforeTheFirstQuestion() {
    ok(
        ann.patch(
            "/admin/bots/" + bot.id(),
            Map.of("features", Map.of("agent", Map.of("assistant", true)))));
    String room =
        "/rooms/"
            + ann.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(bot.id())))
                .text("room_id");
    ok(ann.post("/bots/" + bot.id() + "/home", Map.of("tab", "messages")));
    var thread =
        parse("assistant_thread_started", AssistantThreadStartedEvent.class).getAssistantThread();
    SlackBot slack = new SlackBot(bot);
    String channel = thread.getChannelId();
    String suggest = "assistant.threads.setSuggestedPrompts?channel_id=" + channel;
    Object prompts = List.of(Map.of("title", "Reset", "message", "Reset my password"));
    slack.ok(suggest, "thread_ts", thread.getThreadTs(), "prompts", prompts);
    slack.ok(
        "chat.postMessage", "channel", channel, "thread_ts", thread.getThreadTs(), "text", "Hi");

    events.awaitText("Hi");
    assertThat(events.types()).containsOnlyOnce("assistant_thread_started");
    assertThat(ann.get(room + "/agent-threads").body()).contains("Reset my password");
    assertThat(
            slack
                .ok(
                    "conversations.replies",
                    "channel",
                    channel,
                    "ts",
                    thread.getThreadTs(),
                    "oldest",
                    thread.getThreadTs())
                .findValuesAsText("text"))
        .containsExactly("Hi");
    sendAndAwait(room, "Help");
    slack.ok(suggest, "thread_ts", events.all().getLast().get("ts").asText(), "prompts", prompts);
    assertThat(ann.get(room + "/agent-threads?thread_seq=2").json().has("prompts")).isFalse();
  }

  @Test
  void shouldSendTheEventsOfADirectRoom() {
    String room =
        "/rooms/"
            + ann.post("/rooms", Map.of("room_type", "direct", "member_ids", List.of(bot.id())))
                .text("room_id");
    team.send(room, "@" + bot.username());
    sendAndAwait(room, "marker");

    assertThat(events.types()).containsExactly("app_home_opened", "message", "message");
    assertField("message", "/channel_type", "im");
  }

  @Test
  void shouldSendAStreamedAnswerWhenItEnds() {
    ApiUser writer = team.createBot(Map.of());
    String room = team.createChannel(bot, writer);
    ok(writer.post(room + "/streams", Map.of("client_id", UUID.randomUUID().toString())));
    sendAndAwait(room, "later");
    ok(writer.post(room + "/streams/1/finish", Map.of("content", "@" + bot.username())));

    events.awaitType("app_mention");
    assertThat(events.texts()).containsExactly("later", "<@" + SlackIds.user(bot.userId()) + ">");
  }
}
