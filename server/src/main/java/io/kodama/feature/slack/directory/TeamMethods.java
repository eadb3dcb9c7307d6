package io.kodama.feature.slack.directory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Exemption;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.store.Right;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.feature.slack.api.SlackUsers;
import java.util.List;
import java.util.Objects;

/** Describes the workspace and its bots. */
record TeamMethods(CoreServices core, PublicUrls urls) implements SlackMethods {
  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("auth.test", this::identify).notAudited(Exemption.READ_ONLY),
        SlackMethod.of("team.info", this::team).notAudited(Exemption.READ_ONLY),
        SlackMethod.of("emoji.list", Right.READ, this::listEmoji),
        SlackMethod.of("bots.info", this::bot).notAudited(Exemption.READ_ONLY));
  }

  private ObjectNode identify(SlackRequest request) {
    User bot = core.stores().users().find(request.userId()).orElseThrow(ApiException::userDeleted);
    return SlackJson.ok()
        .put("url", urls.baseUrl(request.http()) + "/")
        .put("team", core.teamSettings().current().name())
        .put("team_id", SlackIds.TEAM)
        .put("user", bot.username())
        .put("user_id", SlackIds.user(bot.userId()))
        .put("bot_id", SlackIds.bot(bot.userId()))
        .put("app_id", SlackIds.app(bot.userId()))
        .put("is_enterprise_install", false);
  }

  private ObjectNode team(SlackRequest request) {
    String id = request.text("team");
    if (id != null && !id.equals(SlackIds.TEAM)) {
      throw new SlackException("team_not_found");
    }
    ObjectNode team =
        SlackJson.object()
            .put("id", SlackIds.TEAM)
            .put("name", core.teamSettings().current().name())
            .put("url", urls.baseUrl(request.http()) + "/")
            .put("domain", SlackIds.teamDomain(urls.baseUrl(request.http())))
            .put("email_domain", "");
    team.putObject("icon").put("image_default", true);
    return SlackJson.ok().set("team", team);
  }

  private ObjectNode bot(SlackRequest request) {
    String own = SlackIds.bot(request.userId());
    String id = Objects.requireNonNullElse(request.text("bot"), own);
    if (!id.equals(own)) {
      request.requireRight(Right.READ);
    }
    UserProfile found =
        core
            .stores()
            .visibility()
            .findProfiles(request.userId(), SlackIds.parseBot(id).stream().toList())
            .stream()
            .filter(user -> user.profile().bot())
            .findFirst()
            .orElseThrow(() -> new SlackException("bot_not_found"));
    User user = found.user();
    ObjectNode bot =
        SlackJson.object()
            .put("id", id)
            .put("name", user.displayName())
            .put("user_id", SlackIds.user(user.userId()))
            .put("app_id", SlackIds.app(user.userId()))
            .put("deleted", user.isDeleted() || found.profile().deactivated());
    bot.set(
        "icons",
        SlackUsers.images(found.profile(), urls.baseUrl(request.http()), List.of(36, 48, 72)));
    return SlackJson.ok().set("bot", bot);
  }

  private ObjectNode listEmoji(SlackRequest request) {
    String images = urls.baseUrl(request.http()) + Api.BASE + "/emoji/pictures/";
    ObjectNode byName = SlackJson.object();
    new CustomEmojiStore(core.database())
        .list()
        .forEach(emoji -> byName.put(emoji.name().text(), images + emoji.pictureId()));
    return SlackJson.ok().set("emoji", byName);
  }
}
