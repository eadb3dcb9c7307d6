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
  private static final int MAX_MOVES = 3;

  private final Settings settings;
  private final Outbound outbound;
  private final RoomNews news;
  private final Audience audience;
  private final Tokens tokens;
  private final HttpLink http;
  private final FrameCodec codec = new FrameCodec();
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile ConnectionState state;
  private volatile int maxContent = DEFAULT_MAX_CONTENT;
  private volatile CompletableFuture<Welcome> online = new CompletableFuture<>();
  private volatile @Nullable WebSocket socket;
  private volatile @Nullable Connection connection;
  private Need need = Need.CONNECT;
  private int server;
  private int failures;
  private int moves;

  /** The error message that the server sent instead of a welcome. */
  private String refusal = "";

  ConnectionLoop(Settings settings, Outbound outbound, RoomNews news, Audience audience) {
    this.settings = settings;
    this.outbound = outbound;
    this.news = news;
    this.audience = audience;
    this.tokens =
        new Tokens(settings.tokens(), settings.network().answerTimeout(), settings.time());
    this.http = new HttpLink(tokens::newest);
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
    Connection open = connection;
    WebSocket half = socket;
    if (open != null) {
      open.leave();
    } else if (half != null) {
      half.close();
    }
  }

  /** Closes the socket without waiting for the server's close frame. Thread-safe. */
  void abort() {
    WebSocket half = socket;
    if (half != null) {
      half.close();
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
    Ending.Over over;
    try {
      over = untilOver();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      over = new Ending.Over(Reason.CLOSED, "the client's thread was interrupted");
    } catch (RuntimeException | Error e) {
      LOG.atError().setCause(e).log("the client failed");
      over = new Ending.Over(Reason.FAILED, e.toString());
    }
    stop(over);
  }

  private Ending.Over untilOver() throws InterruptedException {
    while (!isClosing()) {
      Target target = settings.network().targets().get(server);
      tell(new ConnectionState.Connecting(target.server()));
      switch (attempt(target)) {
        case Ending.Over over -> {
          return over;
        }
        case Ending.Sent(int code, Duration delay) -> {
          Duration backoff =
              ++moves <= MAX_MOVES
                  ? Duration.ZERO
                  : settings.backoff().wait(failures++, settings.random());
          await(
              new ConnectionState.Waiting(
                  delay.plus(backoff), code, "the server asked to reconnect"));
        }
        case Ending.Lost lost -> {
          need = lost.freshToken() ? Need.FRESH : need;
          if (lost.closeCode() == CloseCode.FRAME_TOO_LARGE && outbound.forgetWatched()) {
            audience.failed(
                new RefusedException(ErrorCode.TOO_LARGE, "too many users to watch at once"));
          }
          Duration backoff = settings.backoff().wait(failures++, settings.random());
          await(
              new ConnectionState.Waiting(
                  lost.atLeast().plus(backoff), lost.closeCode(), lost.cause()));
        }
      }
      server = (server + 1) % settings.network().targets().size();
    }
    return closed();
  }

  private void await(ConnectionState.Waiting waiting) throws InterruptedException {
    tell(waiting);
    if (closing.await(waiting.delay().toNanos(), TimeUnit.NANOSECONDS)) {
      LOG.debug("closed while waiting to reconnect");
    }
  }

  private static Ending.Over closed() {
    return new Ending.Over(Reason.CLOSED, "closed by the application");
  }

  // --- connection attempt

  private Ending attempt(Target target) throws InterruptedException {
    AccessToken token;
    try {
      token = tokens.token(need);
      need = Need.CONNECT;
    } catch (UnauthenticatedException e) {
      return new Ending.Over(Reason.UNAUTHENTICATED, String.valueOf(e.getMessage()));
    } catch (InterruptedException | CancellationException e) {
      if (isClosing()) {
        return closed();
      }
      return Ending.lost("no token: " + e);
    } catch (TimeoutException e) {
      return Ending.lost("no token in time");
    } catch (ProblemException e) {
      Duration atLeast = e.retryAfter() == null ? Duration.ZERO : e.retryAfter();
      return new Ending.Lost(CloseCode.ABNORMAL, "no token: " + e.getMessage(), atLeast, false);
    } catch (Exception e) {
      return Ending.lost("no token: " + e);
    }
    Ending ending = connect(target, token);
    return isClosing() ? closed() : ending;
  }

  private Ending connect(Target target, AccessToken token) throws InterruptedException {
    try (WebSocket opened = newSocket(target)) {
      socket = opened;
      if (isClosing()) {
        return closed();
      }
      opened.open();
      opened.send(settings.hello(token).utf8(codec));
      opened.flush();
      Greeting greeting = greeting(opened);
      Welcome welcome = greeting.welcome();
      return welcome == null
          ? Ending.lost("something came before the welcome")
          : serve(target, opened, token, welcome, greeting);
    } catch (ClosedByPeerException e) {
      return Ending.closed(e.code(), refusal.isEmpty() ? e.reason() : refusal);
    } catch (HandshakeException e) {
      Duration atLeast = e.retryAfter() == null ? Duration.ZERO : e.retryAfter();
      return new Ending.Lost(CloseCode.ABNORMAL, String.valueOf(e.getMessage()), atLeast, false);
    } catch (SocketTimeoutException e) {
      return Ending.lost("no welcome in time: " + e.getMessage());
    } catch (IOException e) {
      return Ending.lost(e.toString());
    } catch (FrameException e) {
      audience.failed(e);
      return Ending.lost(e.toString());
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
  private Greeting greeting(WebSocket opened) throws IOException {
    Greeting greeting = new Greeting();
    opened.readTimeout(settings.time().realTime(settings.network().answerTimeout()));
    refusal = "";
    while (!greeting.isOver()) {
      codec.parsePosts(opened.receive(new WebSocket.Watcher() {}), greeting);
      for (ServerFrame.Refusal refused : greeting.takeRefusals()) {
        refusal = refused.message();
        audience.failed(
            Outbound.refusal(refused)); // the close code that follows determines the next step
      }
    }
    opened.readTimeout(Duration.ZERO);
    return greeting;
  }

  // --- established connection

  private Ending serve(
      Target target, WebSocket opened, AccessToken token, Welcome welcome, Greeting greeting)
      throws InterruptedException {
    long since = System.nanoTime();
    Connection served =
        new Connection(
            opened, outbound, welcome, settings.network().answerTimeout(), settings.time());
    Renewal renewal = new Renewal(token, tokens, outbound, settings, InstantSource.system());
    Reception reception =
        new Reception(outbound, news, audience, renewal::welcomed, served::moveAfter);
    Arrivals arrivals = new Arrivals(outbound::ping);
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("kodama-beside-", 1).factory());
    connection = served;
    if (isClosing()) {
      served.leave();
    }
    maxContent = welcome.maxContent() > 0 ? welcome.maxContent() : DEFAULT_MAX_CONTENT;
    outbound.connected(welcome);
    served.start();
    try {
      tell(new ConnectionState.Online(welcome));
      online.complete(welcome);
      reception.welcome(welcome, greeting.revs());
      if (token.expiresAt() != null) {
        threads.execute(renewal);
      }
      workBeside(target, welcome, arrivals, threads);
      greeting.replay(reception);
      return served.read(
          reception,
          () -> {
            arrivals.take();
            reception.greet();
          });
    } catch (FrameException e) {
      audience.failed(e);
      return Ending.lost(e.toString());
    } finally {
      connection = null;
      threads.shutdownNow();
      served.end();
      if (online.isDone()) {
        online = new CompletableFuture<>();
      }
      outbound.disconnected(served.unanswered());
      news.disconnected();
      if (System.nanoTime() - since >= settings.backoff().cap().toNanos()) {
        failures = 0;
        moves = 0;
      }
    }
  }

  /** Starts the HTTP tasks that run for the lifetime of the connection. */
  private void workBeside(Target target, Welcome welcome, Arrivals arrivals, Executor threads) {
    Supplier<PostApi> api = () -> http.api(target).posts();
    news.workBeside(api, arrivals, threads);
    if (welcome.moreRooms()) {
      threads.execute(new RoomDirectory(api, news, outbound, settings.random()));
    }
  }

  // --- shutdown

  private void stop(Ending.Over over) {
    KodamaException reason =
        over.reason() == Reason.UNAUTHENTICATED
            ? new UnauthenticatedException(over.cause())
            : new ClosedException(over.reason() + ": " + over.cause());
    audience.attempt(() -> outbound.stop(reason));
    news.stop(reason);
    http.close();
    online.completeExceptionally(reason);
    tell(new ConnectionState.Stopped(over.reason(), over.cause()));
  }

  private void tell(ConnectionState next) {
    state = next;
    audience.tell(listener -> listener.onState(next));
  }
}
