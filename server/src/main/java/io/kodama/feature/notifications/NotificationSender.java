package io.kodama.feature.notifications;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.store.Range;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.push.MessageSummaries;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.Badge;
import io.kodama.feature.notifications.store.BadgeCounts;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.feature.notifications.store.PendingNotificationStore.LeaseResult;
import io.kodama.feature.notifications.store.PendingNotificationStore.NotificationDetails;
import io.kodama.feature.notifications.store.PushLog;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.model.Message;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the pending notifications of one push service, each batch concurrently. It first rechecks
 * each one: notifications for messages that have since been read, shown or muted are dropped, and
 * those in quiet hours are postponed. Thread-safe; blocks.
 */
final class NotificationSender {

  /** From a notification's oldest message to the first attempt to send it. */
  static final Meter.Histogram MESSAGE_TO_PUSH =
      new Meter.Histogram(
          "kodama.message.to.push",
          "Time from accepting a message to the first attempt to send its notification to a push"
              + " service");

  private static final Logger LOG = LoggerFactory.getLogger(NotificationSender.class);

  /** A notification's message count is capped at this number. */
  private static final int MAX_COUNT = 100;

  private final PendingNotificationStore store;
  private final UserStore users;
  private final DeliveryReceipts receipts;
  private final PushService service;
  private final PushCaller caller;
  private final PushOutcomeHandler outcomeHandler;
  private final Rules rules;
  private final InstantSource clock;
  private final Metrics metrics;
  private final Consumer<Duration> messageToPush;

  /**
   * @param pause the minimum interval between two notifications for a room on one device
   * @param expiry the age after which a message triggers no notification
   * @param includesContent whether message content may be sent to this service
   */
  record Rules(Duration pause, Duration expiry, boolean includesContent) {}

  NotificationSender(
      PushNotifier.Dependencies ports,
      PushService service,
      PushCaller caller,
      Rules rules,
      InstantSource clock,
      Metrics metrics) {
    this.store = ports.notices();
    this.users = ports.users();
    this.receipts = ports.receipts();
    this.service = service;
    this.caller = caller;
    this.outcomeHandler =
        new PushOutcomeHandler(service.kind(), ports.devices(), caller, rules.pause(), metrics);
    this.rules = rules;
    this.clock = clock;
    this.metrics = metrics;
    this.messageToPush = metrics.register(MESSAGE_TO_PUSH);
  }

  void send(List<Lease> batch, ItemGuard guard) throws InterruptedException {
    guard.run(
        batch,
        lease -> lease.kind() + " in room " + lease.roomId(),
        this::sendTogether,
        leases -> store.release(withdrawn(leases, List.of(), now()), now()));
  }

  private void sendTogether(List<Lease> batch) throws InterruptedException {
    Instant now = now();
    List<NotificationDetails> cases = store.loadDetails(batch, now);
    List<LeaseResult> settled = new ArrayList<>(withdrawn(batch, cases, now));
    List<OutgoingNotification> outgoing = new ArrayList<>();
    Queue<PushLog.Attempt> attempts = new ConcurrentLinkedQueue<>();
    DeliveredSeqs delivered = DeliveredSeqs.read(receipts, members(cases));
    for (var part : ReadBudget.batches(cases, this::loadMessages)) {
      Map<Range, List<Message>> messages = part.result();
      List<Message> all = messages.values().stream().flatMap(List::stream).toList();
      MessageAddressees addressees =
          MessageAddressees.load(all, store)
              .with(ThreadFollowers.load(all, members(part.keys()), store));
      for (NotificationDetails pending : part.keys()) {
        Optional<Instant> quietUntil =
            Optional.ofNullable(pending.quiet()).flatMap(quiet -> quiet.endAt(now));
        Optional<NotificationDigest> digest =
            NotificationDigest.of(
                    messages.getOrDefault(range(pending), List.of()),
                    pending.lease().userId(),
                    pending.member(),
                    delivered.upTo(
                        pending.lease().roomId(), pending.lease().userId(), pending.member()),
                    now.minus(rules.expiry()),
                    addressees)
                .or(() -> mentionedByEdit(pending, messages, addressees))
                .map(found -> found.namingEditor(pending));
        if (digest.isEmpty()) {
          PushStage.DROPPED.record(metrics, service.kind());
          settled.add(new LeaseResult(pending.lease(), pending.newestSeq(), now, 0));
        } else if (quietUntil.isPresent()) {
          settled.add(new LeaseResult(pending.lease(), 0, quietUntil.get(), LeaseResult.UNCHANGED));
          attempts.add(
              attempt(pending, digest.get(), new PushResult(PushResult.Type.QUIET_HOURS, null)));
        } else {
          boolean names = addressees.isMentioned(digest.get().newest(), pending.member());
          outgoing.add(new OutgoingNotification(pending, digest.get(), names));
        }
      }
    }
    settled.addAll(deliver(outgoing, attempts));
    try {
      new PushLog(store.database()).append(List.copyOf(attempts), now());
    } finally {
      store.release(settled, now());
    }
  }

  private Map<Range, List<Message>> loadMessages(List<NotificationDetails> cases) {
    return store.findNewestMessages(
        cases.stream().flatMap(NotificationSender::ranges).distinct().toList(), MAX_COUNT);
  }

