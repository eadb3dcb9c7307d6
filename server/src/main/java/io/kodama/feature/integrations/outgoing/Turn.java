package io.kodama.feature.integrations.outgoing;

import io.kodama.core.store.ChangePage;
import io.kodama.core.store.RoomHead;
import io.kodama.feature.integrations.outgoing.ListenerStore.Task;
import io.kodama.feature.integrations.outgoing.ListenerStore.Untold;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.outbound.HttpService;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.outbound.WebhookClient.Result;
import io.kodama.platform.runtime.Patience;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Delivers one batch of events to one outgoing webhook: in the order of its room, at least once. A
 * failed event is retried with backoff for a day and blocks the events behind it; then it is
 * skipped and recorded. Used once, on one thread.
 */
final class Turn {

  private static final int BATCH = 20;
  private static final int GONE = 410;

  /** No request starts later than this after the start of the run. */
  private static final Duration LONGEST = Duration.ofSeconds(10);

  private static final Patience RETRIES =
      new Patience(Duration.ofSeconds(5), 9, Duration.ofDays(1));

  /** How long skipped events stay listed. */
  private static final Duration KEPT = Duration.ofDays(30);

  private final Task task;
  private final RoomId room;
  private final Callouts.Ports ports;
  private final ListenerStore listeners;
  private final WebhookClient client;
  private final Semaphore database;
  private final InstantSource clock;
  private final Instant end;
  private RoomHead done;
  private int attempts;

  /** The earliest start of the next run. */
  private Instant due = Instant.EPOCH;

  /**
   * @param database held by the run except while it waits for the receiver
   */
  Turn(
      Task task,
      Callouts.Ports ports,
      WebhookClient client,
      Semaphore database,
      InstantSource clock) {
    this.task = task;
    this.room = task.roomId();
    this.ports = ports;
    this.listeners = ports.listeners();
    this.client = client;
    this.database = database;
    this.clock = clock;
    this.end = clock.instant().plus(LONGEST);
    this.done = task.done();
    this.attempts = task.attempts();
  }

  void run() throws InterruptedException {
    database.acquire();
    try {
      if (sendMessages() && sendChanges()) {
        resendSkipped();
      }
      listeners.release(task, later(due, clock.instant()));
    } finally {
      database.release();
    }
  }

  /** Returns whether the run continues, as do the other methods that send. */
  private boolean sendMessages() throws InterruptedException {
    for (Message message : ports.messages().run(room, done.seq() + 1, Long.MAX_VALUE, BATCH)) {
      if (!sendInOrder(Event.created(message), new RoomHead(message.seq(), done.rev()))) {
        return false;
      }
    }
    return true;
  }

  /** A message that was not sent yet needs no change event: it is sent in its current state. */
  private boolean sendChanges() throws InterruptedException {
    ChangePage page = ports.changes().after(room, done.rev(), 0, BATCH);
    for (Message message : page.messages()) {
      long rev = message.revision().rev();
      if (message.seq() <= done.seq()
          && !sendInOrder(event(message, rev), new RoomHead(done.seq(), rev))) {
        return false;
      }
    }
    if (page.rev() > done.rev()) {
      advance(new RoomHead(done.seq(), page.rev()));
    }
    return true;
  }

  /** Retries once each skipped event for which a room admin requested it. */
  private void resendSkipped() throws InterruptedException {
    for (Untold untold : listeners.again(task.id(), BATCH)) {
      List<Message> found = ports.messages().run(room, untold.seq(), untold.seq(), 1);
      Runnable forget = () -> listeners.forget(task.id(), untold);
      if (found.isEmpty()) {
        forget.run();
        continue;
      }
      Event event = event(found.getFirst(), untold.rev());
      if (!send(event, forget, failure -> skip(event, failure))) {
        return;
      }
    }
  }

  private Event event(Message message, long rev) {
    return rev == 0
        ? Event.created(message)
        : Event.changed(message, rev, listeners.changedAt(room, message.seq()));
  }

  private boolean sendInOrder(Event event, RoomHead next) throws InterruptedException {
    return send(
        event,
        () -> advance(next),
        failure -> {
          if (isExpired(event)) {
            skip(event, failure);
            advance(next);
          } else {
            due = later(due, clock.instant().plus(RETRIES.pause(attempts)));
            listeners.noteFailure(task.id(), failure);
          }
        });
  }

  /** The time during which the webhook was paused does not count. */
  private boolean isExpired(Event event) {
    Instant since = later(event.timestamp(), task.activeSince());
    return attempts > RETRIES.attempts()
        || RETRIES.isOver(Duration.between(since, clock.instant()));
  }

  /**
   * Checks the lease after the event was read and before it is sent. A pause ends the lease, so
   * nothing that was written after a pause is sent.
   */
  private boolean send(Event event, Runnable onSuccess, Consumer<String> onFailure)
      throws InterruptedException {
    if (clock.instant().isAfter(end) || !listeners.holds(task)) {
      return false;
    }
    switch (post(event)) {
      case Result.Accepted _ -> {
        onSuccess.run();
        return true;
      }
      case Result.Rejected(var response) when response.statusCode() == GONE ->
          listeners.disable(task, HttpService.why(response));
      case Result.Rejected(var response) -> {
        Instant now = clock.instant();
        due = now.plus(HttpService.retryAfter(response, now).orElse(Duration.ZERO));
        onFailure.accept(HttpService.why(response));
      }
      case Result.Failed(String reason) -> onFailure.accept(reason);
    }
    return false;
  }

  private Result post(Event event) throws InterruptedException {
    database.release();
    try {
      return client.post(task.url(), task.secret(), event.id(task.id()), event.body());
    } finally {
      database.acquireUninterruptibly();
    }
  }

  private void skip(Event event, String failure) {
    Instant now = clock.instant();
    Untold untold = new Untold(event.message().seq(), event.rev(), now, failure, false);
    listeners.giveUp(task.id(), untold, now.minus(KEPT));
  }

  private void advance(RoomHead next) {
    done = next;
    attempts = 0;
    listeners.advance(task.id(), next);
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
