package io.kodama.feature.slack.interactions;

import static io.kodama.feature.slack.interactions.InteractiveBot.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.slack.api.app_backend.interactive_components.payload.GlobalShortcutPayload;
import com.slack.api.app_backend.interactive_components.payload.MessageShortcutPayload;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a bot that is not a member of the room. */
class ShortcutsIT {

  private final ApiFixture api = ApiFixture.shared();
  private final InteractiveBot bot = new InteractiveBot(api);
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String path = "/rooms/" + room;

  @BeforeEach
  void addShortcuts() {
    bot.change(
        """
        {'commands':[{'name':'kudos'}],'features':{'shortcuts':[
          {'type':'global','callback_id':'new','name':'New ticket'},
          {'type':'message','callback_id':'file','name':'File this'}]}}
        """);
    api.messages.append(
        List.of(new DraftBuilder(room, ann.userId(), "It broke", ApiFixture.now()).build()));
  }

  @AfterEach
  void stop() {
    bot.close();
  }

  private int run(ApiUser user, Map<String, ?> body) {
    return user.post("/bots/" + bot.user.id() + "/shortcuts", body).status();
  }

  private int runOnMessage(ApiUser user) {
    return run(user, Map.of("callback_id", "file", "room_id", room.toString(), "seq", 1));
  }

  private boolean isListed(ApiUser user, String list) {
    return user.get(list).json().findValuesAsText("user_id").contains(bot.user.id());
  }

  private void assertUsable(ApiUser user, boolean expected) {
    assertThat(isListed(user, "/shortcuts")).isEqualTo(expected);
    assertThat(run(user, Map.of("callback_id", "new"))).isEqualTo(expected ? 204 : 404);
  }

  @Test
  void shouldRunAGlobalShortcutWithATrigger() {
    assertThat(run(ann, Map.of("callback_id", "file"))).isEqualTo(404);
    assertThat(run(ann, Map.of("callback_id", "new", "tab_id", "t1", "room_id", room.toString())))
        .isEqualTo(204);

    GlobalShortcutPayload payload = bot.last(GlobalShortcutPayload.class);
    assertThat(payload.getCallbackId()).isEqualTo("new");
    assertThat(bot.last().has("channel")).isFalse();
    String id = payload.getTriggerId();
    Trigger trigger = triggersAt(0).verify(bot.user.userId(), id);
    assertThat(trigger)
        .extracting(Trigger::userId, Trigger::tabId, Trigger::roomId)
        .containsExactly(ann.userId(), "t1", room);
    assertThatThrownBy(() -> triggersAt(0).verify(ann.userId(), id))
        .hasMessage("invalid_trigger_id");
    assertThatThrownBy(() -> triggersAt(0).verify(bot.user.userId(), "1.2.a"))
        .hasMessage("invalid_trigger_id");
    long expiry = trigger.issuedAt() + Trigger.LIFETIME.toMillis();
    assertThat(triggersAt(expiry - 1).verify(bot.user.userId(), id)).isEqualTo(trigger);
    assertThatThrownBy(() -> triggersAt(expiry).verify(bot.user.userId(), id))
        .hasMessage("expired_trigger_id");
  }

  private Triggers triggersAt(long millis) {
    return new Triggers(
        api.tokens.signer("kodama-trigger+jwt"),
        () -> 1,
        InstantSource.fixed(Instant.ofEpochMilli(millis)));
  }

  @Test
  void shouldHideABotFromOtherGuestsAndAfterABlockOrDeactivation() {
    ApiUser guest = api.createGuest();
    assertUsable(guest, false);
    api.createGroup(ann, guest, bot.user);
    assertUsable(guest, true);
    ann.put("/blocks/" + bot.user.id(), Map.of());
    assertUsable(ann, false);
    api.admin().patch("/admin/users/" + bot.user.id(), Map.of("deactivated", true));
    assertUsable(guest, false);
  }

  @Test
  void shouldSendOneMessageAndShowResponsesOnlyToTheUser() {
    assertThat(runOnMessage(api.createUser())).isEqualTo(404);
    assertThat(runOnMessage(ann)).isEqualTo(204);
    MessageShortcutPayload payload = bot.last(MessageShortcutPayload.class);
    assertThat(payload.getMessage().getText()).isEqualTo("It broke");
    assertThat(payload.getChannel().getName()).isEqualTo("privategroup");
    assertThat(api.admin().get("/admin/audit?action=message_sent_to_bot&limit=1").body())
        .contains(room.toString(), bot.user.id(), ann.id())
        .doesNotContain("It broke");

    assertThat(bot.respond("{'text':'Filed','response_type':'in_channel','delete_original':true}"))
        .isEqualTo(200);
    assertThat(api.deliveries.awaitEphemeral(room, ann.userId(), 0).get("content").asText())
        .isEqualTo("Filed");
    assertThat(api.messages.readRange(room, 1, 9, 9))
        .map(Message::content)
        .containsExactly("It broke");

    bot.change("{'rights':['write']}");
    assertThat(runOnMessage(ann)).isEqualTo(204);
    assertThat(bot.last().toString()).doesNotContain("It broke");

    ann.put(path + "/bans/" + bot.user.id(), Map.of());
    assertThat(runOnMessage(ann)).isEqualTo(403);
    assertThat(bot.respond("{'text':'Late'}")).isEqualTo(404);
  }

  @Test
  void shouldRunOnlyGlobalCommandsAndEscapeTheirText() {
    var command = Map.of("name", "kudos", "text", "@" + ann.username() + " & co");
    assertThat(isListed(ann, path + "/commands")).isFalse();
    assertThat(ann.post(path + "/commands", command).status()).isEqualTo(404);

    bot.change("{'features':{'global_commands':true,'escaped_commands':['kudos']}}");

    assertThat(isListed(ann, path + "/commands")).isTrue();
    assertThat(ann.post(path + "/commands", command).text("text")).isEqualTo("pong");
    assertThat(bot.lastCommand().get("text").asText())
        .isEqualTo("<@%s|%s> &amp; co", SlackIds.user(ann.userId()), ann.username());
  }

  @Test
  void shouldPostAndReceiveActionsInAPublicChannelWithTheRight() {
    bot.change("{'extra_rights':['post_public']}");
    RoomId open = api.createChannel(api.newUsername(), ann);
    bot.slack.ok(
        "chat.postMessage",
        "channel",
        SlackIds.channel(open, RoomType.CHANNEL),
        "blocks",
        json("[{'type':'actions','elements':[{'type':'datepicker'}]}]"));
    bot.slack.ok(
        "chat.postEphemeral",
        "channel",
        SlackIds.channel(open, RoomType.CHANNEL),
        "user",
        SlackIds.user(ann.userId()),
        "text",
        "Hi");
    String message = "/rooms/" + open + "/messages/1";
    String control = ann.get(message).json().at("/blocks/0/elements/0/id").asText();

    assertThat(ann.post(message + "/actions", Map.of("control_id", control)).status())
        .isEqualTo(200);
    bot.respond("{'text':'Replaced'}");
    bot.respond("{'text':'Added','response_type':'in_channel'}");

    assertThat(api.messages.readRange(open, 1, 9, 9))
        .map(Message::content)
        .containsExactly("Replaced", "Added");
  }
}
