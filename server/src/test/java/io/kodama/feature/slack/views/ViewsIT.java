package io.kodama.feature.slack.views;

import static io.kodama.feature.slack.views.ViewBot.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ViewsIT {
  private static final String BLOCKS =
      """
      [{'type':'input','block_id':'name','label':{'type':'plain_text','text':'Name'},
        'element':{'type':'plain_text_input','action_id':'text','max_length':5}},
       {'type':'actions','elements':[{'type':'button','action_id':'more','value':'hidden','text':{'type':'plain_text','text':'More'}}]},
       {'type':'input','block_id':'room','label':{'type':'plain_text','text':'Room'},'element':{
         'type':'conversations_select','action_id':'to','default_to_current_conversation':true,'response_url_enabled':true}}]
      """;

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ViewBot bot = new ViewBot(api);
  private final SlackBot slack = bot.slack;
  private final RoomId room = api.createGroup(ann, slack.user());

  @AfterEach
  void stop() {
    bot.close();
  }

  @Test
  void shouldOpenOncePerTriggerAndOnlyInTheTabOfItsUser() {
    JsonNode view = open("'private_metadata':'hidden',");
    String trigger = bot.last("/trigger_id");
    assertThat(view.get("private_metadata").asText()).isEqualTo("hidden");
    assertThat(top().toString()).doesNotContain("hidden");
    assertThat(ann.get("/views?tab_id=other").json().get("views")).isEmpty();
    ApiUser ken = api.createUser();
    assertThat(ken.get("/views?tab_id=tab").json().get("views")).isEmpty();
    assertThat(ken.post(path(top(), "submit"), Map.of("version", 1)).status()).isEqualTo(404);
    assertThat(
            SlackBot.create(api, "write")
                .error("views.update", "view_id", view.get("id").asText(), "view", modal("B", "")))
        .isEqualTo("not_found");

    close(false);

    assertThat(bot.payloads).hasSize(1);
    assertThat(slack.error("views.open", "trigger_id", trigger, "view", modal("B", "")))
        .isEqualTo("exchanged_trigger_id");
    assertThat(
            slack.error("views.update", "view_id", view.get("id").asText(), "view", modal("B", "")))
        .isEqualTo("not_found");
  }

  @Test
  void shouldUpdateByExternalIdAndHash() {
    String id = "'external_id':'x',";
    String hash = open(id).get("hash").asText();
    JsonNode stale = top();

    slack.ok("views.update", "external_id", "x", "hash", hash, "view", modal("B :tada:", id));

    assertThat(titles()).containsExactly("B 🎉");
    assertThat(top().get("blocks")).isEqualTo(stale.get("blocks"));
    assertThat(submit(stale, "Ann").code()).isEqualTo("changed");
    assertThat(
            slack.error("views.update", "external_id", "x", "hash", hash, "view", modal("C", id)))
        .isEqualTo("hash_conflict");
    assertThat(slack.error("views.open", "trigger_id", trigger("tab"), "view", modal("C", id)))
        .isEqualTo("duplicate_external_id");
    slack.ok("views.open", "trigger_id", trigger("other"), "view", modal("C", id));
  }

  @Test
  void shouldStackThreeViewsAndReportClosing() {
    String notify = "'notify_on_close':true,";
    String root = open(notify).get("id").asText();
    slack.ok("views.push", "trigger_id", press(top()), "view", modal("B", ""));
    assertThat(bot.last("/container/view_id")).isEqualTo(root);
    assertThat(bot.last("/actions/0/value")).isEqualTo("hidden");
    slack.ok("views.push", "trigger_id", press(top()), "view", modal("C", notify));
    assertThat(bot.last("/view/previous_view_id")).isEqualTo(root);
    assertThat(slack.error("views.push", "trigger_id", press(top()), "view", modal("D", "")))
        .isEqualTo("push_limit_reached");

    close(false);
    assertThat(titles()).containsExactly("A", "B");
    assertThat(List.of("/type", "/view/title/text", "/is_cleared"))
        .map(bot::last)
        .containsExactly("view_closed", "C", "false");

    bot.ack = () -> null;
    close(true);
    assertThat(titles()).isEmpty();
    assertThat(List.of("/view/id", "/is_cleared")).map(bot::last).containsExactly(root, "true");
  }

  @Test
  void shouldApplyEachResponseAction() {
    open("");
    JsonNode first = top();
    assertThat(respond("push", modal("B", ""))).containsExactly("A", "B");
    assertThat(submit(first, "Ann").code()).isEqualTo("changed");
    assertThat(respond("update", modal("C", ""))).containsExactly("A", "C");
    assertThat(respond("", "null")).containsExactly("A");
    respond("push", modal("B", ""));
    assertThat(respond("clear", "null")).isEmpty();
    assertThat(submit(first, "Ann").status()).isEqualTo(404);

    open("");
    respond("push", modal("B", "'clear_on_close':true,"));
    close(false);
    assertThat(titles()).isEmpty();
  }

  @Test
  void shouldKeepViewUntilTheBotAcceptsIt() {
    open("");
    JsonNode view = top();
    for (String invalid : List.of("", "too long")) {
      assertThat(submit(view, invalid).fieldValues("errors", "control_id"))
          .containsExactly(field(view));
    }
    assertThat(bot.payloads).hasSize(1);

    bot.ack = () -> "{'response_action':'errors','errors':{'name':'Taken','other':'No'}}";
    assertThat(submit(view, "Ann").json().get("errors"))
        .hasToString(
            json(
                "[{'control_id':'%s','message':'Taken'},{'message':'No'}]".formatted(field(view))));
    for (String failure :
        Arrays.asList(null, "{", "{'response_action':'update'}", "{'response_action':'x'}")) {
      bot.ack = () -> failure;
      assertThat(submit(view, "Ann").code()).isEqualTo("bot_failed");
    }

    bot.ack = () -> "OK";
    submit(view, "Ann");
    assertThat(titles()).isEmpty();
    assertThat(bot.last("/view/state/values/name/text/value")).isEqualTo("Ann");
    assertThat(view.at("/blocks/2/element/initial/0").asText()).isEqualTo(room.toString());
    assertThat(bot.last("/response_urls/0/channel_id"))
        .isEqualTo(SlackIds.channel(room, RoomType.GROUP));
  }

  @Test
  void shouldRejectSecondSubmissionAndKeepModalThatOpensBeforeTheAcknowledgment() {
    open("");
    JsonNode view = top();
    List<String> codes = new CopyOnWriteArrayList<>();
    bot.ack =
        () -> {
          codes.add(submit(view, "Ann").code());
          slack.ok("views.open", "trigger_id", bot.last("/trigger_id"), "view", modal("B", ""));
          return "{'response_action':'clear'}";
        };

    submit(view, "Ann");

    assertThat(codes).containsExactly("changed");
    assertThat(titles()).containsExactly("B");
  }

  @Test
  void shouldHoldCallsThatOvertakeTheAcknowledgment() throws Exception {
    open("");
    long id = top().get("view_id").asLong();
    UserId botId = slack.user().userId();
    var store = new ViewStore(api.database, () -> 0, _ -> {});
    var lookup = new ViewLookup(store, ApiFixture.TIMEOUT);
    var byId = new FutureTask<>(() -> lookup.requireById(botId, id));
    var byNewId = new FutureTask<>(() -> lookup.requireByExternalId(botId, "new"));
    var timedOut =
        new FutureTask<>(() -> new ViewLookup(store, Duration.ZERO).requireById(botId, id));
    bot.ack =
        () -> {
          for (var task : List.of(byId, byNewId)) {
            Thread thread = Thread.ofPlatform().start(task);
            await().until(() -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
          }
          timedOut.run();
          return "{'response_action':'update','view':"
              + modal("Loading", "'external_id':'new',")
              + "}";
        };

    submit(top(), "Ann");

    assertThat(List.of(byId.get(), byNewId.get(), timedOut.get()))
        .map(BotView::version)
        .containsExactly(2L, 2L, 1L);
  }

  @Test
  void shouldPublishHomeForOneUser() {
    String home = "/bots/" + slack.user().id() + "/home";
    String user = SlackIds.user(ann.userId());
    String view = json("{'type':'home','blocks':" + BLOCKS + "}");
    assertThat(ann.get(home).text("home_tab")).isEqualTo("false");

    JsonNode id = slack.ok("views.publish", "user_id", user, "view", view).at("/view/id");

    assertThat(slack.ok("views.publish", "user_id", user, "view", view).at("/view/id"))
        .isEqualTo(id);
    assertThat(slack.error("views.publish", "user_id", user, "view", view, "hash", "old"))
        .isEqualTo("hash_conflict");
    assertThat(slack.error("views.publish", "user_id", "U0000000001", "view", view))
        .isEqualTo("user_not_found");
    assertThat(api.createUser().get(home).body())
        .contains("\"home_tab\":true")
        .doesNotContain("view");
    assertThat(api.createGuest().get(home).text("home_tab")).isEqualTo("false");
    JsonNode shown = ann.get(home).json().get("view");
    assertThat(submit(shown, "Ann").status()).isEqualTo(422);
    slack.ok("views.open", "trigger_id", press(shown), "view", modal("A", ""));
    JsonNode modal = top();

    ann.put("/blocks/" + slack.user().id(), Map.of());
    assertThat(titles()).isEmpty();
    assertThat(ann.get(home).body()).doesNotContain("view");
    assertThat(submit(modal, "Ann").status()).isEqualTo(404);
  }

  private static String modal(String title, String fields) {
    return json(
        "{%s'type':'modal','title':{'type':'plain_text','text':'%s'},'submit':{'type':'plain_text','text':'Go'},'blocks':%s}"
            .formatted(fields, title, BLOCKS));
  }

  private String trigger(String tab) {
    ann.post("/rooms/" + room + "/commands?tab_id=" + tab, Map.of("name", "form"));
    return bot.last("/trigger_id");
  }

  private JsonNode open(String fields) {
    return slack
        .ok("views.open", "trigger_id", trigger("tab"), "view", modal("A", fields))
        .get("view");
  }

  /** Presses the view's button, and returns the trigger. */
  private String press(JsonNode view) {
    var action = Map.of("control_id", view.at("/blocks/1/elements/0/id").asText(), "tab_id", "tab");
    assertThat(ann.post(path(view, "actions"), action).status()).isEqualTo(204);
    return bot.last("/trigger_id");
  }

  private TestResponse submit(JsonNode view, String name) {
    return ann.post(
        path(view, "submit"),
        Map.of("version", view.get("version"), "state", Map.of(field(view), List.of(name))));
  }

  private List<String> respond(String action, String view) {
    bot.ack = () -> "{'response_action':'%s','view':%s}".formatted(action, view);
    assertThat(submit(top(), "Ann").body()).isEqualTo("{\"errors\":[]}");
    return titles();
  }

  private void close(boolean all) {
    assertThat(ann.post(path(top(), "close"), Map.of("all", all)).status()).isEqualTo(204);
  }

  private JsonNode top() {
    return ann.get("/views?tab_id=tab").json().get("views").valueStream().toList().getLast();
  }

  private List<String> titles() {
    return ann.get("/views?tab_id=tab").fieldValues("views", "title");
  }

  private static String field(JsonNode view) {
    return view.at("/blocks/0/element/id").asText();
  }

  private static String path(JsonNode view, String action) {
    return "/views/" + view.get("view_id").asText() + "/" + action;
  }
}
