package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.auth.StateSigner;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.integrations.bots.BotProtocol;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.feature.integrations.interactions.BotTickets;
import io.kodama.feature.integrations.interactions.Interaction;
import io.kodama.feature.integrations.interactions.InteractionServices;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.events.SlackBotCaller;
import io.kodama.feature.slack.events.SlackEvents;
import io.kodama.feature.slack.messages.SlackContentParser;
import io.kodama.feature.slack.messages.SlackMessageService;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.slack.SlackControl;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The steps that commands, actions, shortcuts and views share. Thread-safe and blocking. */
public final class SlackInteractions {

  private final CoreServices core;
  private final PublicUrls publicUrls;
  private final InteractionServices services;
  private final SlackBotCaller caller;
  private final ResponseApplier responses;
  private final ResponseUrls urls;
  private final Triggers triggers;

  public SlackInteractions(
      CoreServices core,
      ApiContext api,
      IntegrationsFeature integrations,
      SlackEvents events,
      SlackChannels channels) {
    this.core = core;
    this.publicUrls = api.urls();
    this.services = integrations.interactions();
    this.caller = events.caller(services.calls().client());
    SlackMessageService messages = new SlackMessageService(core, api);
    var ephemeral =
        new SlackEphemeralMessages(
            services.ephemeral(),
            messages,
            new SlackContentParser(core.stores()),
            channels,
            core.clock());
    this.responses =
        new ResponseApplier(core.stores().rooms(), services.access(), messages, ephemeral);
    StateSigner signer = core.accessTokens().signer("kodama-response+jwt");
    this.urls =
        new ResponseUrls(
            new BotTickets<>(
                integrations.bots(),
                signer,
                ResponseTarget.class,
                ResponseUrls.LIFETIME,
                core.clock()),
            responses);
    this.triggers =
        new Triggers(core.accessTokens().signer("kodama-trigger+jwt"), core.ids(), core.clock());
  }

  /** Registers the handler and the routes. Returns this package's Web API methods. */
  public SlackMethods register(ApiContext api) {
    var handler = new SlackInteractionHandler(core.stores(), this, responses);
    services.register(BotProtocol.SLACK, handler);
    api.add(new ActionRoutes(core.stores().messages(), api.access(), services, handler));
    api.add(new ShortcutRoutes(core.stores(), api.access(), services, this, core.clock()));
    api.api().mount(ResponseUrls.BASE, UnaryOperator.identity(), urls);
    return responses.ephemeral();
  }

  /** Returns the bot, or throws 404 unless the user {@linkplain #mayUse may use} it. */
  public Bot requireUsable(UserId user, UserId bot) {
    return services
        .access()
        .bots()
        .find(bot)
        .filter(_ -> mayUse(user, bot))
        .orElseThrow(() -> ApiException.notFound("bot"));
  }

  /** Applies the rule of {@code BotAccess}. */
  public boolean mayUse(UserId user, UserId bot) {
    return services.access().mayUse(user, bot);
  }

  /**
   * Returns the state of a trigger. The caller enforces its single use.
   *
   * @throws SlackException {@code invalid_trigger_id} or {@code expired_trigger_id}
   */
  public Trigger verifyTrigger(UserId bot, String triggerId) {
    return triggers.verify(bot, triggerId);
  }

  public ControlValues values(UserId user, Map<String, SlackControl> controls) {
    return new ControlValues(
        controls, new ChoiceStore(core.database(), user), core.clock().instant());
  }

  /** Counts an interaction against the caller's rate limit, and starts its payload. */
  public ObjectNode begin(
      String type, ApiRequest request, UserId bot, @Nullable String tabId, @Nullable Long viewId) {
    return begin(request, bot, tabId, viewId, null).ofType(type);
  }

  InteractionPayloads begin(
      ApiRequest request,
      UserId bot,
      @Nullable String tabId,
      @Nullable Long viewId,
      @Nullable RoomId room) {
    User user = services.admit(request);
    String trigger =
        triggers.issue(bot, user.userId(), Interaction.checkTabId(tabId), viewId, room);
    return new InteractionPayloads(
        user, bot, publicUrls.baseUrl(request), trigger, core.clock().instant());
  }

  InteractionPayloads payloads(Interaction interaction, UserId bot) {
    User user = interaction.user();
    String trigger =
        triggers.issue(bot, user.userId(), interaction.tabId(), null, interaction.room().roomId());
    return new InteractionPayloads(
        user, bot, interaction.baseUrl(), trigger, core.clock().instant());
  }

  /** As in Slack, a bot does not receive the name of a private room that it is not in. */
  InteractionPayloads.Channel channel(Interaction interaction, UserId bot, ResponseTarget target) {
    Room room = interaction.room();
    String name =
        switch (room.type()) {
          case DIRECT -> "directmessage";
          case CHANNEL -> SlackChannels.nameOf(room);
          case GROUP ->
              services.access().isMember(bot, room.roomId())
                  ? SlackChannels.nameOf(room)
                  : "privategroup";
        };
    return new InteractionPayloads.Channel(
        SlackIds.channel(room), name, urls.issue(interaction.baseUrl(), bot, target));
  }

  /** Returns a {@code response_url} for the caller. Access to the room is checked at each use. */
  public String responseUrl(ApiRequest request, UserId bot, RoomId room) {
    return urls.issue(
        publicUrls.baseUrl(request),
        bot,
        new ResponseTarget(room.value(), request.userId().value(), null, null));
  }

  /** Sends a payload, and returns the body of the acknowledgement. Throws 502 if the bot fails. */
  public String call(UserId bot, UserId user, ObjectNode payload) {
    return services.calls().call(bot, user, () -> caller.interaction(bot, payload));
  }

  String callCommand(UserId bot, UserId user, ObjectNode payload) {
    return services.calls().call(bot, user, () -> caller.command(bot, payload));
  }
}
