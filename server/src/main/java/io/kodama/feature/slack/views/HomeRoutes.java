package io.kodama.feature.slack.views;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.feature.integrations.bots.BotFeatures;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.events.SlackEvents;
import io.kodama.feature.slack.interactions.SlackInteractions;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns the tabs of the direct conversation with a bot, and notifies the bot when one is opened.
 */
public record HomeRoutes(
    CoreServices core,
    ViewStore store,
    SlackInteractions interactions,
    SlackEvents events,
    ApiRateLimits limits)
    implements Routes {
  private static final String PATH = "/bots/:user_id/home";
  private static final String EVENT = "app_home_opened";

  /**
   * Creating a direct room reports its Messages tab. A second event would make bots greet twice.
   */
  private static final Duration NEW_ROOM_AGE = Duration.ofSeconds(5);

  private enum Tab {
    HOME,
    MESSAGES
  }

  public record OpenRequest(@Nullable String tab) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record HomeResponse(
      boolean homeTab,
      boolean messagesTabHidden,
      boolean messagesTabReadOnly,
      @Nullable ObjectNode view) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", PATH, Permission.USER_READ, this::get),
        Endpoint.of("POST", PATH, Permission.USER_WRITE, this::open)
            .notAudited(Exemption.CONVERSATION));
  }

  /** Clients do not know a bot's protocol, so any other account has no tabs instead of an error. */
  private ApiResponse get(ApiRequest request) {
    UserId bot = request.userInPath();
    if (!interactions.mayUse(request.userId(), bot)) {
      return ApiResponse.ok(new HomeResponse(false, false, false, null));
    }
    BotFeatures features = interactions.requireUsable(request.userId(), bot).features();
    ObjectNode view =
        store
            .findHome(bot, request.userId())
            .map(home -> home.toClientJson(core.database(), request.viewer()))
            .orElse(null);
    return ApiResponse.ok(
        new HomeResponse(
            features.homeTab() || view != null || store.hasHome(bot),
            features.messagesTabHidden(),
            features.messagesTabReadOnly(),
            view));
  }

  private ApiResponse open(ApiRequest request) {
    Tab tab =
        RequestFields.oneOf(request.body(OpenRequest.class).tab(), "tab", EnumSet.allOf(Tab.class));
    UserId user = request.userId();
    UserId bot = request.userInPath();
    Room room = core.stores().rooms().findDirect(user, bot).orElseThrow(RoomAccess::notFound);
    limits.checkBotInteraction(user);
    boolean isNew = room.createdAt().plus(NEW_ROOM_AGE).isAfter(core.clock().instant());
    if ((tab == Tab.HOME || !isNew) && interactions.mayUse(user, bot)) {
      events.queue(
          bot,
          room.roomId(),
          SlackJson.object()
              .put("type", EVENT)
              .put("user", SlackIds.user(user))
              .put("channel", SlackIds.channel(room))
              .put("tab", ApiJson.wireName(tab)));
    }
    if (tab == Tab.MESSAGES && room.lastSeq() == 0 && interactions.mayUse(user, bot)) {
      events.messagesTabOpened(user, room.roomId());
    }
    return ApiResponse.noContent();
  }

  /** Adds the view at delivery, so that its hash is current and the queue holds no content. */
  void addView(UserId bot, ObjectNode event) {
    if (event.path("type").asText().equals(EVENT) && event.path("tab").asText().equals("home")) {
      SlackIds.parseUser(event.path("user").asText())
          .flatMap(user -> store.findHome(bot, user))
          .ifPresent(view -> event.set("view", view.toSlackJson()));
    }
  }
}
