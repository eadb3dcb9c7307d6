package io.kodama.core.gateway.connection;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.delivery.ConnectionDirective;
import io.kodama.core.gateway.connection.ConnectionState.Identity;
import io.kodama.core.gateway.connection.ConnectionState.Joining;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.gateway.rooms.RoomFeed;
import io.kodama.core.gateway.rooms.RoomFeeds;
import io.kodama.core.presence.Presence.ConnectResult;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.CloseCode;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.core.store.EpochChange;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.capacity.Cancellation;
import io.kodama.platform.capacity.FairShare;
import io.kodama.platform.capacity.OverloadException;
import io.kodama.platform.config.GatewayConfig;
import io.kodama.platform.runtime.RequestBatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the handshake from {@code hello} to {@code welcome}. The token identifies the user and
 * the hello identifies the device, so that one session can serve several tabs.
 *
 * <p>The order of the steps guarantees that there is no gap between syncing up to {@code last_seq}
 * and live delivery. First the connection is registered under its user, so that it receives room
 * changes. Then its rooms are loaded and subscribed to. Then their heads are read. Finally the
 * connection attaches to the rooms on its event loop.
 *
 * <p>Each handshake runs on a virtual thread, with limited concurrency.
 */
public final class HandshakeHandler {

  private static final Logger LOG = LoggerFactory.getLogger(HandshakeHandler.class);
  private static final int MAX_CONCURRENT_HANDSHAKES = 64;

  /**
   * Positions are read in batches. A user with very many rooms delays only the users in the same
   * lane.
   */
  private static final int LANES = 4;

  static final int MAX_WELCOME_ROOMS = 1_000;
  private static final Duration PRESENCE_TIMEOUT = Duration.ofSeconds(3);

  private final GatewayPorts ports;
  private final AccessTokens tokens;
  private final GatewayConfig config;
  private final String serverName;
  private final ConnectionRegistry connections;
  private final RoomFeeds feeds;
  private final EpochHandler epochs;
  private final Executor virtualThreads;

  /** The queue is bounded by the connections, each of which leaves it when it closes. */
  private final FairShare permits =
      new FairShare(
          "handshakes",
          new FairShare.Limits(
              MAX_CONCURRENT_HANDSHAKES,
              MAX_CONCURRENT_HANDSHAKES,
              Integer.MAX_VALUE,
              Integer.MAX_VALUE,
              Joining.TIMEOUT));

  private final FairShare renewals;
  private final List<RequestBatcher<UserId, List<RoomPosition>>> positions;
  private final RequestBatcher<UserId, Boolean> guests;

  public HandshakeHandler(
      GatewayPorts ports,
      AccessTokens tokens,
      GatewayConfig config,
      String serverName,
      ConnectionRegistry connections,
      RoomFeeds feeds,
      EpochHandler epochs,
      Executor virtualThreads) {
    this.ports = ports;
    this.tokens = tokens;
    this.config = config;
    this.serverName = serverName;
    this.connections = connections;
    this.feeds = feeds;
    this.epochs = epochs;
    this.virtualThreads = virtualThreads;
    this.renewals =
        new FairShare(
            "token renewals",
            new FairShare.Limits(
                16, 2, Integer.MAX_VALUE, 16 + config.connectionsPerUser(), Joining.TIMEOUT));
    this.guests =
        new RequestBatcher<>(
            MAX_CONCURRENT_HANDSHAKES,
            _ -> 1,
            users -> users.stream().map(ports.visibility().filterGuests(users)::contains).toList());
    this.positions =
        Stream.generate(
                () ->
                    new RequestBatcher<>(
                        MAX_CONCURRENT_HANDSHAKES, (UserId _) -> 1, ports.rooms()::listPositions))
            .limit(LANES)
            .toList();
  }

  /** Starts the handshake. Call on the event loop. */
  void start(GatewayConnection connection, ClientFrame.Hello hello, Cancellation onClose) {
    virtualThreads.execute(
        () -> {
          try (var _ = onClose.call(() -> permits.acquire(this))) {
            authenticateAndJoin(connection, hello, onClose);
          } catch (OverloadException e) {
            close(connection, CloseCode.TRY_AGAIN_LATER);
          } catch (InterruptedException e) {
            close(connection, CloseCode.RESTARTING);
          } catch (RuntimeException e) {
            LOG.atWarn()
                .addKeyValue("connectionId", connection.id())
                .setCause(e)
                .log("Failed to complete the handshake of a connection");
            close(connection, CloseCode.TRY_AGAIN_LATER);
          }
        });
  }

