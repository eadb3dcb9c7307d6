package io.kodama.feature.slack.events;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Viewer;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackUsers;
import io.kodama.feature.slack.messages.SlackMessageJson;
import io.kodama.feature.slack.socket.BotSockets;
import io.kodama.feature.slack.socket.SocketModeEndpoint;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.CommitMonitor;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.outbound.BoundedHttpClient;
import io.kodama.platform.outbound.EgressPolicy;
import io.kodama.platform.outbound.OutboundSettings;
import io.kodama.platform.outbound.WebhookClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Assembles and schedules the delivery to Slack bots on one API node. */
public final class SlackEvents {

  private static final Job DELIVERY =
      Job.of("slack-events", Duration.ofMillis(100)).skipping(TextKey.SKIPPED_SLACK_EVENT);
  private static final Job RELAY = Job.of("slack-relay", Duration.ofMillis(100));
  private static final Job REVOCATION =
      Job.of("slack-socket-revocation", Duration.ofSeconds(1)).formerly("slack-bots");
  private static final Job CLEANUP = Job.of("slack-cleanup", Duration.ofMinutes(10));

  private final CoreServices core;
  private final BotEventStore store;
  private final BotSockets sockets;
  private final WebhookClient client;
  private final BotEventDeliveries deliveries;
  private final boolean clustered;

  /** Has one entry for each bot that has called this node. */
  private final Map<UserId, String> baseUrls = new ConcurrentHashMap<>();

  private volatile BiConsumer<UserId, ObjectNode> completer = (_, _) -> {};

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
  }

  /** Records the URL at which a bot reaches the server, for the links in that bot's events. */
  public void recordBaseUrl(UserId bot, String baseUrl) {
    baseUrls.put(bot, baseUrl);
  }

  private SlackEventJson formatFor(UserId bot) {
    HttpConfig http = core.config().http();
    String baseUrl = baseUrls.getOrDefault(bot, http.publicUrl().orElse(http.basePath()));
    // The queue holds message events only for bots with the read right.
    Viewer viewer = new Viewer(bot, Credential.NONE, true);
    return new SlackEventJson(
        core.stores().messages(),
        new SlackMessageJson(core.stores(), baseUrl, viewer),
        new SlackUsers(core),
        completer);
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
    messagesTabOpened(user, room);
  }

  /** Lets an assistant greet the user and suggest prompts before the first question. */
  public void messagesTabOpened(UserId user, RoomId room) {
    store.queueGreeting(user, room);
  }

  /**
   * Queues an event for one bot. Returns false unless it is an active Slack bot that subscribes to
   * the event's {@code type}.
   *
   * @param room orders the event after the room's current messages, if the bot may read them
   * @param event stored for up to a day, so it must not contain the text of a message
   */
  public boolean queue(UserId bot, @Nullable RoomId room, ObjectNode event) {
    return store.queuePrepared(bot, room, event);
  }

  /**
   * Sets the step that adds current data to a {@linkplain #queue queued} event before each attempt.
   */
  public void completeWith(BiConsumer<UserId, ObjectNode> completer) {
    this.completer = completer;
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
    CommitMonitor monitor = core.database().commitMonitor();
    monitor.pollQuicklyWhile(
        () -> !monitor.isEmpty("bot_subscriptions") || !sockets.tokenIds().isEmpty());
    core.jobs().process(DELIVERY, core.database(), deliveries);
    core.jobs().onChange(RELAY, core.database().commitMonitor().commits(), this::relay);
    core.jobs()
        .onChange(REVOCATION, core.database().commitMonitor().commits(), sockets::closeRevoked);
    core.jobs().schedule(CLEANUP, this::cleanUp);
  }

  private void relay() {
    deliveries.flushLateAcks();
    sockets.relayCalls();
  }

  private void cleanUp() {
    store.deleteOlderThan(core.clock().instant().minus(BotEvent.MAX_AGE));
    sockets.deleteAbandonedCalls();
  }

  private void stop() {
    try (client) {
      deliveries.flushLateAcks();
    }
  }
}
