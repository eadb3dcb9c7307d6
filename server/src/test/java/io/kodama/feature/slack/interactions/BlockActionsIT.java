package io.kodama.feature.slack.interactions;

import static io.kodama.feature.slack.interactions.InteractiveBot.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.slack.api.app_backend.interactive_components.payload.AttachmentActionPayload;
import com.slack.api.app_backend.interactive_components.payload.BlockActionPayload;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BlockActionsIT {

  private static final String TEXT = "'text':{'type':'plain_text','text':'T'}";
  private static final String A = "{" + TEXT + ",'value':'a'}";
  private static final String B = "{" + TEXT + ",'value':'b'}";
  private static final String OPTIONS = "'options':[" + A + "," + B + "]";
  private static final String BUTTON = "'type':'button','value':'v'," + TEXT;

  private final ApiFixture api = ApiFixture.shared();
  private final InteractiveBot bot = new InteractiveBot(api);
  private final ApiUser ann = api.createUser();
  private final ApiUser guest = api.createGuest();
  private final RoomId room = api.createGroup(ann, guest, bot.user);
  private final String path = "/rooms/" + room;
  private final String channel = SlackIds.channel(room, RoomType.GROUP);

  private int seq;

  /** The blocks of the last message, as clients receive them. */
  private JsonNode blocks = json("[]");

  @AfterEach
  void stop() {
    bot.close();
  }

  private static String actions(String element) {
    return "{'type':'actions','block_id':'b','elements':[{'action_id':'x'," + element + "}]}";
  }

  private static String input(String blockId, boolean dispatches, String element) {
    return "{'type':'input','block_id':'%s','dispatch_action':%s,'label':{'type':'plain_text','text':'L'},'element':{'action_id':'x',%s}}"
        .formatted(blockId, dispatches, element);
  }

  private void post(String field, String items) {
    bot.slack.ok("chat.postMessage", "channel", channel, field, json("[" + items + "]"));
    blocks = ann.get(path + "/messages/" + ++seq).json().get("blocks");
  }

  private String control(int index) {
    return blocks.findValuesAsText("id").get(index);
  }

  private String option(int index) {
    return blocks.findValuesAsText("value").get(index);
  }

  private int send(ApiUser user, Map<String, ?> action) {
    return user.post(path + "/messages/" + seq + "/actions", action).status();
  }

  private int act(ApiUser user, String... values) {
    return send(user, Map.of("control_id", control(0), "values", List.of(values)));
  }

  private void assertSent(String field, String expected, String... values) {
    assertThat(act(ann, values)).isEqualTo(200);
    assertThat(bot.last().at("/actions/0/" + field)).isEqualTo(json(expected));
    assertThat(bot.last(BlockActionPayload.class).getActions().getFirst().getActionId())
        .isEqualTo("x");
  }

  private void assertState(String field, String expected, String... values) {
    assertSent(field, expected, values);
    assertThat(bot.last().at("/state/values/b/x/" + field)).isEqualTo(json(expected));
  }

  @Test
  void shouldSendOptionsWithTheBotsValues() {
    for (String type : List.of("static_select", "radio_buttons")) {
      post("blocks", actions("'type':'" + type + "'," + OPTIONS));
      assertState("selected_option", B, option(1));
      assertState("selected_option", "null");
      assertThat(List.of(act(ann, "b"), act(ann, option(0), option(1)))).containsOnly(422);
    }
    for (String type : List.of("multi_static_select", "checkboxes")) {
      post("blocks", input("b", true, "'type':'" + type + "'," + OPTIONS));
      assertState("selected_options", "[" + B + "," + A + "]", option(1), option(0));
      assertState("selected_options", "[]");
      assertThat(act(ann, option(0), option(0))).isEqualTo(422);
    }
    post("blocks", actions("'type':'overflow'," + OPTIONS));
    assertSent("selected_option", A, option(0));
    assertThat(act(ann)).isEqualTo(422);

    post(
        "blocks",
        actions("'type':'feedback_buttons','positive_button':" + A + ",'negative_button':" + B)
            .replace("'actions'", "'context_actions'"));
    assertSent("value", "'b'", option(1));
    assertThat(bot.last().at("/state/values")).isEmpty();
  }

  @Test
  void shouldSendDatesTextsAndLinks() {
    post("blocks", actions("'type':'datepicker'"));
    assertState("selected_date", "'2027-01-31'", "2027-01-31");
    post("blocks", actions("'type':'timepicker'"));
    assertState("selected_time", "'09:30'", "09:30");
    post("blocks", actions("'type':'datetimepicker'"));
    assertState("selected_date_time", "1800000000", "1800000000");
    post("blocks", input("b", true, "'type':'plain_text_input'"));
    assertState("value", "'木 & <b>'", "木 & <b>");
    assertState("value", "null", "");
    post("blocks", actions(BUTTON + ",'url':'https://example.com'"));
    assertSent("value", "'v'");
    assertThat(act(ann, "forged")).isEqualTo(422);
  }

  @Test
  void shouldEditRichTextAsPlainText() {
    String block =
        "{'type':'rich_text','elements':[{'type':'rich_text_section','elements':[{'type':'text',%s}]}]}";
    String initial = block.formatted("'text':'*a*','style':{'bold':true}");
    post("blocks", input("b", true, "'type':'rich_text_input','initial_value':" + initial));

    assertThat(blocks.at("/0/element/initial")).isEqualTo(json("['*a*']"));
    assertState("rich_text_value", initial, "*a*");
    assertState("rich_text_value", block.formatted("'text':'b'"), "b");
    assertState("rich_text_value", "null", "");
  }

  @Test
  void shouldAcceptOnlyUsersThatTheCallerCanSee() {
    ApiUser stranger = api.createUser();
    String id = "'" + SlackIds.user(stranger.userId()) + "'";
    post("blocks", actions("'type':'users_select'"));
    assertState("selected_user", id, stranger.id());
    assertThat(act(guest, ann.id())).isEqualTo(200);
    assertThat(List.of(act(guest, stranger.id()), act(ann, "1"), act(ann, "x"))).containsOnly(422);

    post(
        "blocks",
        input(
            "b",
            true,
            "'type':'multi_users_select','max_selected_items':1,'initial_users':[" + id + "]"));
    assertState("selected_users", "[" + id + "]", stranger.id());
    assertThat(act(guest, stranger.id())).as("preselected").isEqualTo(200);
    assertThat(act(ann, ann.id(), guest.id())).isEqualTo(422);
  }

  @Test
  void shouldAcceptOnlyRoomsThatTheCallerCanSee() {
    ApiUser stranger = api.createUser();
    RoomId open = api.createChannel(api.newUsername(), stranger);
    post("blocks", actions("'type':'channels_select'"));
    assertState(
        "selected_channel", "'" + SlackIds.channel(open, RoomType.CHANNEL) + "'", open.toString());
    assertThat(List.of(act(guest, open.toString()), act(ann, room.toString()))).containsOnly(422);

    post("blocks", actions("'type':'conversations_select'"));
    assertState("selected_conversation", "'" + channel + "'", room.toString());
    assertState(
        "selected_conversation",
        "'" + SlackIds.user(stranger.userId()) + "'",
        api.createDirectRoom(ann, stranger).toString());
    assertThat(act(ann, api.createGroup(stranger).toString())).isEqualTo(422);
  }

  @Test
  void shouldSendTheValidStateOfTheOtherControls() {
    String text = "'type':'plain_text_input','max_length':5,'initial_value':'first'";
    post(
        "blocks",
        String.join(
            ",",
            actions(BUTTON),
            input("typed", false, text),
            input("long", false, text),
            input("kept", false, text)));
    var state =
        Map.of(control(1), List.of("new"), control(2), List.of("too long"), "gone", List.of("x"));

    assertThat(send(ann, Map.of("control_id", control(0), "state", state))).isEqualTo(200);
    assertThat(bot.last().get("state").findValues("value"))
        .map(JsonNode::textValue)
        .containsExactly("new", null, "first");
    assertThat(send(ann, Map.of("control_id", control(1)))).as("no dispatch").isEqualTo(404);

    ann.post(path + "/messages/1/buttons/x");
    assertThat(bot.last().at("/state/values/typed/x/value").asText()).isEqualTo("first");
  }

  @Test
  void shouldRejectControlsThatTheCallerCannotUse() {
    post("blocks", actions(BUTTON));
    assertThat(act(api.createUser())).isEqualTo(404);
    assertThat(send(ann, Map.of("control_id", control(0), "tab_id", "a b"))).isEqualTo(422);
    assertThat(act(ann)).isEqualTo(200);
    bot.respond("{'blocks':[" + actions(BUTTON.replace("'v'", "'w'")) + "]}");
    assertThat(act(ann)).as("replaced").isEqualTo(404);

    post("blocks", actions(BUTTON));
    ann.delete(path + "/messages/" + seq);
    assertThat(act(ann)).as("deleted").isEqualTo(404);

    post("blocks", actions(BUTTON));
    ann.delete(path + "/members/" + bot.user.id());
    assertThat(act(ann)).as("the bot has left").isEqualTo(404);
    ann.patch(path, Map.of("archived", true));
    assertThat(act(ann)).isEqualTo(403);
    assertThat(bot.interactions()).isOne();
  }

  @Test
  void shouldSendALegacyMenuAsAnInteractiveMessage() {
    post(
        "attachments",
        "{'text':'One'},{'callback_id':'game','actions':[{'type':'select','name':'pick','options':[{'text':'Go','value':'go'}]}]}");

    assertThat(act(ann, option(0))).isEqualTo(200);

    AttachmentActionPayload payload = bot.last(AttachmentActionPayload.class);
    assertThat(List.of(payload.getType(), payload.getCallbackId(), payload.getAttachmentId()))
        .containsExactly("interactive_message", "game", "2");
    assertThat(bot.last().at("/actions/0"))
        .isEqualTo(json("{'type':'select','name':'pick','selected_options':[{'value':'go'}]}"));
  }

  @Test
  void shouldAcceptTheControlsOfALargeEphemeralMessageOnlyFromItsRecipient() {
    String options =
        IntStream.range(0, 100)
            .mapToObj(i -> B.replace("'b'", "'option-" + i + "'"))
            .collect(Collectors.joining(","));
    List<JsonNode> menus =
        IntStream.range(0, 15)
            .mapToObj(
                i ->
                    json(
                        input("b" + i, true, "'type':'static_select','options':[" + options + "]")))
            .toList();
    bot.slack.ok(
        "chat.postEphemeral",
        "channel",
        channel,
        "user",
        SlackIds.user(ann.userId()),
        "blocks",
        menus);
    JsonNode frame = api.deliveries.awaitEphemeral(room, ann.userId(), 0);
    blocks = frame.get("blocks");
    String token = frame.get("button_token").asText();
    var action =
        Map.of("button_token", token, "control_id", control(0), "values", List.of(option(99)));

    assertThat(token).hasSizeLessThan(8_000);
    assertThat(guest.post(path + "/ephemeral-messages/actions", action).status()).isEqualTo(404);
    assertThat(ann.post(path + "/ephemeral-messages/actions", action).status()).isEqualTo(200);
    assertThat(bot.last().at("/actions/0/selected_option/value").asText()).isEqualTo("option-99");
    assertThat(bot.last().at("/container/is_ephemeral").asBoolean()).isTrue();
  }
}
