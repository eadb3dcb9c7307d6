package io.kodama.feature.slack.events;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends events to one bot, and decides whether and when they are retried. */
interface EventTransport {

  /** Blocks until the result is known. */
  Attempt send(BotEvent event, String payload) throws InterruptedException;

  /** The result of sending an event once. */
  sealed interface Attempt {

    record Acknowledged() implements Attempt {}

    /** The connection cannot take the event now. Does not count as an attempt. */
    record NotSent() implements Attempt {}

    /** The event is not sent again. */
    record Skipped() implements Attempt {}

    /** The event is retried after the delay. The later events of its room wait for it. */
    record Failed(String reason, Duration delay) implements Attempt {}

    /** The event is retried after the delay, unless it is acknowledged. Later events proceed. */
    record Pending(CompletableFuture<String> acknowledgment, Duration delay) implements Attempt {}
  }
}
