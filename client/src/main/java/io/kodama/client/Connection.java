package io.kodama.client;

import io.kodama.client.Outbound.Unanswered;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.FrameCodec;
import io.kodama.client.frame.FrameException;
import io.kodama.client.frame.FrameHandler;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.ws.ClosedByPeerException;
import io.kodama.client.ws.WebSocket;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An established connection. The client thread {@linkplain #read reads} and handles frames. A
 * dedicated virtual thread writes frames and sends heartbeats.
 *
 * <p>The connection is aborted if the server is silent for two heartbeats (detected by the reader,
 * even while the writer is blocked), if a response is overdue (detected by the writer), or if a
 * write blocks for as long (detected by the reader when a frame arrives).
 */
final class Connection implements WebSocket.Watcher {

  private static final Logger LOG = LoggerFactory.getLogger(Connection.class);
  private static final int BATCH = 64;
  private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(25);

  /** Indicates that no write is in progress. */
  private static final long IDLE = Long.MIN_VALUE;

  /** How long to wait for the server's close frame. */
  private static final long GOODBYE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final FrameCodec codec = new FrameCodec();
  private final Patience patience = new Patience();
  private final Patience.Answers acks = patience.new Answers();
  private final Patience.Answers pages = patience.new Answers();
  private final WebSocket socket;
  private final Outbound outbound;
  private final long heartbeat;
  private final long answerTimeout;
  private final TimeSource time;
  private final Thread writer;
  private long spoke;
  private long asked;
  private long goodbyeUntil;
  private volatile long writingSince = IDLE;
  private volatile boolean ending;
  private volatile boolean leaving;
  private volatile boolean unanswered;
  private volatile @Nullable String given;
  private volatile @Nullable Long moveAt;

  Connection(
      WebSocket socket,
      Outbound outbound,
      ServerFrame.Welcome welcome,
      Duration answerTimeout,
      TimeSource time) {
    this.socket = socket;
    this.outbound = outbound;
    this.heartbeat =
        welcome.heartbeatMs() > 0
            ? TimeUnit.MILLISECONDS.toNanos(welcome.heartbeatMs())
            : DEFAULT_HEARTBEAT.toNanos();
    this.answerTimeout = answerTimeout.toNanos();
    this.time = time;
    this.spoke = time.nanoTime();
    this.asked = spoke;
    this.writer = Thread.ofVirtual().name("kodama-writer").unstarted(this::write);
  }

  void start() {
    writer.start();
  }

  /** Returns whether the connection was aborted because a response timed out. */
  boolean unanswered() {
    return unanswered;
  }

  /** Starts a graceful, final close. Thread-safe. */
  void leave() {
    leaving = true;
    outbound.nudge();
  }

  /**
   * Schedules the reconnect that the server requested. The connection works normally until then.
   */
  void moveAfter(Duration delay) {
    moveAt = time.nanoTime() + delay.toNanos();
    outbound.nudge();
  }

  // --- client thread

  /**
   * Reads and dispatches frames until the connection ends.
   *
   * @param afterwards called after the frames of each WebSocket message
   * @throws FrameException if the codec or the handler rejects a frame
   */
  Ending read(FrameHandler handler, Runnable afterwards) {
    try {
      socket.readTimeout(time.realTime(Duration.ofNanos(2 * heartbeat)));
      while (true) {
        codec.parsePosts(socket.receive(this), handler);
        afterwards.run();
      }
    } catch (ClosedByPeerException e) {
      return ended(Ending.closed(e.code(), e.reason()));
    } catch (SocketTimeoutException e) {
      return ended(Ending.lost("the server has been silent for two heartbeats"));
    } catch (IOException e) {
      String reason = given;
      return ended(Ending.lost(reason != null ? reason : e.toString()));
    }
  }

  /** Closes the socket and waits for the writer to stop. */
  void end() throws InterruptedException {
    ending = true;
    socket.close();
    writer.interrupt();
    writer.join();
  }

  private Ending ended(Ending ending) {
    if (leaving) {
      return new Ending.Over(ConnectionState.Reason.CLOSED, "closed by the application");
    }
    Long at = moveAt;
    if (at != null && ending instanceof Ending.Lost lost && !lost.freshToken()) {
      long remaining = Math.max(0, at - time.nanoTime());
      return new Ending.Sent(lost.closeCode(), Duration.ofNanos(remaining));
    }
    return ending;
  }

  @Override
  public void waiting() {
    patience.waiting(time.nanoTime());
  }

  @Override
  public void heard() {
    long now = time.nanoTime();
    patience.heard(now);
    long since = writingSince;
    if (since != IDLE && now - since >= answerTimeout) {
      giveUp("the server takes nothing");
    }
  }

  @Override
  public void pinged() {
    outbound.nudge();
  }

  // --- writer thread

  private void write() {
    try {
      while (!ending) {
        List<Saying> frames =
            outbound.take(goodbyeUntil == 0 ? BATCH : 0, untilNextLook(time.nanoTime()));
        writingSince = time.nanoTime();
        if (socket.answerPing()) {
          spoke = time.nanoTime();
        }
        for (Saying frame : frames) {
          say(frame);
        }
        look(time.nanoTime());
        socket.flush();
        writingSince = IDLE;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      giveUp(e.toString());
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("the writer failed, the connection is given up");
      giveUp(e.toString());
    }
  }

  private void say(Saying frame) throws IOException {
    socket.send(frame.utf8(codec));
    spoke = time.nanoTime();
  }

  private long untilNextLook(long now) {
    long look = Math.min(heartbeat, answerTimeout) / 4;
    Long at = moveAt;
    if (goodbyeUntil != 0) {
      look = goodbyeUntil - now;
    } else if (at != null) {
      look = Math.min(look, at - now);
    }
    return Math.max(look, TimeUnit.MILLISECONDS.toNanos(1));
  }

  private void look(long now) throws IOException {
    if (goodbyeUntil != 0) {
      if (now - goodbyeUntil >= 0) {
        giveUp("no answer to the goodbye");
      }
      return;
    }
    Long at = moveAt;
    if (leaving || (at != null && now - at >= 0)) {
      goodbyeUntil = now + GOODBYE_NANOS;
      socket.sendClose(CloseCode.NORMAL, leaving ? "bye" : "reconnecting as asked");
      return;
    }
    long silence = patience.silence(now);
    Unanswered oldest = outbound.unanswered();
    if (acks.overdue(oldest.sending(), now) >= answerTimeout) {
      unanswered = true;
      giveUp("a message has no ack");
    } else if (pages.overdue(oldest.question(), now) >= answerTimeout) {
      unanswered = true;
      giveUp("a sync has no answer");
    } else if (Math.max(silence, now - spoke) >= heartbeat && now - asked >= heartbeat / 2) {
      asked = now;
      say(Saying.of(new ClientFrame.Ping()));
    }
  }

  private void giveUp(String reason) {
    if (given == null) {
      given = reason;
    }
    socket.close();
  }
}
