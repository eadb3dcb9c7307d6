package io.kodama.core.gateway;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.gateway.live.LiveEvents;
import io.kodama.core.intake.Intake;
import io.kodama.core.intake.QueueDelay;
import io.kodama.core.protocol.CloseCode;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.config.LiveConfig;
import io.kodama.platform.config.Origins;
import io.kodama.platform.telemetry.Metrics;
import io.netty.channel.Channel;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The WebSocket gateway of this process. It is opened once, then drained and closed. Thread-safe
 * unless stated otherwise.
 */
public final class Gateway implements AutoCloseable {

  /** How long after its last stored message a partition is considered to be making progress. */
  private static final Duration STORING = Duration.ofSeconds(1);

  private final GatewayPorts ports;
  private final GatewayConfig config;
  private final WebSocketUpgrade upgrade;
  private final Connections connections;
  private final Handlers handlers;
  private final Reconciler reconciler;
  private final Archive archive;
  private final LiveEvents live;
  private final Departures departures;
  private final Appearances appearances;
  private final Deliveries deliveries;
  private final ExecutorService virtualThreads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("gateway-", 0).factory());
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
      Origins origins,
      String serverName,
      InstantSource clock,
      Metrics metrics) {
    this(ports, tokens, config, liveLimits, origins, serverName, clock, metrics, Periods.DEFAULT);
  }

  Gateway(
      GatewayPorts ports,
      AccessTokens tokens,
      GatewayConfig config,
      LiveConfig liveLimits,
      Origins origins,
      String serverName,
      InstantSource clock,
      Metrics metrics,
      Periods periods) {
    this.ports = ports;
    this.config = config;
    upgrade = new WebSocketUpgrade(origins, config.maxFrameBytes());
    connections = new Connections(config.maxConnections(), periods.tick(), clock, metrics);
    RoomFeeds feeds =
        new RoomFeeds(ports.inbox(), ports.messages(), ports.changes(), virtualThreads, metrics);
    Revisions revisions = new Revisions(ports.changes(), feeds, virtualThreads);
    archive = new Archive(ports.rooms(), periods.archive());
    live =
        new LiveEvents(
            ports.live(),
            ports.rooms(),
            liveLimits,
            periods.watchers(),
            clock,
            virtualThreads,
            metrics::eventsDelivered);
    RoomChanges changes =
        new RoomChanges(
            connections, feeds, ports.rooms(), ports.messages(), archive, live, virtualThreads);
    QueueDelay delay =
        new QueueDelay(
            ports.ingest().partitions(), config.maxQueueDelay(), STORING, System::nanoTime);
    Intake intake = new Intake(ports.ingest(), delay, ports.messages(), clock, metrics.traces());
    handlers =
        new Handlers(
            config,
            clock,
            metrics,
            connections,
            feeds,
            new Joiner(ports, tokens, config, serverName, connections, feeds, virtualThreads),
            new Sender(intake, archive, ports.inbox().gatewayId()),
            new Signals(ports.delivery(), ports.rooms(), ports.receipts(), virtualThreads),
            new History(ports, changes, virtualThreads),
            new Watches(ports.presence()),
            live);
    reconciler =
        new Reconciler(
            connections,
            feeds,
            revisions,
            changes,
            ports.rooms(),
            ports.messages(),
            periods.reconcile());
    departures = new Departures(connections, changes, ports.rooms(), clock, periods.departures());
    appearances = new Appearances(connections, ports.profiles(), periods.appearances());
    tokens.onDeactivated(connections::shutOut);
    deliveries = new Deliveries(connections, feeds, revisions, changes, reconciler, delay);
    metrics.connections(
        connections,
        Connections::count,
        Connections::opened,
        Connections::outboxBytes,
        all -> feeds.size());
  }

  /** Starts receiving deliveries. Completes when connections can be accepted. */
  public CompletionStage<Void> open() {
    handlers.watches().open();
    live.open();
    reconciler.start();
    archive.start();
    departures.start();
    appearances.start();
    return ports.inbox().open(deliveries);
  }

  /** Handles a request for {@code /ws}. Call on the connection's event loop. */
  public void handle(HttpServerRequest request) {
    WebSocketUpgrade.Fault fault = upgrade.fault(request);
    if (fault != null) {
      WebSocketUpgrade.refuse(request, fault);
    } else if (draining || !connections.admit()) {
      WebSocketUpgrade.refuse(
          request, new WebSocketUpgrade.Fault(503, "No more connections here now."));
    } else {
      upgrade.take(request, this::connection, connections::dismiss);
    }
  }

  /** Returns the shards of all event loops that have had a connection. */
  Collection<LoopShard> shards() {
    return connections.shards();
  }

  private Connection connection(Channel channel) {
    LoopShard shard = connections.shard(channel.eventLoop());
    Connection connection = new Connection(connections.newId(), channel, shard, handlers);
    shard.add(connection);
    connections.began(connection);
    return connection;
  }

  /**
   * Rejects new sockets, asks every client to reconnect elsewhere, waits for in-flight messages to
   * be acknowledged, and closes the connections. Blocks for at most {@link GatewayConfig#drain};
   * idempotent.
   */
  public void drain() {
    draining = true;
    new Drain(connections, config.drain()).run();
  }

  /** Closes all connections immediately. Idempotent. */
  @Override
  public void close() {
    draining = true;
    reconciler.close();
    live.close();
    archive.close();
    departures.close();
    appearances.close();
    connections
        .shards()
        .forEach(
            shard -> {
              shard.execute(() -> shard.forEach(c -> c.close(CloseCode.RESTARTING)));
              shard.stop();
            });
    ports.inbox().close();
    virtualThreads.shutdownNow();
  }
}
