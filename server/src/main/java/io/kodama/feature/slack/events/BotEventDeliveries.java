package io.kodama.feature.slack.events;

import io.kodama.core.feature.CoreServices;
import io.kodama.feature.integrations.bots.BotFeatures;
import io.kodama.feature.slack.events.BotEventStore.Lease;
import io.kodama.feature.slack.events.BotEventStore.Receiver;
import io.kodama.feature.slack.events.EventTransport.Attempt;
import io.kodama.feature.slack.socket.BotSocket;
import io.kodama.feature.slack.socket.BotSockets;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.DatabasePermit;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.outbound.FairShareLimiter;
import io.kodama.platform.outbound.WebhookClient;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** Delivers the events of each subscription in order and at least once. Thread-safe. */
final class BotEventDeliveries implements WorkQueue<Lease> {

  private static final int BATCH_SIZE = 100;
  private static final int MAX_RUNS = 512;
  private static final int MAX_RUNS_PER_BOT = 16;

  /** No event is sent later than this after the start of a run. */
  private static final Duration MAX_RUN_DURATION = Duration.ofSeconds(1);

  /** Longer than a run and its last request. After a crash, a room waits at most this long. */
  private static final Duration LEASE_DURATION = Duration.ofSeconds(15);

  /** Beyond this, an acknowledgment is dropped and its event is sent again. */
  private static final int MAX_LATE_ACKS = 10_000;

  private final CoreServices core;
  private final BotEventStore store;
  private final Function<UserId, SlackEventJson> formats;
  private final WebhookClient client;
  private final BotSockets sockets;
  private final FairShareLimiter<UserId> slots = new FairShareLimiter<>(MAX_RUNS, MAX_RUNS_PER_BOT);
  private final DatabasePermit database = new DatabasePermit();
  private final BlockingQueue<Long> lateAcks = new LinkedBlockingQueue<>(MAX_LATE_ACKS);

  BotEventDeliveries(
      CoreServices core,
      Function<UserId, SlackEventJson> formats,
      WebhookClient client,
      BotSockets sockets) {
    this.core = core;
    this.store = new BotEventStore(core.database());
    this.formats = formats;
    this.client = client;
    this.sockets = sockets;
  }

  @Override
  public Limits limits() {
    return new Limits(MAX_RUNS, LEASE_DURATION);
  }

  @Override
  public ChangeSignal changes(Database database) {
    return database.commitMonitor().commitsWhileNotEmpty("bot_subscriptions");
  }

  @Override
  public Backlog backlog(Instant now) {
    return store.backlog(now, sockets.connectedTokenIds());
  }

  @Override
  public List<Lease> claim(Instant now, Instant leaseEnd, int limit) {
    flushLateAcks();
    return store
        .leaseNext(now, leaseEnd, sockets.tokenIds(), slots.saturated())
        .filter(lease -> slots.tryAcquire(lease.receiver().bot()))
        .stream()
        .toList();
  }

  @Override
  public String key(Lease lease) {
    return "subscription %s of bot %s at %s"
        .formatted(lease.subscriptionId(), lease.receiver().bot(), lease.queuedSeq());
  }

  @Override
  public void process(Lease lease) throws Exception {
    database.holdDuring(() -> deliver(lease));
  }

  @Override
  public void setAside(Lease lease) {
    List<BotEvent> due = store.listDue(lease, now(), 1);
    due.forEach(event -> finish(event.id(), BotEventOutcome.SKIPPED));
    if (due.isEmpty()) { // the next messages cannot be read
      findRoom(lease)
          .map(room -> Math.min(room.lastSeq(), lease.queuedSeq() + BATCH_SIZE))
          .ifPresent(seq -> store.queueMessages(lease, List.of(), false, _ -> false, seq));
    }
    store.release(lease, now());
  }

  @Override
  public void release(Lease lease) {
    slots.release(lease.receiver().bot());
  }

  private void deliver(Lease lease) throws InterruptedException {
    Optional<EventTransport> transport = findTransport(lease.receiver());
    Duration backoff = transport.isEmpty() ? Duration.ZERO : sendBatch(lease, transport.get());
    store.release(lease, now().plus(backoff));
  }

  private Optional<Room> findRoom(Lease lease) {
    return Optional.ofNullable(lease.roomId()).flatMap(core.stores().rooms()::find);
  }

