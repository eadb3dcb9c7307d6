package io.kodama.feature.slack.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.Api;
import io.kodama.core.store.Profile;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.model.UserId;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.image.DefaultAvatar;
import io.kodama.platform.slack.EmojiNames;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds Slack's user objects. Email addresses, phone numbers and administrator status are details
 * that need the {@code users} right. As in a profile, a bot that is a guest or that the user has
 * blocked sees neither the phone number nor the time zone of the user's device.
 */
public record SlackUsers(CoreServices core) {
  private static final List<Integer> IMAGE_SIZES = List.of(24, 32, 48, 72, 192, 512);

  /** Kodama has no colors for users, but Slack's types require one. */
  private static final String COLOR = "757575";

  private static final int MAX_SMALL_IMAGE_SIZE = 72;
  private static final DateTimeFormatter ZONE_LABEL =
      DateTimeFormatter.ofPattern("zzzz", Locale.ENGLISH);

  /** Returns a user. The caller must check that the bot may see the user. */
  public Optional<ObjectNode> find(UserId bot, UserId user, boolean withDetails, String baseUrl) {
    return toJson(
            bot, core.stores().profiles().findUserProfiles(List.of(user)), withDetails, baseUrl)
        .stream()
        .findFirst();
  }

  /**
   * Returns the given users that the calling bot may see, with the fields that its rights allow.
   */
  public List<ObjectNode> findVisible(SlackRequest request, List<UserId> users, String baseUrl) {
    return toJson(
        request.userId(),
        core.stores().visibility().findProfiles(request.userId(), users),
        request.hasGrant(BotGrant.USERS) && !core.stores().visibility().isGuest(request.userId()),
        baseUrl);
  }

  private List<ObjectNode> toJson(
      UserId bot, List<UserProfile> users, boolean withDetails, String baseUrl) {
    List<UserId> ids = users.stream().map(found -> found.user().userId()).toList();
    var allDetails = new UserDirectoryStore(core.database()).findDetails(bot, ids);
    List<ObjectNode> result = new ArrayList<>();
    for (UserProfile found : users) {
      ObjectNode profile = profileJson(found.user(), found.profile(), baseUrl);
      var details = allDetails.getOrDefault(found.user().userId(), UserDirectoryStore.Details.NONE);
      if (withDetails && !details.hidesContact()) {
        profile.put("phone", text(found.profile(), ProfileField.PHONE));
      }
      if (withDetails && details.email() != null) {
        profile.put("email", details.email());
      }
      ObjectNode json = userJson(found.user(), found.profile(), details).set("profile", profile);
      json.put("is_email_confirmed", profile.has("email"));
      result.add(json.put("is_admin", withDetails && found.user().admin()));
    }
    return result;
  }

  private ObjectNode userJson(User user, Profile profile, UserDirectoryStore.Details details) {
    Profile.WorkingHours hours = profile.workingHours();
    ZoneId deviceZone = details.hidesContact() ? ZoneId.of("UTC") : details.deviceZone();
    ZoneId zone = hours == null ? deviceZone : hours.zone();
    return SlackJson.object()
        .put("id", SlackIds.user(user.userId()))
        .put("team_id", SlackIds.TEAM)
        .put("name", user.username())
        .put("real_name", user.displayName())
        .put("deleted", user.isDeleted() || profile.deactivated())
        .put("color", COLOR)
        .put("who_can_share_contact_card", "NO_ONE")
        .put("is_owner", false)
        .put("is_primary_owner", false)
        .put("is_restricted", profile.guest())
        .put("is_ultra_restricted", false)
        .put("is_bot", profile.bot())
        .put("is_app_user", false)
        .put("updated", details.updatedAt().getEpochSecond())
        .put("locale", Languages.match(details.language()).regionalTag())
        .put("tz", zone.getId())
        .put("tz_label", ZONE_LABEL.format(core.clock().instant().atZone(zone)))
        .put("tz_offset", zone.getRules().getOffset(core.clock().instant()).getTotalSeconds());
  }

  private static ObjectNode profileJson(User user, Profile profile, String baseUrl) {
    Profile.Status status =
        Objects.requireNonNullElse(profile.status(), new Profile.Status(null, null, null));
    String emoji = Objects.requireNonNullElse(status.emoji(), "");
    Instant until = Objects.requireNonNullElse(status.until(), Instant.EPOCH);
    String[] names = user.displayName().split(" ", 2);
    ObjectNode json =
        SlackJson.object()
            .put("team", SlackIds.TEAM)
            .put("real_name", user.displayName())
            .put("real_name_normalized", user.displayName())
            .put("display_name", user.displayName())
            .put("display_name_normalized", user.displayName())
            .put("first_name", names[0])
            .put("last_name", names.length > 1 ? names[1] : "")
            .putNull("fields")
            .put("status_text_canonical", "")
            .put("title", text(profile, ProfileField.JOB_TITLE))
            .put("phone", "")
            .put("skype", "")
            .put("status_text", Objects.requireNonNullElse(status.text(), ""))
            .put(
                "status_emoji",
                emoji.isEmpty()
                    ? ""
                    : EmojiNames.findName(emoji).map(name -> ":" + name + ":").orElse(emoji))
            .put("status_expiration", until.getEpochSecond());
    json.putArray("status_emoji_display_info");
    if (profile.bot()) {
      json.put("bot_id", SlackIds.bot(user.userId()))
          .put("api_app_id", SlackIds.app(user.userId()));
    }
    return json.put("avatar_hash", pictureId(profile))
        .put("is_custom_image", profile.pictureId() != null)
        .setAll(images(profile, baseUrl, IMAGE_SIZES));
  }

  /** Returns an {@code image_N} field for each size, with the avatar or the default image. */
  public static ObjectNode images(Profile profile, String baseUrl, List<Integer> sizes) {
    ObjectNode json = SlackJson.object();
    String url = baseUrl + Api.BASE + "/pictures/" + pictureId(profile);
    for (int size : sizes) {
      json.put(
          "image_" + size, url + (size > MAX_SMALL_IMAGE_SIZE ? "?size=large" : "?size=small"));
    }
    return json;
  }

  private static String text(Profile profile, ProfileField field) {
    return Objects.requireNonNullElse(profile.details().text(field), "");
  }

  private static String pictureId(Profile profile) {
    return Objects.requireNonNullElse(profile.pictureId(), DefaultAvatar.ID);
  }
}
