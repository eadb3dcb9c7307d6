package io.kodama.core.gateway;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.gateway.call.CallRouter;
import io.kodama.core.gateway.connection.ConnectionDrainer;
import io.kodama.core.gateway.connection.ConnectionRegistry;
import io.kodama.core.gateway.connection.EpochHandler;
import io.kodama.core.gateway.connection.FrameHandlers;
import io.kodama.core.gateway.connection.GatewayConnection;
import io.kodama.core.gateway.connection.HandshakeHandler;
import io.kodama.core.gateway.connection.LongPollingEndpoint;
import io.kodama.core.gateway.connection.SendFrameHandler;
import io.kodama.core.gateway.connection.TypingHandler;
import io.kodama.core.gateway.connection.WebSocketUpgrade;
import io.kodama.core.gateway.live.LiveEventService;
import io.kodama.core.gateway.polling.PollingSessions;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.gateway.rooms.ArchivedRooms;
import io.kodama.core.gateway.rooms.GatewayReconciler;
import io.kodama.core.gateway.rooms.HistoryReader;
import io.kodama.core.gateway.rooms.MessageChangeDispatcher;
import io.kodama.core.gateway.rooms.ReadMarkerHandler;
import io.kodama.core.gateway.rooms.RoomChangeApplier;
import io.kodama.core.gateway.rooms.RoomFeeds;
import io.kodama.core.gateway.rooms.TypingDispatcher;
import io.kodama.core.gateway.userstate.GuestFilter;
import io.kodama.core.gateway.userstate.PresenceSubscriptions;
import io.kodama.core.gateway.userstate.ProfileChangePoller;
import io.kodama.core.gateway.userstate.ProfileSender;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.QueueDelayAdmissionControl;
import io.kodama.core.live.LiveConfig;
import io.kodama.core.relay.GatewayRelay;
import io.kodama.core.store.changes.DatabaseEpochs;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.http.GatewayRequestType;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Metrics;
import io.netty.channel.Channel;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The WebSocket gateway of this process. It is opened once, then drained and closed. Thread-safe
 * unless stated otherwise.
 */
public final class Gateway implements AutoCloseable {

  /** How long after its last stored message a partition is considered to be making progress. */
  private static final Duration PROGRESS_WINDOW = Duration.ofSeconds(1);