  /** Renews the token of an open connection. Call on the event loop. */
  void renewToken(GatewayConnection connection, Identity identity, ClientFrame.Hello hello) {
    virtualThreads.execute(
        () -> {
          if (tokens.verify(hello.token()) instanceof Verified.Valid valid
              && valid.userId().equals(identity.userId())
              && hello.deviceId().equals(identity.deviceId())) {
            Identity renewed = identity.withToken(valid);
            connection.shard().execute(() -> connection.renew(renewed));
            virtualThreads.execute(() -> resendWelcome(connection, renewed));
          } else {
            close(connection, CloseCode.NOT_AUTHENTICATED);
          }
        });
  }

  /** Returns whether the token is expired or revoked at the given time. Call on the event loop. */
  boolean isTokenInvalid(Identity identity, Instant time) {
    return !time.isBefore(identity.expiresAt())
        || tokens.isRevoked(identity.credential())
        || !tokens.stillHasRight(identity.userId(), Right.READ);
  }

  /**
   * Returns whether the client may send messages and events, which a read-only bot may not. Call on
   * the event loop.
   */
  boolean mayWrite(Identity identity) {
    return identity.canWrite() && tokens.stillHasRight(identity.userId(), Right.WRITE);
  }

  /** Unregisters a closed connection. Call on the event loop. */
  void unregister(GatewayConnection connection, Session session) {
    connections.unregister(session.userId(), connection);
    ports.presence().disconnect(session);
    ports.receipts().onDisconnected(session.userId());
  }

  /** Builds the welcome. Call on the connection's event loop. */
  ServerFrames.Welcome buildWelcome(
      HandshakeResult joined,
      Function<RoomId, RoomHead> deliveredHead,
      List<ProtocolFeature> features) {
    return buildWelcome(
        joined.identity(),
        joined.rooms().stream()
            .limit(MAX_WELCOME_ROOMS)
            .map(
                room ->
                    new ServerFrames.WelcomeRoom(
                        room.feed().roomId(),
                        deliveredHead.apply(room.feed().roomId()),
                        room.readSeq()))
            .toList(),
        joined.rooms().size() > MAX_WELCOME_ROOMS,
        features);
  }

  private ServerFrames.Welcome buildWelcome(
      Identity identity,
      List<ServerFrames.WelcomeRoom> rooms,
      boolean more,
      List<ProtocolFeature> features) {
    Session session = identity.session();
    return new ServerFrames.Welcome(
        session.userId(),
        session.deviceId(),
        session.id(),
        serverName,
        config.heartbeat(),
        rooms,
        more,
        features);
  }

  private void resendWelcome(GatewayConnection connection, Identity identity) {
    List<RoomPosition> found;
    try (var _ = renewals.acquire(identity.userId())) {
      found = ports.rooms().listPositions(identity.userId());
    } catch (OverloadException e) {
      connection
          .shard()
          .execute(
              () ->
                  connection.sendError(
                      ErrorCode.BUSY,
                      "The token was renewed, but too many renewals wait for their welcome.",
                      ErrorSubject.NONE,
                      Duration.ofSeconds(1)));
      return;
    }
    List<ServerFrames.WelcomeRoom> rooms =
        found.stream()
            .limit(MAX_WELCOME_ROOMS)
            .map(p -> new ServerFrames.WelcomeRoom(p.roomId(), p.head(), p.readSeq()))
            .toList();
    byte[] frame =
        ServerFrames.welcome(
            buildWelcome(identity, rooms, found.size() > MAX_WELCOME_ROOMS, connection.features()));
    connection.shard().execute(() -> connection.sendWelcome(frame));
  }

  private void authenticateAndJoin(
      GatewayConnection connection, ClientFrame.Hello hello, Cancellation onClose)
      throws InterruptedException {
    if (!(tokens.verify(hello.token()) instanceof Verified.Valid valid
        && valid.hasRight(Right.READ))) {
      close(connection, CloseCode.NOT_AUTHENTICATED);
      return;
    }
    boolean guest = guests.submit(valid.userId());
    Session session =
        new Session(valid.userId(), hello.deviceId(), ports.inbox().gatewayId(), connection.id());
    // A connection that its client has abandoned must not replace the device's next one.
    if (onClose.isCancelled() || !connectPresence(connection, session)) {
      return;
    }
    Identity identity = Identity.of(session, valid, guest);
    Map<RoomId, RoomFeed> held = new HashMap<>();
    boolean submitted = false;
    try {
      connections.register(valid.userId(), connection);
      HandshakeResult joined = joinRooms(identity, hello, held);
      connection.shard().execute(() -> finish(connection, joined));
      submitted = true;
    } finally {
      if (!submitted) {
        feeds.release(held.values());
        unregister(connection, session);
      }
    }
  }

