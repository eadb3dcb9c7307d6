package io.kodama.feature.slack.directory;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.feature.rooms.RoomAdminService;
import io.kodama.feature.slack.api.ChannelNameStore;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses the arguments of the methods that manage rooms, and finds owners for new rooms.
 *
 * <p>A bot never owns a room. The first user that is invited to a room that a bot created becomes
 * its owner.
 */
record BotRooms(
    SlackChannels channels, ConversationStore store, RoomAccess access, RoomAdminService admin) {

  /**
   * Returns the {@code name} argument, unless another room that the bot can see has that name.
   *
   * @param current the room's present name, or null
   */
  String requireFreeName(SlackRequest request, @Nullable String current) {
    String text = request.text("name");
    if (text == null) {
      throw new SlackException("invalid_name_required");
    }
    String name;
    try {
      name = RequestFields.roomName(text.replaceFirst("^#", ""));
    } catch (ApiException e) {
      throw new SlackException("invalid_name", e.detail());
    }
    if (current != null
        && ChannelNameStore.normalize(current).equals(ChannelNameStore.normalize(name))) {
      return name;
    }
    ChannelNameStore names = channels.names();
    if (names.findChannel(name).isPresent()
        || !names.listJoined(request.userId(), name).isEmpty()) {
      throw new SlackException("name_taken");
    }
    return name;
  }

  /** Returns the distinct users in the {@code users} argument, in order. All must be active. */
  List<UserProfile> requireUsers(SlackRequest request, int maximum) {
    List<String> texts = request.list("users");
    if (texts.size() > maximum) {
      throw new SlackException("too_many_users", "users must have at most " + maximum + " IDs");
    }
    List<UserId> ids =
        texts.stream()
            .map(text -> SlackIds.parseUser(text).orElseThrow(() -> ApiException.notFound("user")))
            .distinct()
            .toList();
    List<UserProfile> found =
        access.visibility().findProfiles(request.userId(), ids).stream()
            .filter(user -> !user.user().isDeleted() && !user.profile().deactivated())
            .sorted(Comparator.comparingInt(user -> ids.indexOf(user.user().userId())))
            .toList();
    if (found.size() < ids.size()) {
      throw ApiException.notFound("user");
    }
    return found;
  }

  /** Makes an invited member the owner of a room that awaits one. Skips bots and guests. */
  void offerOwnership(SlackRequest request, RoomId room, UserProfile member) {
    if (!member.profile().bot() && !member.profile().guest() && store.claimOwnership(room)) {
      admin.transferOwnership(room, member.user().userId(), request.actor());
    }
  }
}
