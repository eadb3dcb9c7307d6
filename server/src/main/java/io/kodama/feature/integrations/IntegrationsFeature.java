package io.kodama.feature.integrations;

import io.kodama.core.api.CoreStores;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.feature.integrations.bots.BotRoutes;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.integrations.bots.Bots;
import io.kodama.feature.integrations.bots.Programs;
import io.kodama.feature.integrations.incoming.WebhookRoutes;
import io.kodama.feature.integrations.incoming.WebhookStore;
import io.kodama.feature.integrations.incoming.WebhookWriters;
import io.kodama.feature.integrations.incoming.Webhooks;
import io.kodama.feature.integrations.outgoing.Callouts;
import io.kodama.feature.integrations.outgoing.ListenerRoutes;
import io.kodama.feature.integrations.outgoing.ListenerStore;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.Reach;
import java.util.function.Supplier;

/** Incoming webhooks, outgoing webhooks, bots, slash commands and buttons. */
public final class IntegrationsFeature implements Feature {

  private final CoreServices core;
  private final Supplier<Programs> botClient;

  public IntegrationsFeature(CoreServices core) {
    this(core, () -> openBotClient(core));
  }

  public IntegrationsFeature(CoreServices core, Supplier<Programs> botClient) {
    this.core = core;
    this.botClient = botClient;
  }

  public Bots bots() {
    return new Bots(new BotStore(core.database()), core.ids(), core.clock());
  }

  public WebhookWriters incomingWebhookAccounts(ApiContext api) {
    return new WebhookWriters(
        incomingWebhooks(), core.stores().rooms(), api.announcements(), api.news(), core.clock());
  }

  public ListenerStore outgoingWebhooks() {
    return new ListenerStore(core.database());
  }

  @Override
  public void start() {
    core.tokens().addVerifier(bots());
    if (core.hasRole(ServerRole.PUSH)) {
      Callouts dispatcher =
          new Callouts(
              new Callouts.Ports(
                  outgoingWebhooks(), core.stores().messages(), core.stores().changes()),
              new HttpService(),
              new Reach(core.config().push().networks()),
              core.clock());
      core.lifecycle().onStop("outgoing webhooks", dispatcher::close);
      dispatcher.start();
    }
  }

  @Override
  public void registerRoutes(ApiContext api) {
    CoreStores stores = core.stores();
    Webhooks incoming = incomingWebhooks();
    Bots bots = bots();
    api.add(
        new WebhookRoutes(
            stores,
            incoming,
            incomingWebhookAccounts(api),
            api.access(),
            api.sending(),
            api.links(),
            core.clock()));
    api.add(new ListenerRoutes(outgoingWebhooks(), api.access(), core.ids(), core.clock()));
    api.add(new BotRoutes(bots, stores.rooms(), api.arrivals(), core.clock()));
    api.add(
        new ProgramRoutes(
            stores,
            bots,
            incoming,
            botClient.get(),
            api.access(),
            api.sending(),
            api.changes(),
            api.limits(),
            core.clock()));
  }

  private Webhooks incomingWebhooks() {
    return new Webhooks(new WebhookStore(core.database()), core.ids(), core.clock());
  }

  private static Programs openBotClient(CoreServices core) {
    Programs client = new Programs(new Reach(core.config().push().networks()), core.clock());
    core.lifecycle().onStop("the bot client", client::close);
    return client;
  }
}
