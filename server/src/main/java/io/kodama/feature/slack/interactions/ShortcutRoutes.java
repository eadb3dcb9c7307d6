package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.feature.integrations.bots.BotFeatures.Shortcut;
import io.kodama.feature.integrations.bots.BotFeatures.ShortcutType;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.interactions.Interaction;
import io.kodama.feature.integrations.interactions.InteractionServices;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists and runs the global and message shortcuts of Slack bots. */
public record ShortcutRoutes(
    CoreStores stores,
    RoomAccess rooms,
    InteractionServices services,
    SlackInteractions interactions,
    InstantSource clock)
    implements Routes {

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ShortcutView(
      UserId userId,
      String botName,
      ShortcutType type,
      String callbackId,
      String name,
      @Nullable String description) {}

  record ShortcutList(List<ShortcutView> shortcuts) {}

  /**
   * @param roomId the room of the message, or for a global shortcut the room that is open
   * @param seq null for a global shortcut
   */
  public record RunRequest(
      @Nullable String callbackId,
      @Nullable String roomId,
      @Nullable Long seq,
      @Nullable String tabId) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/shortcuts", Permission.USER_READ, this::list),
        // A message shortcut passes a message on, so it also needs the read right.
        Endpoint.of("POST", "/bots/:user_id/shortcuts", Permission.USER_READ_WRITE, this::run)
            .audited(Action.MESSAGE_SENT_TO_BOT));
  }

  private ApiResponse list(ApiRequest request) {
    List<ShortcutView> shortcuts = new ArrayList<>();
    for (Bot bot : services.access().listWithShortcuts(request.userId())) {
      for (Shortcut one : bot.features().shortcuts()) {
        shortcuts.add(
            new ShortcutView(
                bot.userId(),
                bot.displayName(),
                one.type(),
                one.callbackId(),
                one.name(),
                one.description()));
      }
    }
    return ApiResponse.ok(new ShortcutList(shortcuts));
  }

  private ApiResponse run(ApiRequest request) {
    RunRequest body = request.body(RunRequest.class);
    String callbackId = RequestFields.required(body.callbackId(), "callback_id");
    Bot bot = interactions.requireUsable(request.userId(), request.userInPath());
    ShortcutType type = body.seq() == null ? ShortcutType.GLOBAL : ShortcutType.MESSAGE;
    if (bot.features().shortcuts().stream()
        .noneMatch(one -> one.type() == type && one.callbackId().equals(callbackId))) {
      throw ApiException.notFound("shortcut");
    }
    ObjectNode payload =
        body.seq() == null
            ? interactions
                .begin(request, bot.userId(), body.tabId(), null, findOpenRoom(request, body))
                .globalShortcut(callbackId)
            : messagePayload(request, bot, body, callbackId, body.seq());
    interactions.call(bot.userId(), request.userId(), payload);
    return ApiResponse.noContent();
  }

  /** The room only preselects a menu, so one that the user has not joined is ignored. */
  private @Nullable RoomId findOpenRoom(ApiRequest request, RunRequest body) {
    return Optional.ofNullable(body.roomId())
        .map(id -> RequestFields.room(id, "room_id"))
        .filter(room -> stores.rooms().findMembership(room, request.userId()).isPresent())
        .orElse(null);
  }

  private ObjectNode messagePayload(
      ApiRequest request, Bot bot, RunRequest body, String callbackId, long seq) {
    RoomId roomId = RequestFields.room(RequestFields.required(body.roomId(), "room_id"), "room_id");
    Room room = rooms.require(roomId, request.userId(), new RoomAction.Respond()).room();
    if (!services.access().mayInteract(bot, roomId, request.userId())) {
      throw ApiException.notAllowed("The bot is banned from this room.");
    }
    Message message =
        ActionRoutes.findMessage(stores.messages(), room, seq)
            .orElseThrow(() -> ApiException.notFound("message"));
    Interaction interaction = services.begin(request, room, body.tabId());
    if (!services.access().isMember(bot.userId(), roomId)) {
      stores
          .audit()
          .add(
              Action.MESSAGE_SENT_TO_BOT
                  .on(bot.userId())
                  .aboutMessage(roomId, message.userId(), seq),
              clock.instant());
    }
    ObjectNode json =
        new SlackMessageJson(stores, interaction.baseUrl(), bot.viewer())
            .toJson(bot.viewer().restrict(message));
    // The target has no message, so that a response cannot replace or delete it.
    ResponseTarget target = ResponseTarget.of(interaction, null, null);
    return interactions
        .payloads(interaction, bot.userId())
        .messageShortcut(interactions.channel(interaction, bot.userId(), target), callbackId, json);
  }
}
