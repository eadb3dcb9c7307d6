package io.kodama.feature.slack.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.Api;
import io.kodama.core.store.Profile;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.model.UserId;
import io.kodama.platform.slack.EmojiNames;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds Slack's user objects. Email addresses and administrator status are details that need the
 * {@code users} right.
 */
public record SlackUsers(CoreServices core) {
  private static final List<Integer> IMAGE_SIZES = List.of(24, 32, 48, 72, 192, 512);
  private static final int MAX_SMALL_IMAGE_SIZE = 72;

  /** Returns a user, without avatar URLs. The caller must check that the bot may see the user. */
  public Optional<ObjectNode> find(UserId user, boolean withDetails) {
    return toJson(core.stores().profiles().findUserProfiles(List.of(user)), withDetails, null)
        .stream()
        .findFirst();
  }

  /**
   * Returns the given users that the calling bot may see, with the fields that its rights allow.
   */
  public List<ObjectNode> findVisible(SlackRequest request, List<UserId> users, String baseUrl) {
    return toJson(
        core.stores().visibility().findProfiles(request.userId(), users),
        request.hasGrant(BotGrant.USERS) && !core.stores().visibility().isGuest(request.userId()),
        baseUrl);
  }

  private List<ObjectNode> toJson(
      List<UserProfile> users, boolean withDetails, @Nullable String baseUrl) {
    List<UserId> ids = users.stream().map(found -> found.user().userId()).toList();
    Map<UserId, String> emails =
        withDetails ? new UserDirectoryStore(core.database()).findEmails(ids) : Map.of();
    List<ObjectNode> result = new ArrayList<>();
    for (UserProfile found : users) {
      ObjectNode profile = profileJson(found.user(), found.profile(), baseUrl);
      String email = emails.get(found.user().userId());
      if (email != null) {
        profile.put("email", email);
      }
      ObjectNode json = userJson(found.user(), found.profile()).set("profile", profile);
      result.add(json.put("is_admin", withDetails && found.user().admin()));
    }
    return result;
  }

  private ObjectNode userJson(User user, Profile profile) {
    Profile.WorkingHours hours = profile.workingHours();
    ZoneId zone = hours == null ? ZoneId.of("UTC") : hours.zone();
    return SlackJson.object()
        .put("id", SlackIds.user(user.userId()))
        .put("team_id", SlackIds.TEAM)
        .put("name", user.username())
        .put("real_name", user.displayName())
        .put("deleted", user.isDeleted() || profile.deactivated())
        .put("is_owner", false)
        .put("is_primary_owner", false)
        .put("is_restricted", profile.guest())
        .put("is_ultra_restricted", false)
        .put("is_bot", profile.bot())
        .put("is_app_user", false)
        .put("tz", zone.getId())
        .put("tz_offset", zone.getRules().getOffset(core.clock().instant()).getTotalSeconds());
  }

  private static ObjectNode profileJson(User user, Profile profile, @Nullable String baseUrl) {
    Profile.Status status =
        Objects.requireNonNullElse(profile.status(), new Profile.Status(null, null, null));
    String emoji = Objects.requireNonNullElse(status.emoji(), "");
    Instant until = Objects.requireNonNullElse(status.until(), Instant.EPOCH);
    ObjectNode json =
        SlackJson.object()
            .put("team", SlackIds.TEAM)
            .put("real_name", user.displayName())
            .put("real_name_normalized", user.displayName())
            .put("display_name", user.displayName())
            .put("display_name_normalized", user.displayName())
            .put("status_text", Objects.requireNonNullElse(status.text(), ""))
            .put(
                "status_emoji",
                emoji.isEmpty()
                    ? ""
                    : EmojiNames.findName(emoji).map(name -> ":" + name + ":").orElse(emoji))
            .put("status_expiration", until.getEpochSecond());
    if (profile.bot()) {
      json.put("bot_id", SlackIds.bot(user.userId()))
          .put("api_app_id", SlackIds.app(user.userId()));
    }
    if (baseUrl != null && profile.pictureId() != null) {
      String url = baseUrl + Api.BASE + "/pictures/" + profile.pictureId();
      for (int size : IMAGE_SIZES) {
        json.put(
            "image_" + size, url + (size > MAX_SMALL_IMAGE_SIZE ? "?size=large" : "?size=small"));
      }
    }
    return json;
  }
}
