package io.kodama.feature.slack.directory;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads conversations. Without the {@code list_channels} right, a bot lists only its own. */
record ConversationMethods(SlackChannels channels, ConversationStore store, RoomStore rooms)
    implements SlackMethods {
  private static final int MAX_LIMIT = 1_000;
  private static final int DEFAULT_LIMIT = 100;

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.listing("conversations.info", BotGrant.LIST_CHANNELS, this::info),
        SlackMethod.listing("conversations.list", BotGrant.LIST_CHANNELS, this::list),
        SlackMethod.listing("conversations.members", BotGrant.LIST_CHANNELS, this::members),
        SlackMethod.listing("users.conversations", BotGrant.LIST_CHANNELS, this::listOfUser));
  }

  private ObjectNode info(SlackRequest request) {
    Room room = channels.requireVisible(request, request.requiredText("channel"));
    return store.require(request.userId(), room.roomId()).toResponse(request);
  }

  private ObjectNode list(SlackRequest request) {
    return page(request, request.hasGrant(BotGrant.LIST_CHANNELS), null);
  }

  /** Lists only rooms that the user shares with the bot, because only members see members. */
  private ObjectNode listOfUser(SlackRequest request) {
    return page(request, false, request.text("user") == null ? null : request.user("user"));
  }

  private ObjectNode page(SlackRequest request, boolean discover, @Nullable UserId member) {
    List<String> types = request.list("types");
    if (!ConversationStore.TYPES.containsAll(types)) {
      throw new SlackException("invalid_types");
    }
    var filter =
        new ConversationStore.Filter(
            types.isEmpty() ? List.of("public_channel") : types,
            request.flag("exclude_archived"),
            discover,
            member);
    Slice<Conversation> page =
        store.list(
            request.userId(), filter, request.cursor(), request.limit(MAX_LIMIT, DEFAULT_LIMIT));
    ObjectNode response = SlackJson.ok();
    response.putArray("channels").addAll(page.items().stream().map(Conversation::toJson).toList());
    return SlackJson.withCursor(response, page.nextCursor());
  }

  private ObjectNode members(SlackRequest request) {
    Room room = channels.requireMember(request, request.requiredText("channel")).room();
    Slice<RoomStore.Member> page =
        rooms.listMembers(room.roomId(), request.cursor(), request.limit(MAX_LIMIT, DEFAULT_LIMIT));
    ObjectNode response = SlackJson.ok();
    ArrayNode members = response.putArray("members");
    page.items().forEach(member -> members.add(SlackIds.user(member.userId())));
    return SlackJson.withCursor(response, page.nextCursor());
  }
}
