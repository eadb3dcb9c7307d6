package io.kodama.feature.slack;

import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.UserId;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient.Response;
import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class SlackMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser admin = scenario.admin();
    ScenarioUser user = scenario.user();
    String marker = scenario.marker();
    ExternalServices services = scenario.services();
    String own = user.createRoom(admin);
    String path = "/rooms/" + own;
    Response created =
        admin.call(
            "POST /admin/bots",
            "{'username':'bot-%1$s','display_name':'%1$s','protocol':'slack','rights':['read','write','rooms'],'commands':[{'name':'%1$s'}]}",
            marker);
    ScenarioUser bot = new ScenarioUser(user.api(), created.text("user_id"), created.text("token"));
    user.call("PUT " + path + "/members/" + bot.id(), "{'role':'member'}");
    bot.post(own, "'content':'Deploy?','buttons':[{'id':'yes','label':'%s'}]", scenario.word());
    bot.call("POST /slack/api/dialog.open", "{}");
    bot.call(
        "POST /slack/api/views.publish",
        "{'user_id':'%s','view':{'type':'home','blocks':[{'type':'section','text':{'type':'mrkdwn','text':'%s'}}]}}",
        SlackIds.user(UserId.parse(user.id()).orElseThrow()),
        marker);
    String channel =
        bot.call("POST /slack/api/conversations.create", "{'name':'alerts'}")
            .body()
            .requiredAt("/channel/id")
            .asText();
    String image =
        "{'type':'image','alt_text':'Chart','image_url':'%s'}"
            .formatted(services.receiver("/chart"));
    String ts =
        bot.call(
                "POST /slack/api/chat.postMessage",
                "{'channel':'%s','blocks':[%s]}",
                channel,
                image)
            .text("ts");
    bot.call(
            "POST /slack/api/chat.scheduleMessage",
            "{'channel':'%s','post_at':%d,'text':'Later','blocks':[{'type':'divider','block_id':'%s'}]}",
            channel,
            MarkerScenario.tomorrow().getEpochSecond(),
            scenario.word())
        .text("scheduled_message_id");
    bot.call(
        "POST /slack/api/agents.sessions.rename",
        "{'channel_id':'%s','thread_ts':'%s','title':'%s'}",
        channel,
        ts,
        scenario.word());
    bot.call(
        "POST /slack/api/chat.postMessage",
        "{'channel':'%s','blocks':[{'type':'section','text':{'type':'mrkdwn','text':'%s'}}]}",
        channel,
        scenario.word());
  }
}
