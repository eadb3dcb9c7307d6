package io.kodama.client;

import io.kodama.client.OutboundQueue.OldestPending;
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
final class ClientConnection implements WebSocket.Watcher {

  private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);
  private static final int BATCH_SIZE = 64;
  private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(25);

  /** Indicates that no write is in progress. */
  private static final long IDLE = Long.MIN_VALUE;

  /** How long to wait for the server's close frame. */
  private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final FrameCodec codec = new FrameCodec();
  private final ServerWaitClock waitClock = new ServerWaitClock();
  private final ServerWaitClock.ResponseTimer ackTimer = waitClock.new ResponseTimer();
  private final ServerWaitClock.ResponseTimer syncTimer = waitClock.new ResponseTimer();
  private final WebSocket socket;
  private final OutboundQueue outbound;
  private final long heartbeat;
  private final long responseTimeout;
  private final TimeSource time;
  private final Thread writer;
  private long lastSentNanos;
  private long lastPingNanos;
  private long closeDeadline;
  private volatile long writingSince = IDLE;
  private volatile boolean ending;
  private volatile boolean closeRequested;
  private volatile boolean responseTimedOut;
  private volatile @Nullable String abortReason;
  private volatile @Nullable Long reconnectAt;

  ClientConnection(
      WebSocket socket,
      OutboundQueue outbound,
      ServerFrame.Welcome welcome,
      Duration responseTimeout,
      TimeSource time) {
    this.socket = socket;
    this.outbound = outbound;
    this.heartbeat =
        welcome.heartbeatMs() > 0
            ? TimeUnit.MILLISECONDS.toNanos(welcome.heartbeatMs())
            : DEFAULT_HEARTBEAT.toNanos();
    this.responseTimeout = responseTimeout.toNanos();
    this.time = time;
    this.lastSentNanos = time.nanoTime();
    this.lastPingNanos = lastSentNanos;
    this.writer = Thread.ofVirtual().name("kodama-writer").unstarted(this::writeLoop);
  }

  void start() {
    writer.start();
  }

  /** Returns whether the connection was aborted because a response timed out. */
  boolean responseTimedOut() {
    return responseTimedOut;
  }

  /** Starts a graceful, final close. Thread-safe. */
  void closeGracefully() {
    closeRequested = true;
    outbound.wakeUp();
  }

  /**
   * Schedules the reconnect that the server requested. The connection works normally until then.
   */
  void reconnectAfter(Duration delay) {
    reconnectAt = time.nanoTime() + delay.toNanos();
    outbound.wakeUp();
  }

  // --- client thread

  /**
   * Reads and dispatches frames until the connection ends.
   *
   * @param afterMessage called after the frames of each WebSocket message
   * @throws FrameException if the codec or the handler rejects a frame
   */
  ConnectionOutcome read(FrameHandler handler, Runnable afterMessage) {
    try {
      socket.readTimeout(time.realTime(Duration.ofNanos(2 * heartbeat)));
      while (true) {
        codec.parsePosts(socket.receive(this), handler);
        afterMessage.run();
      }
    } catch (ClosedByPeerException e) {
      return resolveOutcome(ConnectionOutcome.fromCloseCode(e.code(), e.reason()));
    } catch (SocketTimeoutException e) {
      return resolveOutcome(
          ConnectionOutcome.lost("no data from the server for two heartbeat intervals"));
    } catch (IOException e) {
      String reason = abortReason;
      return resolveOutcome(ConnectionOutcome.lost(reason != null ? reason : e.toString()));
    }
  }

  /** Closes the socket and waits for the writer to stop. */
  void shutdown() throws InterruptedException {
    ending = true;
    socket.close();
    writer.interrupt();
    writer.join();
  }

  private ConnectionOutcome resolveOutcome(ConnectionOutcome ending) {
    if (closeRequested) {
      return new ConnectionOutcome.Stopped(
          ConnectionState.Reason.CLOSED, "closed by the application");
    }
    Long at = reconnectAt;
    if (at != null && ending instanceof ConnectionOutcome.Lost lost && !lost.needsFreshToken()) {
      long remaining = Math.max(0, at - time.nanoTime());
      return new ConnectionOutcome.ReconnectRequested(
          lost.closeCode(), Duration.ofNanos(remaining));
    }
    return ending;
  }

  @Override
  public void waiting() {
    waitClock.onWaiting(time.nanoTime());
  }

  @Override
  public void heard() {
    long now = time.nanoTime();
    waitClock.onFrameReceived(now);
    long since = writingSince;
    if (since != IDLE && now - since >= responseTimeout) {
      abort("write timed out");
    }
  }

  @Override
  public void pinged() {
    outbound.wakeUp();
  }

  // --- writer thread

  private void writeLoop() {
    try {
      while (!ending) {
        List<OutboundFrame> frames =
            outbound.take(
                closeDeadline == 0 ? BATCH_SIZE : 0, nanosUntilNextCheck(time.nanoTime()));
        writingSince = time.nanoTime();
        if (socket.answerPing()) {
          lastSentNanos = time.nanoTime();
        }
        for (OutboundFrame frame : frames) {
          send(frame);
        }
        checkTimers(time.nanoTime());
        socket.flush();
        writingSince = IDLE;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      abort(e.toString());
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("The writer failed; closing the connection");
      abort(e.toString());
    }
  }

  private void send(OutboundFrame frame) throws IOException {
    socket.send(frame.encode(codec));
    lastSentNanos = time.nanoTime();
  }

  private long nanosUntilNextCheck(long now) {
    long delay = Math.min(heartbeat, responseTimeout) / 4;
    Long at = reconnectAt;
    if (closeDeadline != 0) {
      delay = closeDeadline - now;
    } else if (at != null) {
      delay = Math.min(delay, at - now);
    }
    return Math.max(delay, TimeUnit.MILLISECONDS.toNanos(1));
  }

  private void checkTimers(long now) throws IOException {
    if (closeDeadline != 0) {
      if (now - closeDeadline >= 0) {
        abort("close handshake timed out");
      }
      return;
    }
    Long at = reconnectAt;
    if (closeRequested || (at != null && now - at >= 0)) {
      closeDeadline = now + CLOSE_TIMEOUT_NANOS;
      socket.sendClose(
          CloseCode.NORMAL, closeRequested ? "bye" : "reconnect requested by the server");
      return;
    }
    long silence = waitClock.idleNanos(now);
    OldestPending oldest = outbound.oldestPending();
    if (ackTimer.waitedNanos(oldest.sendId(), now) >= responseTimeout) {
      responseTimedOut = true;
      abort("ack timed out");
    } else if (syncTimer.waitedNanos(oldest.syncId(), now) >= responseTimeout) {
      responseTimedOut = true;
      abort("sync timed out");
    } else if (Math.max(silence, now - lastSentNanos) >= heartbeat
        && now - lastPingNanos >= heartbeat / 2) {
      lastPingNanos = now;
      send(OutboundFrame.of(new ClientFrame.Ping()));
    }
  }

  private void abort(String reason) {
    if (abortReason == null) {
      abortReason = reason;
    }
    socket.close();
  }
}