  /** Reads the rooms again if the epoch changes meanwhile. */
  private HandshakeResult joinRooms(
      Identity identity, ClientFrame.Hello hello, Map<RoomId, RoomFeed> held)
      throws InterruptedException {
    while (true) {
      long epoch = epochs.current();
      List<HandshakeResult.JoinedRoom> rooms = subscribeToRooms(identity.userId(), held);
      EpochChange change =
          epochs.since(
              hello.epoch(),
              () ->
                  rooms.stream()
                      .limit(MAX_WELCOME_ROOMS)
                      .map(room -> room.feed().roomId())
                      .toList());
      if (change.epoch() == epoch) {
        return new HandshakeResult(identity, rooms, change);
      }
    }
  }

  /** Runs on the connection's event loop. */
  private void finish(GatewayConnection connection, HandshakeResult joined) {
    if (joined.epoch().epoch() != epochs.current()) {
      connection.close(CloseCode.TRY_AGAIN_LATER);
    }
    if (!connection.open(joined)) {
      feeds.release(joined.rooms().stream().map(HandshakeResult.JoinedRoom::feed).toList());
      unregister(connection, joined.identity().session());
    }
  }

  /** Registers the device with presence. The handshake continues if presence is unavailable. */
  private boolean connectPresence(GatewayConnection connection, Session session)
      throws InterruptedException {
    ConnectResult connected;
    try {
      connected =
          ports
              .presence()
              .connect(session)
              .toCompletableFuture()
              .get(PRESENCE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.atWarn()
          .addKeyValue("connectionId", connection.id())
          .log("Presence is unavailable; continuing the connection without it: {}", e.toString());
      return true;
    }
    return switch (connected) {
      case ConnectResult.Live live -> {
        Session replaced = live.replaced();
        if (replaced != null) {
          ports
              .delivery()
              .sendDirective(
                  replaced.gatewayId(), new ConnectionDirective.Replaced(replaced.connectionId()));
        }
        yield true;
      }
      case ConnectResult.TooManyDevices tooMany -> {
        connection
            .shard()
            .execute(
                () -> {
                  connection.sendError(
                      ErrorCode.RATE_LIMITED,
                      "At most "
                          + tooMany.maximum()
                          + " devices can be connected at the same time.",
                      ErrorSubject.NONE,
                      null);
                  connection.close(CloseCode.TRY_AGAIN_LATER);
                });
        yield false;
      }
    };
  }

  /**
   * Returns the user's rooms, retained and subscribed to, with positions read after subscribing.
   * Rooms joined in the meantime are added, and rooms left are released.
   *
   * @param held the feeds currently retained for the connection
   */
  private List<HandshakeResult.JoinedRoom> subscribeToRooms(UserId user, Map<RoomId, RoomFeed> held)
      throws InterruptedException {
    while (true) {
      List<RoomPosition> found = positions.get(Math.floorMod(user.hashCode(), LANES)).submit(user);
      List<RoomId> missing =
          found.stream().map(RoomPosition::roomId).filter(room -> !held.containsKey(room)).toList();
      if (missing.isEmpty()) {
        return withPositions(found, held);
      }
      List<RoomFeed> more = feeds.retain(missing);
      more.forEach(feed -> held.put(feed.roomId(), feed));
      boolean allKnown = more.stream().allMatch(feed -> feed.position() != RoomFeed.UNKNOWN);
      awaitSubscribed(more);
      if (allKnown && more.size() == found.size()) {
        // All rooms were already subscribed to before they were read, so the positions are recent
        // enough.
        return withPositions(found, held);
      }
    }
  }

  private static void awaitSubscribed(List<RoomFeed> feeds) throws InterruptedException {
    CompletableFuture<?>[] subscriptions =
        feeds.stream().map(RoomFeed::subscribed).toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(subscriptions).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("unexpected subscription failure", e);
    }
  }

  private List<HandshakeResult.JoinedRoom> withPositions(
      List<RoomPosition> found, Map<RoomId, RoomFeed> held) {
    List<HandshakeResult.JoinedRoom> rooms = new ArrayList<>(found.size());
    Map<RoomFeed, RoomHead> newest = new HashMap<>();
    Set<RoomId> leftRooms = new HashSet<>(held.keySet());
    for (RoomPosition position : found) {
      RoomFeed feed = held.get(position.roomId());
      if (feed != null) {
        leftRooms.remove(position.roomId());
        newest.put(feed, position.head());
        rooms.add(new HandshakeResult.JoinedRoom(feed, position.head(), position.readSeq()));
      }
    }
    leftRooms.forEach(
        room -> {
          RoomFeed feed = held.remove(room);
          if (feed != null) {
            feeds.release(List.of(feed));
          }
        });
    feeds.initialize(newest);
    return rooms;
  }

  private static void close(GatewayConnection connection, CloseCode code) {
    connection.shard().execute(() -> connection.close(code));
  }
}
