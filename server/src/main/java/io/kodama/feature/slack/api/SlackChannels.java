package io.kodama.feature.slack.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.rooms.RoomCreator;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves the {@code channel} argument: an ID, a name with or without "#", or a user ID for a
 * direct room. A private room of which the bot is not a member appears not to exist.
 */
public record SlackChannels(
    RoomStore rooms, RoomAccess access, RoomCreator creator, ChannelNameStore names) {
  /** Returns a name for any room, including those that have none in Kodama. */
  public static String nameOf(Room room) {
    String name = room.name();
    if (name != null) {
      return name;
    }
    return room.type() == RoomType.DIRECT ? "directmessage" : "mpdm-" + room.roomId();
  }

  /** Returns the fields of a conversation object that are the same for every bot. */
  public static ObjectNode toJson(Room room) {
    boolean direct = room.type() == RoomType.DIRECT;
    boolean mpim = room.isGroupMessage();
    return SlackJson.object()
        .put("id", SlackIds.channel(room))
        .put("context_team_id", SlackIds.TEAM)
        .put("created", room.createdAt().getEpochSecond())
        .put("is_channel", !direct && !mpim)
        .put("is_group", false)
        .put("is_im", direct)
        .put("is_mpim", mpim)
        .put("is_private", room.type() != RoomType.CHANNEL)
        .put("is_archived", room.archived())
        .put("is_frozen", false)
        .put("is_general", false)
        .put("is_shared", false)
        .put("is_ext_shared", false)
        .put("is_pending_ext_shared", false)
        .put("is_org_shared", false);
  }

  /**
   * Returns the bot's membership, or throws {@code channel_not_found} or {@code not_in_channel}.
   */
  public Membership requireMember(SlackRequest request, String channel) {
    return findMembership(request, channel).orElseThrow(() -> notInChannel(request, channel));
  }

  /**
   * Like {@link #requireMember}, but also admits a bot with {@link BotGrant#POST_PUBLIC}. Use it
   * only for the bot's own messages.
   */
  public Membership requireAuthor(SlackRequest request, String channel) {
    return findMembership(request, channel)
        .or(() -> rooms.findOutsider(requirePublic(request, channel).roomId(), request.userId()))
        .orElseThrow(() -> notInChannel(request, channel));
  }

  /** Like {@link #requireAuthor}, but opens the direct room for a user ID. */
  public Membership requirePostable(SlackRequest request, String channel) {
    return SlackIds.parseUser(channel).isPresent()
        ? requireDestination(request, channel)
        : requireAuthor(request, channel);
  }

  private SlackException notInChannel(SlackRequest request, String channel) {
    requirePublic(request, channel);
    return new SlackException("not_in_channel", "Add the bot to the channel first.");
  }

  /** Like {@link #requireMember}, but opens the direct room for a user ID. */
  public Membership requireDestination(SlackRequest request, String channel) {
    Optional<UserId> user = SlackIds.parseUser(channel);
    if (user.isEmpty()) {
      return requireMember(request, channel);
    }
    return findMembership(request, channel).orElseGet(() -> openDirect(request, user.get()));
  }

  /** Returns a room of the bot or a public channel. */
  public Room requireVisible(SlackRequest request, String channel) {
    return findMembership(request, channel)
        .map(Membership::room)
        .orElseGet(() -> requirePublic(request, channel));
  }

  /** Checks an action for which the bot uses {@link BotGrant#ROOMS}. */
  public void authorize(SlackRequest request, Room room, RoomAction action) {
    try {
      access.guard().require(room, request.userId(), ActingAs.MANAGING_BOT, action);
    } catch (ApiException problem) {
      throw SlackException.translateRule(problem);
    }
  }

  /** Returns the bot's room in the {@code channel} argument, if it may perform the action there. */
  public Room requireManaged(SlackRequest request, RoomAction action) {
    Room room = requireMember(request, request.requiredText("channel")).room();
    authorize(request, room, action);
    return room;
  }

  /** Opens a direct room, which needs the {@code start_direct} right. */
  public Membership openDirect(SlackRequest request, UserId user) {
    request.requireGrant(BotGrant.START_DIRECT);
    if (user.equals(request.userId())) {
      throw new SlackException("cannot_dm_bot");
    }
    Room room =
        switch (creator.openDirect(request.userId(), user)) {
          case CreateResult.New created -> created.room();
          case CreateResult.Existing existing -> existing.room();
          case CreateResult.UnknownUsers _ -> throw RoomAccess.notFound();
        };
    return access.requireMember(room.roomId(), request.userId());
  }

  private Optional<Membership> findMembership(SlackRequest request, String channel) {
    UserId bot = request.userId();
    Optional<RoomId> id =
        SlackIds.parseChannel(channel)
            .or(
                () ->
                    SlackIds.parseUser(channel)
                        .flatMap(user -> rooms.findDirect(bot, user))
                        .map(Room::roomId));
    // An ID never matches a name, or a user could divert messages by naming a room after the ID.
    if (id.isPresent() || SlackIds.parseUser(channel).isPresent()) {
      return id.flatMap(room -> rooms.findMembership(room, bot));
    }
    List<Membership> matches =
        names.listJoined(bot, withoutHash(channel)).stream()
            .flatMap(room -> rooms.findMembership(room, bot).stream())
            .toList();
    if (matches.size() > 1 && !matches.getLast().room().archived()) {
      throw new SlackException(
          "channel_not_found", "Several rooms of this bot have this name. Use the channel ID.");
    }
    return matches.stream().findFirst();
  }

  private Room requirePublic(SlackRequest request, String channel) {
    Optional<RoomId> id = SlackIds.parseChannel(channel);
    if (id.isEmpty()
        && SlackIds.parseUser(channel).isEmpty()
        && Stream.of(BotGrant.LIST_CHANNELS, BotGrant.JOIN_CHANNELS, BotGrant.POST_PUBLIC)
            .anyMatch(request::hasGrant)) {
      List<Room> matches =
          names.listChannels(withoutHash(channel)).stream()
              .flatMap(room -> rooms.find(room).stream())
              .toList();
      // Otherwise a user could divert a bot's messages by creating a second channel of the name.
      if (request.hasGrant(BotGrant.POST_PUBLIC)
          && matches.size() > 1
          && !matches.getLast().archived()) {
        throw new SlackException(
            "channel_not_found", "Several channels have this name. Use the channel ID.");
      }
      id = matches.stream().findFirst().map(Room::roomId);
    }
    return access.requireChannel(id.orElseThrow(RoomAccess::notFound), request.userId());
  }

  private static String withoutHash(String name) {
    return name.startsWith("#") ? name.substring(1) : name;
  }
}