  private Optional<EventTransport> findTransport(Receiver receiver) {
    if (receiver.endpoint() != null) {
      return Optional.of(new HttpEventTransport(client, receiver.endpoint(), core.clock()));
    }
    List<BotSocket> open = sockets.writable(receiver.tokenId());
    return open.isEmpty() ? Optional.empty() : Optional.of(new SocketEventTransport(open));
  }

  /** Returns how long the subscription waits before its next run. */
  private Duration sendBatch(Lease lease, EventTransport transport) throws InterruptedException {
    Instant deadline = now().plus(MAX_RUN_DURATION);
    Optional<Room> room = findRoom(lease);
    SlackEventJson json = formats.apply(lease.receiver().bot());
    for (BotEvent event : nextBatch(lease, room)) {
      Optional<String> payload =
          event.isSubscribed(lease.receiver().features(), room)
              ? json.toPayload(event, lease.receiver().bot(), room)
              : Optional.empty();
      // Checked after reading, so nothing that was written after a loss of access is sent.
      if (!store.isValid(lease)) {
        break;
      }
      if (payload.isEmpty()) {
        store.delete(List.of(event.id()));
        continue;
      }
      switch (database.releaseDuring(() -> transport.send(event, payload.get()))) {
        case Attempt.Acknowledged _ -> finish(event.id(), BotEventOutcome.DELIVERED);
        case Attempt.Skipped _ -> finish(event.id(), BotEventOutcome.SKIPPED);
        case Attempt.Pending(var acknowledgment, Duration delay) -> {
          postpone(event, "timeout", now().plus(delay));
          var _ =
              acknowledgment
                  .thenRun(() -> lateAcks.offer(event.id()))
                  .thenRun(core.database().commitMonitor().commits()::signal);
        }
        case Attempt.Failed(String reason, Duration delay) -> {
          postpone(event, reason, Instant.EPOCH);
          return delay;
        }
        case Attempt.NotSent _ -> {
          return Duration.ZERO;
        }
      }
      if (now().isAfter(deadline)) {
        break;
      }
    }
    return Duration.ZERO;
  }

  /** Queues new messages only when no event is due, so a dead bot accumulates none. */
  private List<BotEvent> nextBatch(Lease lease, Optional<Room> room) {
    List<BotEvent> due = store.listDue(lease, now(), BATCH_SIZE);
    if (!due.isEmpty() || room.isEmpty() || room.get().lastSeq() <= lease.queuedSeq()) {
      return due;
    }
    long lastSeq = room.get().lastSeq();
    BotFeatures features = lease.receiver().features();
    boolean allMessages = features.subscribesTo(BotEvent.messageEvent(room.get()));
    List<Message> messages =
        !allMessages && !features.subscribesTo("app_mention") && features.agent() == null
            ? List.of()
            : core.stores()
                .messages()
                .readRange(room.get().roomId(), lease.queuedSeq() + 1, lastSeq, BATCH_SIZE);
    Instant oldest = now().minus(BotEvent.MAX_AGE);
    store.queueMessages(
        lease,
        messages.stream().filter(message -> message.timestamp().isAfter(oldest)).toList(),
        allMessages,
        message ->
            message.extras().streaming()
                || SlackEventJson.mentions(message, lease.receiver().bot()),
        messages.isEmpty() ? lastSeq : messages.getLast().seq());
    return store.listDue(lease, now(), BATCH_SIZE);
  }

  private void finish(long eventId, BotEventOutcome outcome) {
    store.delete(List.of(eventId));
    core.metrics().increment(outcome);
  }

  private void postpone(BotEvent event, String reason, Instant dueAt) {
    store.recordFailedAttempt(event, reason, dueAt);
    core.metrics().increment(BotEventOutcome.POSTPONED);
  }

  /** Deletes the events that were acknowledged after their run had stopped waiting. */
  void flushLateAcks() {
    List<Long> eventIds = new ArrayList<>();
    if (lateAcks.drainTo(eventIds) > 0) {
      store.delete(eventIds);
      eventIds.forEach(_ -> core.metrics().increment(BotEventOutcome.DELIVERED));
    }
  }

  private Instant now() {
    return core.clock().instant();
  }
}
