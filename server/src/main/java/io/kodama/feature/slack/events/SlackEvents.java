package io.kodama.feature.slack.events;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.outgoing.LeaseDispatcher;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackUsers;
import io.kodama.feature.slack.events.BotEventStore.Lease;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.feature.slack.socket.BotSockets;
import io.kodama.feature.slack.socket.SocketModeEndpoint;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.OutboundSettings;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Assembles and schedules the delivery to Slack bots on one API node. While the node has no bot to
 * serve, it runs one query per second.
 */
public final class SlackEvents {

  private static final String JOB_NAME = "slack-events";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration BOT_CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(10);
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

  private final CoreServices core;
  private final BotEventStore store;
  private final BotSockets sockets;
  private final WebhookClient client;
  private final BotEventDeliveries deliveries;
  private final LeaseDispatcher<Lease> dispatcher;
  private final boolean clustered;

  /** Has one entry for each bot that has called this node. */
  private final Map<UserId, String> baseUrls = new ConcurrentHashMap<>();

  private volatile boolean hasHttpBots;

  public SlackEvents(CoreServices core) {
    this.core = core;
    this.clustered = core.config().composition() == Composition.CLUSTER;
    this.store = new BotEventStore(core.database());
    this.sockets = new BotSockets(core.database(), clustered);
    this.client =
        new WebhookClient(
            new BoundedHttpClient(SlackBotCaller.TIMEOUT),
            new EgressPolicy(core.config().get(OutboundSettings.ALLOWED_NETWORKS)),
            core.clock());
    this.deliveries = new BotEventDeliveries(core, this::formatFor, client, sockets);
    this.dispatcher = new LeaseDispatcher<>(JOB_NAME, deliveries);
  }

  /** Records the URL at which a bot reaches the server, for the links in that bot's events. */
  public void recordBaseUrl(UserId bot, String baseUrl) {
    baseUrls.put(bot, baseUrl);
  }

  private SlackEventJson formatFor(UserId bot) {
    HttpConfig http = core.config().http();
    String baseUrl = baseUrls.getOrDefault(bot, http.publicUrl().orElse(http.basePath()));
    return new SlackEventJson(
        core.stores().messages(),
        new SlackMessageJson(core.stores(), baseUrl),
        new SlackUsers(core));
  }

  /** Returns a caller that does not share the HTTP client of event deliveries. */
  public SlackBotCaller caller(BotClient botClient) {
    return new SlackBotCaller(store, botClient.http(), sockets, core.clock());
  }

  /** Serves the WebSocket of Socket Mode, and returns the method that issues its URLs. */
  public SlackMethods mountSocketMode(ApiContext api, BotService bots) {
    SocketModeEndpoint endpoint =
        new SocketModeEndpoint(core, api.urls(), bots, sockets, this::resendUnacknowledged);
    api.api().mountHandler(SocketModeEndpoint.PATH, endpoint::connect);
    return endpoint;
  }

  private void resendUnacknowledged(UserId bot) {
    deliveries.flushLateAcks();
    store.restartRetries(bot);
  }

  /** Queues {@code app_home_opened} if the other member of a direct room is a Slack bot. */
  public void directRoomOpened(UserId user, RoomId room) {
    store.queueOpened(user, room);
  }

  public void start() {
    core.metrics().register(BotEventOutcome.ATTEMPTS); // exposed by every process
    if (!core.hasRole(ServerRole.API)) {
      return;
    }
    if (!clustered) {
      store.releaseAll(); // only a crashed predecessor can hold a lease
    }
    core.lifecycle().onStop("the delivery to Slack bots", this::stop);
    schedule("slack-bots", BOT_CHECK_INTERVAL, this::checkBots);
    schedule(JOB_NAME, POLL_INTERVAL, this::poll);
    schedule("slack-cleanup", CLEANUP_INTERVAL, this::cleanUp);
  }

  private void schedule(String name, Duration interval, Runnable step) {
    PeriodicTask task = new PeriodicTask(name, interval, step);
    core.lifecycle().onStop(name, task::close);
    task.start();
  }

  private void checkBots() {
    hasHttpBots = store.hasHttpBots();
    sockets.closeRevoked();
  }

  private void poll() {
    deliveries.flushLateAcks();
    boolean mayHaveWork = hasHttpBots || !sockets.tokenIds().isEmpty();
    while (mayHaveWork) {
      sockets.relayCalls();
      mayHaveWork = dispatcher.dispatch();
    }
  }

  private void cleanUp() {
    store.deleteOlderThan(core.clock().instant().minus(BotEvent.MAX_AGE));
    sockets.deleteAbandonedCalls();
  }

  private void stop() throws InterruptedException {
    try (client;
        dispatcher) {
      dispatcher.drain(DRAIN_TIMEOUT);
      deliveries.flushLateAcks();
    }
  }
}