  private static PushLog.Attempt attempt(
      NotificationDetails pending, NotificationDigest digest, PushResult result) {
    return new PushLog.Attempt(pending.lease(), result, digest.since(), digest.newest().seq());
  }

  /** Returns the current time at the store's precision. */
  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  private static Range range(NotificationDetails pending) {
    return new Range(pending.lease().roomId(), pending.member().readSeq(), pending.newestSeq());
  }

  /** Returns the range of the message that was edited to mention the user, if any. */
  private static Optional<Range> edited(NotificationDetails pending) {
    return Optional.ofNullable(pending.mentionSeq())
        .map(seq -> new Range(pending.lease().roomId(), seq - 1, seq));
  }

  private static Stream<Range> ranges(NotificationDetails pending) {
    return Stream.concat(Stream.of(range(pending)), edited(pending).stream());
  }

  /**
   * Notifies even a user who read the message before the edit, unless it no longer mentions the
   * user.
   */
  private static Optional<NotificationDigest> mentionedByEdit(
      NotificationDetails pending,
      Map<Range, List<Message>> messages,
      MessageAddressees addressees) {
    return edited(pending).map(range -> messages.getOrDefault(range, List.of())).stream()
        .flatMap(List::stream)
        .filter(message -> addressees.isMentioned(message, pending.member()))
        .filter(message -> !addressees.blocks().hides(message, pending.lease().userId()))
        .map(message -> new NotificationDigest(message, 1, pending.since()))
        .findFirst();
  }

  private static Map<RoomId, Set<UserId>> members(List<NotificationDetails> cases) {
    Map<RoomId, Set<UserId>> members = new HashMap<>();
    cases.forEach(
        pending ->
            members
                .computeIfAbsent(pending.lease().roomId(), _ -> new HashSet<>())
                .add(pending.lease().userId()));
    return members;
  }

  /** Settles the notifications that are no longer wanted or that another process has taken over. */
  private static List<LeaseResult> withdrawn(
      List<Lease> batch, List<NotificationDetails> cases, Instant now) {
    Set<Lease> current = new HashSet<>();
    cases.forEach(pending -> current.add(pending.lease()));
    return batch.stream()
        .filter(due -> !current.contains(due))
        .map(due -> new LeaseResult(due, LeaseResult.ALL, now, 0))
        .toList();
  }

  private Collection<LeaseResult> deliver(
      List<OutgoingNotification> outgoing, Queue<PushLog.Attempt> attempts)
      throws InterruptedException {
    MessageSummaries summaries =
        MessageSummaries.load(
            outgoing.stream().map(next -> next.digest().newest()).toList(),
            outgoing.stream().map(next -> next.notice().lease().userId()).toList(),
            users);
    Map<UserId, Badge> badges = badges(outgoing);
    Map<UserId, Map<RoomId, Integer>> unread = unread(outgoing);
    List<Callable<LeaseResult>> calls = new ArrayList<>(outgoing.size());
    for (OutgoingNotification next : outgoing) {
      PushNotification notification =
          next.render(
              summaries,
              unread.getOrDefault(next.notice().lease().userId(), Map.of()),
              badges.get(next.notice().lease().userId()),
              rules,
              clock.instant());
      calls.add(() -> deliver(next, notification, attempts));
    }
    List<LeaseResult> settled = new ArrayList<>(outgoing.size());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<LeaseResult> call : threads.invokeAll(calls)) {
        try {
          settled.add(call.get());
        } catch (ExecutionException e) {
          LOG.atError().setCause(e.getCause()).log("Failed to send a notification; will retry");
        }
      }
    }
    return settled;
  }

  /** Returns the recipients' badge counts, which only Web Push carries. */
  private Map<UserId, Badge> badges(List<OutgoingNotification> outgoing) {
    if (service.kind() != PushKind.WEBPUSH) {
      return Map.of();
    }
    Set<UserId> recipients =
        outgoing.stream().map(next -> next.notice().lease().userId()).collect(Collectors.toSet());
    return new BadgeCounts(store.database()).of(recipients, now());
  }

  /** Returns the unread counts of users whose device may show only one notification in total. */
  private Map<UserId, Map<RoomId, Integer>> unread(List<OutgoingNotification> outgoing) {
    Set<UserId> userIds = new HashSet<>();
    for (OutgoingNotification next : outgoing) {
      if (service.keepsOnlyLatest(next.notice().subscription())) {
        userIds.add(next.notice().lease().userId());
      }
    }
    Instant now = now();
    return userIds.isEmpty()
        ? Map.of()
        : store.countUnread(userIds, now, now.minus(rules.expiry()));
  }

  private LeaseResult deliver(
      OutgoingNotification next, PushNotification notification, Queue<PushLog.Attempt> attempts)
      throws InterruptedException {
    NotificationDetails pending = next.notice();
    PushCaller.Result result =
        caller.send(
            service,
            pending.subscription(),
            notification,
            () -> {
              PushStage.SENT.record(metrics, service.kind());
              if (pending.attempts() == 0) {
                messageToPush.accept(Duration.between(next.digest().since(), clock.instant()));
              }
            });
    attempts.add(attempt(pending, next.digest(), result.describe(service.kind())));
    return outcomeHandler.settle(pending, result, now());
  }
}
