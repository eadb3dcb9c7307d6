package io.kodama.feature.integrations;

import io.kodama.core.api.CoreStores;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.IntegrationRequests;
import io.kodama.core.rules.BackendSettings;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.BotRoutes;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.integrations.incoming.IncomingWebhookRoutes;
import io.kodama.feature.integrations.incoming.IncomingWebhookService;
import io.kodama.feature.integrations.incoming.IncomingWebhookStore;
import io.kodama.feature.integrations.incoming.WebhookSenderResolver;
import io.kodama.feature.integrations.interactions.EphemeralMessageRoutes;
import io.kodama.feature.integrations.interactions.InteractionServices;
import io.kodama.feature.integrations.outgoing.ManagedRoomWatcher;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookDispatcher;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookRoutes;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore;
import io.kodama.feature.integrations.outgoing.WebhookOutcome;
import io.kodama.feature.linkpreviews.LinkPreviewsFeature;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.http.IntegrationType;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.OutboundSettings;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Incoming webhooks, outgoing webhooks, bots, slash commands and buttons. */
@DependsOn(LinkPreviewsFeature.class)
public final class IntegrationsFeature implements Feature {

  private final CoreServices core;
  private final Supplier<BotClient> botClient;
  private @Nullable InteractionServices interactions;

  public IntegrationsFeature(CoreServices core) {
    this(core, () -> openBotClient(core));
  }

  public IntegrationsFeature(CoreServices core, Supplier<BotClient> botClient) {
    this.core = core;
    this.botClient = botClient;
  }

  public BotService bots() {
    return new BotService(new BotStore(core.database()), core.ids(), core.clock());
  }

  /** Available after {@link #registerRoutes}. */
  public InteractionServices interactions() {
    return Objects.requireNonNull(interactions, "the routes are not registered yet");
  }

  public WebhookSenderResolver incomingWebhookAccounts(ApiContext api) {
    return new WebhookSenderResolver(
        incomingWebhooks(),
        core.stores().rooms(),
        core.stores().guard(),
        api.roomChanges(),
        api.membershipNotifier(),
        core.clock());
  }

  public OutgoingWebhookStore outgoingWebhooks() {
    return new OutgoingWebhookStore(
        core.database(), core.config().get(BackendSettings.GROUP).webhook().orElse(null));
  }

  @Override
  public void start() {
    core.accessTokens().addVerifier(bots());
    core.metrics().register(WebhookOutcome.ATTEMPTS); // exposed by every process
    if (core.hasRole(ServerRole.PUSH)) {
      OutgoingWebhookDispatcher dispatcher =
          new OutgoingWebhookDispatcher(
              new OutgoingWebhookDispatcher.Ports(
                  outgoingWebhooks(),
                  core.stores().messages(),
                  core.stores().changes(),
                  core.metrics()),
              new BoundedHttpClient(),
              new EgressPolicy(core.config().get(OutboundSettings.ALLOWED_NETWORKS)),
              core.clock());
      core.lifecycle().onStop("outgoing webhooks", dispatcher::close);
      core.jobs().process(OutgoingWebhookDispatcher.JOB, core.database(), dispatcher);
      if (outgoingWebhooks().backend() != null) {
        core.jobs()
            .onChange(
                ManagedRoomWatcher.JOB,
                core.database().commitMonitor().changes(RoomChangeFeed.ROOMS),
                new ManagedRoomWatcher(outgoingWebhooks(), core.clock())::runOnce);
      }
    }
  }

  @Override
  public void registerRoutes(ApiContext api) {
    CoreStores stores = core.stores();
    IncomingWebhookService incoming = incomingWebhooks();
    BotService bots = bots();
    api.api()
        .addIntegration(
            IntegrationRequests.Rule.matching(
                "POST " + Api.BASE + "/webhooks/[^/]+/?", IntegrationType.WEBHOOKS));
    api.add(
        new IncomingWebhookRoutes(
            stores,
            incoming,
            incomingWebhookAccounts(api),
            api.access(),
            api.messageSubmitter(),
            api.urls(),
            core.metrics(),
            core.clock()));
    api.add(new OutgoingWebhookRoutes(outgoingWebhooks(), api.access(), core.ids(), core.clock()));
    api.add(new BotRoutes(bots, stores.rooms(), api.membershipPublisher(), core.clock()));
    interactions = new InteractionServices(core, api, bots, botClient.get());
    api.add(new EphemeralMessageRoutes(interactions.ephemeral(), bots, api.access()));
    api.add(new BotInteractionRoutes(stores, bots, incoming, interactions, api.access()));
  }

  private IncomingWebhookService incomingWebhooks() {
    return new IncomingWebhookService(
        new IncomingWebhookStore(core.database()), core.ids(), core.clock());
  }

  private static BotClient openBotClient(CoreServices core) {
    BotClient client =
        new BotClient(
            new EgressPolicy(core.config().get(OutboundSettings.ALLOWED_NETWORKS)), core.clock());
    core.lifecycle().onStop("the bot client", client::close);
    return client;
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(BotStore.DELETE, IncomingWebhookStore.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(BotStore.DELETE_REVOKED_TOKENS);
  }
}
