package io.kodama.feature.slack.events;

import io.kodama.feature.slack.socket.BotSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends events over Socket Mode. Bolt for Java never acknowledges an event that has no handler, so
 * a missing acknowledgment must not block a room.
 *
 * @param sockets not empty; each retry uses the next one
 */
record SocketEventTransport(List<BotSocket> sockets) implements EventTransport {

  private static final List<Duration> RETRY_DELAYS =
      List.of(Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofMinutes(5));

  /** Keeps a room's events in order for bots that handle envelopes on several threads. */
  private static final long ACK_WAIT_MILLIS = 250;

  @Override
  public Attempt send(BotEvent event, String payload) throws InterruptedException {
    BotSocket socket = sockets.get(event.attempts() % sockets.size());
    if (!socket.isWritable()) {
      return new Attempt.NotSent();
    }
    String kind = event.kind().name();
    long wait = socket.acknowledges(kind) ? ACK_WAIT_MILLIS : 0;
    CompletableFuture<String> ack =
        socket.sendEvent(kind, payload, event.attempts(), event.retryReason());
    try {
      ack.get(wait, TimeUnit.MILLISECONDS);
      return new Attempt.Acknowledged();
    } catch (ExecutionException e) {
      return new Attempt.Failed("connection_failed", Duration.ZERO);
    } catch (TimeoutException e) {
      return event.attempts() < RETRY_DELAYS.size()
          ? new Attempt.Pending(ack, RETRY_DELAYS.get(event.attempts()))
          : new Attempt.Skipped();
    }
  }
}
