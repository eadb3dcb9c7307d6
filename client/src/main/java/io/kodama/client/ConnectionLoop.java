package io.kodama.client;

import io.kodama.client.ConnectionState.Reason;
import io.kodama.client.TokenSupplier.Need;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.FrameException;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.frame.ServerFrame.Welcome;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.ws.ClosedByPeerException;
import io.kodama.client.ws.HandshakeException;
import io.kodama.client.ws.Target;
import io.kodama.client.ws.WebSocket;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client thread's main loop: connects, serves the connection, backs off and reconnects until
 * the client stops. All listener calls are made on this thread.
 */
final class ConnectionLoop implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLoop.class);

  private static final int DEFAULT_MAX_CONTENT = 4_000;

  /**
   * This many consecutive server-requested reconnects skip the backoff, as in a rolling upgrade.
   * After that, normal backoff applies, so that a cluster that keeps redirecting is not flooded.
   */
  private static final int MAX_IMMEDIATE_RECONNECTS = 3;

  private final ClientSettings settings;
  private final OutboundQueue outbound;
  private final RoomEventDispatcher roomEvents;
  private final ListenerDispatcher dispatcher;
  private final TokenFetcher tokens;
  private final LazyHttpApi http;
  private final FrameCodec codec = new FrameCodec();
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile ConnectionState state;
  private volatile int maxContent = DEFAULT_MAX_CONTENT;
  private volatile CompletableFuture<Welcome> online = new CompletableFuture<>();
  private volatile @Nullable WebSocket socket;
  private volatile @Nullable ClientConnection connection;
  private Need need = Need.CONNECT;
  private int serverIndex;
  private int failures;
  private int requestedReconnects;

  /** Whether a hello got no response since the last stable connection. */
  private boolean hasAbandonedHello;

  /** The error message that the server sent instead of a welcome. */
  private String rejectionMessage = "";

  ConnectionLoop(
      ClientSettings settings,
      OutboundQueue outbound,
      RoomEventDispatcher roomEvents,
      ListenerDispatcher dispatcher) {
    this.settings = settings;
    this.outbound = outbound;
    this.roomEvents = roomEvents;
    this.dispatcher = dispatcher;
    this.tokens =
        new TokenFetcher(settings.tokens(), settings.network().responseTimeout(), settings.time());
    this.http = new LazyHttpApi(tokens::latestToken);
    this.state = new ConnectionState.Connecting(settings.network().targets().getFirst().server());
  }

  ConnectionState state() {
    return state;
  }

  CompletableFuture<Welcome> online() {
    return online;
  }

  /** Starts closing the client. Thread-safe and idempotent. */
  void close() {
    closing.countDown();
    tokens.stop();
    ClientConnection open = connection;
    WebSocket openSocket = socket;
    if (open != null) {
      open.closeGracefully();
    } else if (openSocket != null) {
      openSocket.close();
    }
  }

  /** Closes the socket without waiting for the server's close frame. Thread-safe. */
  void abort() {
    WebSocket openSocket = socket;
    if (openSocket != null) {
      openSocket.close();
    }
  }

  /**
   * Returns the maximum content length in code points, or the default until the server reports it.
   */
  int maxContent() {
    return maxContent;
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
  }

  @Override
  public void run() {
    ConnectionOutcome.Stopped stopped;
    try {
      stopped = runUntilStopped();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      stopped = new ConnectionOutcome.Stopped(Reason.CLOSED, "the client's thread was interrupted");
    } catch (RuntimeException | Error e) {
      LOG.atError().setCause(e).log("The client failed");
      stopped = new ConnectionOutcome.Stopped(Reason.FAILED, e.toString());
    }
    stop(stopped);
  }

  private ConnectionOutcome.Stopped runUntilStopped() throws InterruptedException {
    while (!isClosing()) {
      Target target = settings.network().targets().get(serverIndex);
      publishState(new ConnectionState.Connecting(target.server()));
      switch (attempt(target)) {
        case ConnectionOutcome.Stopped stopped -> {
          return stopped;
        }
        case ConnectionOutcome.ReconnectRequested(int code, Duration delay) -> {
          Duration backoff =
              ++requestedReconnects <= MAX_IMMEDIATE_RECONNECTS
                  ? Duration.ZERO
                  : settings.backoff().wait(failures++, settings.random());
          backOff(
              new ConnectionState.Waiting(
                  delay.plus(backoff), code, "reconnect requested by the server"));
        }
        case ConnectionOutcome.Lost lost -> {
          need = lost.needsFreshToken() ? Need.FRESH : need;
          if (lost.closeCode() == CloseCode.FRAME_TOO_LARGE
              && outbound.clearPresenceSubscription()) {
            dispatcher.reportError(
                new RefusedException(ErrorCode.TOO_LARGE, "too many users to watch at once"));
          }
          Duration backoff = settings.backoff().wait(failures++, settings.random());
          backOff(
              new ConnectionState.Waiting(
                  lost.minDelay().plus(backoff), lost.closeCode(), lost.cause()));
        }
      }
      serverIndex = (serverIndex + 1) % settings.network().targets().size();
    }
    return closed();
  }

  private void backOff(ConnectionState.Waiting waiting) throws InterruptedException {
    publishState(waiting);
    if (closing.await(waiting.delay().toNanos(), TimeUnit.NANOSECONDS)) {
      LOG.debug("Closed while waiting to reconnect");
    }
  }

  private static ConnectionOutcome.Stopped closed() {
    return new ConnectionOutcome.Stopped(Reason.CLOSED, "closed by the application");
  }

  // --- connection attempt

  private ConnectionOutcome attempt(Target target) throws InterruptedException {
    AccessToken token;
    try {
      token = tokens.fetch(need);
      need = Need.CONNECT;
    } catch (UnauthenticatedException e) {
      return new ConnectionOutcome.Stopped(Reason.UNAUTHENTICATED, String.valueOf(e.getMessage()));
    } catch (InterruptedException | CancellationException e) {
      if (isClosing()) {
        return closed();
      }
      return ConnectionOutcome.lost("failed to get a token: " + e);
    } catch (TimeoutException e) {
      return ConnectionOutcome.lost("timed out getting a token");
    } catch (ProblemException e) {
      Duration minDelay = e.retryAfter() == null ? Duration.ZERO : e.retryAfter();
      return new ConnectionOutcome.Lost(
          CloseCode.ABNORMAL, "failed to get a token: " + e.getMessage(), minDelay, false);
    } catch (Exception e) {
      return ConnectionOutcome.lost("failed to get a token: " + e);
    }
    ConnectionOutcome outcome = connect(target, token);
    if (isClosing()) {
      return closed();
    }
    if (hasAbandonedHello
        && outcome instanceof ConnectionOutcome.Stopped(Reason reason, String cause)
        && reason == Reason.REPLACED) {
      // A busy server can process this client's abandoned hello after its next one.
      hasAbandonedHello = false;
      return new ConnectionOutcome.Lost(CloseCode.REPLACED, cause, Duration.ZERO, false);
    }
    return outcome;
  }

  private ConnectionOutcome connect(Target target, AccessToken token) throws InterruptedException {
    try (WebSocket opened = newSocket(target)) {
      socket = opened;
      if (isClosing()) {
        return closed();
      }
      opened.open();
      opened.send(settings.hello(token, roomEvents.epoch()).encode(codec));
      opened.flush();
      WelcomeCollector greeting = readGreeting(opened);
      Welcome welcome = greeting.welcome();
      return welcome == null
          ? ConnectionOutcome.lost("unexpected frame before the welcome")
          : serve(target, opened, token, welcome, greeting);
    } catch (ClosedByPeerException e) {
      return ConnectionOutcome.fromCloseCode(
          e.code(), rejectionMessage.isEmpty() ? e.reason() : rejectionMessage);
    } catch (HandshakeException e) {
      Duration minDelay = e.retryAfter() == null ? Duration.ZERO : e.retryAfter();
      return new ConnectionOutcome.Lost(
          CloseCode.ABNORMAL, String.valueOf(e.getMessage()), minDelay, false);
    } catch (SocketTimeoutException e) {
      return ConnectionOutcome.lost("failed to receive the welcome: " + e.getMessage());
    } catch (IOException e) {
      return ConnectionOutcome.lost(e.toString());
    } catch (FrameException e) {
      dispatcher.reportError(e);
      return ConnectionOutcome.lost(e.toString());
    } finally {
      socket = null;
    }
  }

  private WebSocket newSocket(Target target) {
    Duration timeout = settings.time().realTime(target.timeout());
    return new WebSocket(
        new Target(target.server(), target.from(), target.tls(), timeout, target.maxMessageBytes()),
        settings.random());
  }

  /** Reads until a message contains a welcome or any frame other than an error. */
  private WelcomeCollector readGreeting(WebSocket opened) throws IOException {
    WelcomeCollector greeting = new WelcomeCollector();
    opened.readTimeout(settings.time().realTime(settings.network().responseTimeout()));
    rejectionMessage = "";
    while (!greeting.isComplete()) {
      try {
        codec.parsePosts(opened.receive(new WebSocket.Watcher() {}), greeting);
      } catch (IOException e) {
        hasAbandonedHello |= !(e instanceof ClosedByPeerException);
        throw e;
      }
      for (ServerFrame.Refusal error : greeting.drainErrors()) {
        rejectionMessage = error.message();
        dispatcher.reportError(
            Rejections.toException(error)); // the close code that follows determines the next step
      }
    }
    opened.readTimeout(Duration.ZERO);
    return greeting;
  }

  // --- established connection

  private ConnectionOutcome serve(
      Target target,
      WebSocket opened,
      AccessToken token,
      Welcome welcome,
      WelcomeCollector greeting)
      throws InterruptedException {
    long since = System.nanoTime();
    ClientConnection established =
        new ClientConnection(
            opened, outbound, welcome, settings.network().responseTimeout(), settings.time());
    TokenRenewer renewal =
        new TokenRenewer(token, tokens, outbound, settings, InstantSource.system());
    InboundHandler inbound =
        new InboundHandler(
            outbound, roomEvents, dispatcher, renewal::onAccepted, established::reconnectAfter);
    ClientThreadExecutor clientThread = new ClientThreadExecutor(outbound::ping);
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("kodama-beside-", 1).factory());
    connection = established;
    if (isClosing()) {
      established.closeGracefully();
    }
    maxContent = welcome.maxContent() > 0 ? welcome.maxContent() : DEFAULT_MAX_CONTENT;
    outbound.onConnected(welcome, greeting.features());
    roomEvents.onEpoch(
        greeting.epoch()); // before the writer repeats the read marker of a lost message
    established.start();
    try {
      publishState(new ConnectionState.Online(welcome));
      online.complete(welcome);
      inbound.onFirstWelcome(welcome, greeting.revs());
      if (token.expiresAt() != null) {
        threads.execute(renewal);
      }
      startBackgroundTasks(target, welcome, clientThread, threads);
      greeting.replay(inbound);
      return established.read(
          inbound,
          () -> {
            clientThread.runPending();
            inbound.deliverInitialValues();
          });
    } catch (FrameException e) {
      dispatcher.reportError(e);
      return ConnectionOutcome.lost(e.toString());
    } finally {
      connection = null;
      threads.shutdownNow();
      established.shutdown();
      if (online.isDone()) {
        online = new CompletableFuture<>();
      }
      outbound.onDisconnected(established.responseTimedOut());
      roomEvents.onDisconnected();
      if (System.nanoTime() - since >= settings.backoff().cap().toNanos()) {
        failures = 0;
        requestedReconnects = 0;
        hasAbandonedHello = false;
      }
    }
  }

  /** Starts the HTTP tasks that run for the lifetime of the connection. */
  private void startBackgroundTasks(
      Target target, Welcome welcome, ClientThreadExecutor clientThread, Executor threads) {
    Supplier<PostApi> api = () -> http.api(target).posts();
    roomEvents.startBackgroundTasks(() -> http.api(target), clientThread, threads);
    if (welcome.moreRooms()) {
      threads.execute(new RoomListLoader(api, roomEvents, outbound, settings.random()));
    }
  }

  // --- shutdown

  private void stop(ConnectionOutcome.Stopped stopped) {
    KodamaException reason =
        stopped.reason() == Reason.UNAUTHENTICATED
            ? new UnauthenticatedException(stopped.cause())
            : new ClosedException(stopped.reason() + ": " + stopped.cause());
    dispatcher.runSafely(() -> outbound.stop(reason));
    roomEvents.stop(reason);
    http.close();
    online.completeExceptionally(reason);
    publishState(new ConnectionState.Stopped(stopped.reason(), stopped.cause()));
  }

  private void publishState(ConnectionState next) {
    state = next;
    dispatcher.dispatch(listener -> listener.onState(next));
  }
}
