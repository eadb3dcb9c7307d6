package io.kodama.feature.integrations.interactions;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.BotProtocol;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The services for interactions in an API process, and the handler of each protocol. */
public final class InteractionServices {

  private final BotCalls calls;
  private final EphemeralMessageService ephemeral;
  private final KodamaInteractionHandler kodama;
  private final Map<BotProtocol, InteractionHandler> handlers = new ConcurrentHashMap<>();

  public InteractionServices(CoreServices core, ApiContext api, BotService bots, BotClient client) {
    this.calls = new BotCalls(client, core.metrics());
    this.ephemeral = new EphemeralMessageService(core, api, bots);
    this.kodama =
        new KodamaInteractionHandler(
            calls,
            api.access(),
            api.messageSubmitter(),
            api.messageChanges(),
            ephemeral,
            core.clock());
    handlers.put(BotProtocol.KODAMA, kodama);
  }

  public BotCalls calls() {
    return calls;
  }

  public EphemeralMessageService ephemeral() {
    return ephemeral;
  }

  public KodamaInteractionHandler kodama() {
    return kodama;
  }

  /** Adds the handler of a protocol that another feature implements. Call during start-up. */
  public void register(BotProtocol protocol, InteractionHandler handler) {
    handlers.put(protocol, handler);
  }

  public InteractionHandler handlerFor(Bot bot) {
    return Objects.requireNonNull(handlers.get(bot.protocol()), "the protocol has no handler");
  }
}
