package io.kodama.feature.slack.views;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.store.Viewer;
import io.kodama.feature.linkpreviews.BlockImages;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import org.jspecify.annotations.Nullable;

/**
 * A Home tab, or an open view of a modal.
 *
 * @param rootId the first view of the stack
 * @param submitting whether a submission waits for the bot's acknowledgment
 */
record BotView(
    long id,
    ViewPlacement placement,
    long rootId,
    @Nullable Long previousId,
    long version,
    ViewContent content,
    boolean submitting) {

  UserId bot() {
    return placement.bot();
  }

  UserId user() {
    return placement.user();
  }

  String hash() {
    return id + "." + version;
  }

  boolean hasFlag(String name) {
    return content.source().path(name).asBoolean();
  }

  /** Returns Slack's view object, with an empty state. */
  ObjectNode toSlackJson() {
    ObjectNode json = SlackJson.object().setAll(content.source());
    json.putObject("state").putObject("values");
    return json.put("id", SlackIds.view(id))
        .put("hash", hash())
        .put("root_view_id", SlackIds.view(rootId))
        .put("previous_view_id", previousId == null ? null : SlackIds.view(previousId))
        .put("team_id", SlackIds.TEAM)
        .put("app_installed_team_id", SlackIds.TEAM)
        .put("app_id", SlackIds.app(bot()))
        .put("bot_id", SlackIds.bot(bot()));
  }

  ObjectNode toClientJson(Database database, Viewer reader) {
    ObjectNode shown = content.shown().deepCopy();
    new BlockImages(database).addKeys(shown, reader);
    return SlackJson.object()
        .put("view_id", Long.toString(id))
        .put("root_view_id", Long.toString(rootId))
        .put("user_id", bot().toString())
        .put("version", version)
        .setAll(shown);
  }
}
