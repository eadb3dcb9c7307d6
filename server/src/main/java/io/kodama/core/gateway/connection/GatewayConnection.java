package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.connection.ConnectionState.AwaitingHello;
import io.kodama.core.gateway.connection.ConnectionState.Closing;
import io.kodama.core.gateway.connection.ConnectionState.Identity;
import io.kodama.core.gateway.connection.ConnectionState.Joining;
import io.kodama.core.gateway.connection.ConnectionState.Open;
import io.kodama.core.gateway.live.LiveConnection;
import io.kodama.core.gateway.live.LiveSession;
import io.kodama.core.gateway.rooms.HistoryQueue;
import io.kodama.core.gateway.rooms.RoomConnection;
import io.kodama.core.gateway.rooms.RoomSubscriptions;
import io.kodama.core.gateway.socket.BufferMeter;
import io.kodama.core.gateway.socket.ConnectionRateLimits;
import io.kodama.core.gateway.socket.ProtocolConnection;
import io.kodama.core.gateway.socket.SocketWriter;
import io.kodama.core.gateway.userstate.PresenceSubscription;
import io.kodama.core.gateway.userstate.ProfileSubscription;
import io.kodama.core.gateway.userstate.UserConnection;
import io.kodama.core.intake.SubmissionQueue;
import io.kodama.core.presence.Presence.Session;
import io.kodama.core.protocol.ClientFrame;
import io.kodama.core.protocol.CloseCode;
import io.kodama.core.protocol.ErrorCode;
import io.kodama.core.protocol.ProtocolFeature;
import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.Viewer;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: its state machine ({@link ConnectionState}) and subscriptions. {@link
 * ProtocolConnection} implements the transport and draining, and {@link FrameHandlers} routes the
 * frames of an open connection. All methods run on its event loop, and other threads submit work to
 * its {@link #shard}.
 */
public final class GatewayConnection extends RoomConnection
    implements LiveConnection, UserConnection, BufferLimiter.Holder {

  private static final Logger LOG = LoggerFactory.getLogger(GatewayConnection.class);

  private final LoopConnections loop;
  private final FrameHandlers handlers;
  private final ConnectionRateLimits rateLimits;
  private final RoomSubscriptions subscriptions;
  private final SubmissionQueue sendQueue;

  private volatile ConnectionState state;
  private int index;
  private boolean usesEpochs;
  private long epoch;
  private @Nullable HistoryQueue history;
  private @Nullable PresenceSubscription watch;
  private @Nullable ProfileSubscription profiles;
  private @Nullable LiveSession live;

  GatewayConnection(long id, Channel channel, LoopConnections loop, FrameHandlers handlers) {
    super(
        id,
        new SocketWriter(channel, loop.growth()),
        handlers.config(),
        loop.tickPeriod(),
        handlers.metrics(),
        loop.shard());
    this.loop = loop;
    this.handlers = handlers;
    this.rateLimits = new ConnectionRateLimits(handlers.config());
    this.subscriptions = new RoomSubscriptions(this, handlers.feeds(), handlers.readMarkers());
    this.sendQueue = new SubmissionQueue(shard());
    this.state = new AwaitingHello(System.nanoTime() + handlers.config().helloTimeout().toNanos());
  }

  LoopConnections loop() {
    return loop;
  }

  int index() {
    return index;
  }

  void setIndex(int newIndex) {
    index = newIndex;
  }

  @Override
  public @Nullable Session callSession() {
    return usesCalls() && state instanceof Open open ? open.identity().session() : null;
  }

  @Override
  public boolean isOpen() {
    return state instanceof Open;
  }

  @Override
  protected boolean isClosing() {
    return state instanceof Closing;
  }

  @Override
  protected @Nullable Viewer viewer() {
    return state instanceof Open open ? open.identity().viewer() : null;
  }

  @Override
  public boolean wasGuest() {
    return open().guestAtHandshake();
  }

  @Override
  public boolean isUser(UserId user) {
    return state instanceof Open open && open.identity().userId().equals(user);
  }

  // --- inbound frames

  @Override
  protected void handle(ClientFrame frame) {
    switch (state) {
      case AwaitingHello _ -> {
        if (frame instanceof ClientFrame.Hello hello) {
          join(hello);
        } else {
          String reason =
              frame instanceof ClientFrame.Malformed malformed
                  ? malformed.reason()
                  : "The first frame must be hello.";
          reject(frame, ErrorCode.BAD_REQUEST, reason, null);
          close(CloseCode.NOT_AUTHENTICATED);
        }
      }
      case Joining joining -> {
        joining.earlyFrames().add(() -> handle(frame));
        if (joining.earlyFrames().size() == Joining.MAX_EARLY_FRAMES) {
          channel().config().setAutoRead(false);
        }
      }
      case Open(Identity identity) -> {
        Duration wait = rateLimits.tryAcquire(frame, System.nanoTime());
        if (wait == null) {
          handlers.dispatch(this, identity, frame);
        } else {
          reject(frame, ErrorCode.RATE_LIMITED, "Too many frames. Try again later.", wait);
        }
      }
      case Closing _ -> {}
    }
  }

  HistoryQueue historyQueue() {
    HistoryQueue queue = history;
    if (queue == null) {
      queue = new HistoryQueue(this, handlers.history());
      history = queue;
    }
    return queue;
  }

  LiveSession live() {
    LiveSession session = live;
    if (session == null) {
      session = handlers.live().openSession(this, shard()::flushedNanos);
      live = session;
    }
    return session;
  }

  void watchPresence(ClientFrame.WatchPresence frame) {
    if (profiles != null) {
      profiles.sendMissedChanges(frame.userIds());
    }
    if (isOpen()) { // sending may have closed a slow connection
      watch = handlers.watches().replace(this, watch, frame.userIds());
    }
  }

  @Override
  public boolean watchesPresenceOf(UserId user) {
    return watch != null && watch.contains(user);
  }

  void watchProfiles(ClientFrame.WatchProfiles frame) {
    if (profiles == null) {
      reject(frame, ErrorCode.BAD_REQUEST, "List profiles in the features of hello first.", null);
    } else {
      profiles.watch(frame);
    }
  }

  @Override
  public @Nullable ProfileSubscription profiles() {
    return profiles;
  }

  @Override
  public String sessionId() {
    return open().session().id();
  }

  @Override
  public UserId userId() {
    return open().userId();
  }

  /** Returns the identity of a connection that must be open. */
  private Identity open() {
    if (state instanceof Open(Identity identity)) {
      return identity;
    }
    throw new IllegalStateException("the connection is not open");
  }

  @Override
  public boolean isMember(RoomId room) {
    return subscriptions.has(room);
  }

  @Override
  protected boolean leaveRoom(RoomId room) {
    if (live != null) {
      live.removedFrom(room);
    }
    return subscriptions.unsubscribe(room);
  }

  /** See {@link LiveSession#recheckChannels}. Thread-safe. */
  public void recheckWatchedChannels() {
    shard()
        .execute(
            () -> {
              if (live != null) {
                live.recheckChannels();
              }
            });
  }

  @Override
  protected void verifyWatchedChannels(Predicate<RoomId> hasChanged) {
    if (live != null) {
      live.verifyChannels(hasChanged);
    }
  }

  // --- joining and rooms

  private void join(ClientFrame.Hello hello) {
    acceptOptions(hello);
    usesEpochs = hello.epoch() != null;
    if (features().contains(ProtocolFeature.PROFILES)) {
      profiles = new ProfileSubscription(this, handlers.profiles());
    }
    Joining joining = new Joining(System.nanoTime() + Joining.TIMEOUT.toNanos());
    state = joining;
    handlers.handshake().start(this, hello, joining.handshake());
  }

  @Override
  protected boolean applyRoomChange(Runnable change) {
    return switch (state) {
      case Open _ -> {
        change.run();
        yield true;
      }
      case Joining joining -> {
        if (joining.changes().size() == Joining.MAX_CHANGES) {
          close(CloseCode.TRY_AGAIN_LATER);
          yield false;
        }
        joining.changes().add(change);
        yield true;
      }
      case AwaitingHello _, Closing _ -> false;
    };
  }

  /**
   * Opens the connection: subscribes to the rooms, sends the welcome, and applies the buffered
   * changes.
   *
   * @return false if the connection has closed, in which case the caller releases its resources
   */
  boolean open(HandshakeResult joined) {
    if (!(state instanceof Joining joining)) {
      return false;
    }
    channel().config().setAutoRead(true);
    state = new Open(joined.identity());
    epoch = joined.epoch().epoch();
    joined.rooms().forEach(room -> subscriptions.subscribe(room.feed(), room.stored()));
    sendWelcome(
        ServerFrames.welcome(
            handlers.handshake().buildWelcome(joined, subscriptions::initialHead, features()),
            usesEpochs ? joined.epoch() : null));
    joining.changes().forEach(Runnable::run);
    joining.earlyFrames().forEach(Runnable::run);
    return true;
  }

  void sendWelcome(byte[] welcome) {
    send(welcome);
    handlers.calls().sendCalls(this);
  }

  boolean usesEpochs() {
    return usesEpochs;
  }

  /** Returns whether the connection is open and was in another epoch. */
  boolean enterEpoch(long next) {
    boolean isChange = isOpen() && epoch != next;
    epoch = next;
    return isChange;
  }

  void renew(Identity identity) {
    if (state instanceof Open) {
      state = new Open(identity);
    }
  }

  /** Counts a message. Returns null if it may be sent now, otherwise the time to wait. */
  @Nullable Duration waitBeforeNextMessage() {
    return rateLimits.tryAcquireMessage(System.nanoTime());
  }

  /** Returns the queue of the client's messages that are being appended to the ingest log. */
  SubmissionQueue sendQueue() {
    return sendQueue;
  }

  /** Messages that wait for a check do not pause reading, which would delay other rooms. */
  @Override
  protected int unacknowledged() {
    return super.unacknowledged() - sendQueue.checkedWeight();
  }

  @Override
  protected void onReceipt(long number) {
    sendQueue.onReceipt(number);
  }

  @Override
  protected RoomSubscriptions subscriptions() {
    return subscriptions;
  }

  // --- outbound frames

  @Override
  public void sendIfRequested(ProtocolFeature feature, Supplier<byte[]> frame) {
    if (features().contains(feature)) {
      shard()
          .execute(
              () -> {
                if (state instanceof Open) {
                  send(frame.get());
                }
              });
    }
  }

  @Override
  protected void onFlushed() {
    if (history != null && !isClosing()) {
      history.proceed();
    }
    if (live != null) {
      live.proceed();
    }
  }

  // --- memory

  @Override
  protected void measureState(BufferMeter meter) {
    meter.addOwn(state instanceof Joining ? earlyBytes() : 0);
    meter.addOwn(isAnonymous() ? ConnectionState.ANONYMOUS_BYTES : 0);
    meter.addOwn(history == null ? 0 : history.bytes());
    if (live != null) {
      live.measure(meter);
    }
  }

  @Override
  public boolean isAnonymous() {
    return isAwaitingHello() || (state instanceof Closing closing && !closing.wasOpen());
  }

  @Override
  public void evict() {
    if (live != null && live.dropTransientEvents()) {
      return;
    }
    boolean mustDisconnect = isClosing() || isAnonymous();
    close(isOpen() ? CloseCode.TOO_SLOW : CloseCode.TRY_AGAIN_LATER);
    if (mustDisconnect) {
      channel().close();
    }
  }

  // --- timers

  /** Called by {@link LoopConnections#tick()}. */
  void tick(long now, Instant time) {
    switch (state) {
      case AwaitingHello(long deadline) -> {
        if (now - deadline > 0) {
          close(CloseCode.NOT_AUTHENTICATED);
        }
      }
      case Joining(long deadline, _, _, _) -> {
        if (now - deadline > 0) {
          close(CloseCode.TRY_AGAIN_LATER);
        }
      }
      case Open(Identity identity) -> {
        if (handlers.handshake().isTokenInvalid(identity, time)) {
          close(CloseCode.NOT_AUTHENTICATED);
        } else {
          checkIdle();
        }
      }
      case Closing(long deadline, _) -> {
        if (now - deadline > 0) {
          channel().close();
        }
      }
    }
  }

  // --- closing

  /** Returns whether the client has not sent {@code hello} yet. */
  boolean isAwaitingHello() {
    return state instanceof AwaitingHello;
  }

  @Override
  protected void onClose(CloseCode code) {
    LOG.atDebug()
        .addKeyValue("connectionId", id())
        .addKeyValue("userId", isOpen() ? userId() : null)
        .addKeyValue("code", code.number())
        .log("closing");
    boolean slow = code == CloseCode.TOO_SLOW;
    if (slow) {
      handlers.metrics().recordSlowClose();
    }
    release(slow ? Closing.SLOW_CLIENT_TIMEOUT : Closing.TIMEOUT);
  }

  /** Releases everything that the connection holds. The socket may stay open a little longer. */
  private void release(Duration closeTimeout) {
    ConnectionState previous = state;
    state = new Closing(System.nanoTime() + closeTimeout.toNanos(), previous instanceof Open);
    channel().config().setAutoRead(true);
    sendQueue.cancelChecks();
    subscriptions.unsubscribeAll();
    if (watch != null) {
      handlers.watches().cancel(watch);
      watch = null;
    }
    profiles = null;
    history = null;
    if (live != null) {
      live.close();
      live = null;
    }
    if (previous instanceof Joining joining) {
      joining.handshake().cancel();
      joining.changes().forEach(Runnable::run); // running them releases their resources
    }
    if (previous instanceof Open(Identity identity)) {
      handlers.handshake().unregister(this, identity.session());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!(state instanceof Closing)) {
      release(Closing.TIMEOUT);
    }
    handlers.connections().remove(this);
  }
}