  private final GatewayPorts ports;
  private final GatewayConfig config;
  private final GatewayIntervals periods;
  private final WebSocketUpgrade upgrade;
  private final PollingSessions pollingSessions;
  private final LongPollingEndpoint polling;
  private final ConnectionRegistry connections;
  private final FrameHandlers handlers;
  private final EpochHandler epochs;
  private final GatewayReconciler reconciler;
  private final ArchivedRooms archivedRooms;
  private final LiveEventService live;
  private final CallRouter calls;
  private final ChangeLogConsumers consumers;
  private final ProfileChangePoller profilePoller;
  private final DeliveryDispatcher deliveryDispatcher;
  private final ExecutorService virtualThreads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("gateway-", 0).factory());

  /** A platform thread waits for the database with fewer wake-ups than a virtual thread. */
  private final ExecutorService readMarkerThread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("read-markers").daemon().factory());

  private volatile boolean draining;

  /**
   * @param origins the origins that may connect
   * @param serverName the name of this process in {@code welcome}
   */
  public Gateway(
      GatewayPorts ports,
      AccessTokens tokens,
      GatewayConfig config,
      LiveConfig liveLimits,
      AllowedOrigins origins,
      String serverName,
      InstantSource clock,
      Metrics metrics) {
    this(
        ports,
        tokens,
        config,
        liveLimits,
        origins,
        serverName,
        clock,
        metrics,
        GatewayIntervals.DEFAULT);
  }

  Gateway(
      GatewayPorts ports,
      AccessTokens tokens,
      GatewayConfig config,
      LiveConfig liveLimits,
      AllowedOrigins origins,
      String serverName,
      InstantSource clock,
      Metrics metrics,
      GatewayIntervals periods) {
    this.ports = ports;
    this.config = config;
    this.periods = periods;
    upgrade = new WebSocketUpgrade(origins, config.maxFrameBytes());
    connections = new ConnectionRegistry(config.maxConnections(), periods.tick(), clock, metrics);
    pollingSessions = new PollingSessions(ports.inbox().gatewayId(), config.maxFrameBytes());
    polling =
        new LongPollingEndpoint(
            pollingSessions,
            origins,
            config.maxFrameBytes(),
            this::tryAccept,
            this::createConnection);
    RoomFeeds feeds =
        new RoomFeeds(
            ports.inbox(),
            ports.messages(),
            ports.changes(),
            ports.profiles(),
            ports.mentions(),
            periods.feedRetention(),
            virtualThreads,
            metrics);
    MessageChangeDispatcher revisions =
        new MessageChangeDispatcher(ports.changes(), feeds, connections, virtualThreads);
    archivedRooms = new ArchivedRooms(ports.roomChanges());
    live =
        new LiveEventService(
            ports.live(),
            ports.rooms(),
            liveLimits,
            clock,
            virtualThreads,
            metrics::recordEventsDelivered);
    calls =
        new CallRouter(
            ports.calls(), ports.callDirectory(), ports.inbox().gatewayId(), connections::find);
    RoomChangeApplier changes =
        new RoomChangeApplier(
            connections, feeds, ports, archivedRooms, live, calls, virtualThreads);
    QueueDelayAdmissionControl delay =
        new QueueDelayAdmissionControl(
            ports.ingest().partitions(), config.maxQueueDelay(), PROGRESS_WINDOW, System::nanoTime);
    Intake intake =
        new Intake(ports.ingest(), delay, ports.messages(), ports.rules(), clock, metrics.traces());
    GuestFilter guests = new GuestFilter(ports.visibility(), tokens, virtualThreads);
    ProfileSender profiles = new ProfileSender(connections, guests);
    epochs = new EpochHandler(connections, feeds, revisions);
    handlers =
        new FrameHandlers(
            config,
            clock,
            metrics,
            connections,
            feeds,
            new HandshakeHandler(
                ports, tokens, config, serverName, connections, feeds, epochs, virtualThreads),
            new SendFrameHandler(intake, archivedRooms, ports.inbox().gatewayId()),
            new ReadMarkerHandler(
                ports.delivery(), ports.rooms(), ports.receipts(), clock, readMarkerThread),
            new TypingHandler(ports.delivery(), ports.rules(), archivedRooms),
            new HistoryReader(ports, changes, virtualThreads),
            new PresenceSubscriptions(ports.presence(), guests),
            profiles,
            live,
            calls);
    reconciler = new GatewayReconciler(feeds, revisions, ports.roomChanges());
    consumers = ChangeLogConsumers.of(connections, feeds, changes, ports);
    profilePoller = new ProfileChangePoller(ports, profiles);
    tokens.onBecameGuest(
        user -> connections.ofUser(user).forEach(GatewayConnection::recheckWatchedChannels));
    tokens.onDeactivated(connections::disconnectUser);
    deliveryDispatcher =
        new DeliveryDispatcher(
            connections,
            feeds,
            revisions,
            new TypingDispatcher(feeds, ports.rooms(), virtualThreads),
            consumers,
            reconciler,
            delay,
            ports.rules());
    metrics.registerConnections(
        connections,
        ConnectionRegistry::count,
        ConnectionRegistry::totalOpened,
        ConnectionRegistry::outboxBytes,
        all -> feeds.size());
  }

  /** Starts receiving deliveries. Completes when connections can be accepted. */
  public CompletionStage<Void> open(JobRunner jobs) {
    handlers.watches().open();
    live.open(jobs, periods.watchers());
    calls.open();
    reconciler.start(jobs, periods.reconcile());
    RoomChangeFeed log = ports.roomChanges();
    ChangeSignal access = log.changes(RoomChangeFeed.ACCESS);
    jobs.poll(CallRouter.JOB.withInterval(periods.calls()), log.changes("calls"), calls::reconcile);
    jobs.poll(ArchivedRooms.JOB.withInterval(periods.archive()), access, archivedRooms::reconcile);
    consumers.start(jobs, periods.members());
    profilePoller.start(jobs, periods.appearances());
    return ports.inbox().open(deliveryDispatcher);
  }

  /** Starts detecting restores of the database. Call it before the first connection. Blocking. */
  public void detectRestores(DatabaseEpochs source, JobRunner jobs) {
    epochs.start(source, jobs);
  }

  /** Handles a request for {@code /ws}. Call on the connection's event loop. */
  public void handle(HttpServerRequest request) {
    if (GatewayRequestType.of(request) != GatewayRequestType.WEBSOCKET) {
      polling.handle(request);
      return;
    }
    WebSocketUpgrade.HandshakeError fault = upgrade.validate(request);
    if (fault != null) {
      WebSocketUpgrade.reject(request, fault);
    } else if (!tryAccept()) {
      WebSocketUpgrade.reject(
          request,
          new WebSocketUpgrade.HandshakeError(
              503, "This server is not accepting new connections. Try again later."));
    } else {
      upgrade.upgrade(request, this::createConnection, connections::releaseSlot);
    }
  }

  DeliveryDispatcher receiver() {
    return deliveryDispatcher;
  }

  private boolean tryAccept() {
    return !draining && connections.tryReserveSlot();
  }

  /** Lets long polling requests reach their sessions through any gateway of the cluster. */
  public void startRelay(GatewayRelay relay) {
    pollingSessions.startRelay(relay);
  }

  ConnectionRegistry connections() {
    return connections;
  }

  private GatewayConnection createConnection(Channel channel) {
    return connections.create(channel, handlers);
  }

  /**
   * Asks the oldest connections to reconnect, evenly spread over a period. A client that has just
   * reconnected is therefore asked last. One that ignores the request stays connected and is not
   * asked again. Call from one thread at a time.
   *
   * @return the number of connections selected, at most {@code count}
   */
  public int requestReconnects(int count, Duration period) {
    List<GatewayConnection> oldest =
        connections.all().stream()
            .filter(GatewayConnection::isMovable)
            .sorted(Comparator.comparingLong(GatewayConnection::id))
            .limit(count)
            .toList();
    for (int i = 0; i < oldest.size(); i++) {
      GatewayConnection connection = oldest.get(i);
      Duration delay = period.multipliedBy(i).dividedBy(oldest.size());
      connection.requestMove(task -> connection.shard().executeAfter(delay, task));
    }
    return oldest.size();
  }

  /**
   * Rejects new sockets, asks every client to reconnect elsewhere, waits for in-flight messages to
   * be acknowledged, and closes the connections. Blocks for at most {@link GatewayConfig#drain};
   * idempotent.
   */
  public void drain() {
    draining = true;
    new ConnectionDrainer(connections, config.drain()).run();
    pollingSessions.stopRelay();
  }

  /** Closes all connections immediately. Idempotent. */
  @Override
  public void close() {
    draining = true;

    connections.closeAll();
    ports.inbox().close();
    virtualThreads.shutdownNow();
    readMarkerThread.shutdownNow();
  }
}
