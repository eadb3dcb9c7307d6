package io.kodama.feature.notifications;

import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.push.Notification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.notifications.store.NoticeStore.Case;
import io.kodama.feature.notifications.store.NoticeStore.Due;
import io.kodama.feature.notifications.store.NoticeStore.Range;
import io.kodama.feature.notifications.store.NoticeStore.Settled;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.PushHop;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the pending notifications of one push service, each batch concurrently. It first rechecks
 * each one: notifications for messages that have since been read, shown or muted are dropped, and
 * those in quiet hours are postponed. Thread-safe; blocks.
 */
public final class Sender {

  private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

  /** A notification's message count is capped at this number. */
  private static final int COUNTED = 100;

  private final NoticeStore store;
  private final UserStore users;
  private final DeliveryReceipts receipts;
  private final PushService service;
  private final Courier courier;
  private final Settlement settlement;
  private final Rules rules;
  private final InstantSource clock;
  private final Metrics metrics;

  /**
   * @param pause the minimum interval between two notifications for a room on one device
   * @param expiry the age after which a message triggers no notification
   * @param quotes whether message content may be sent to this service
   */
  record Rules(Duration pause, Duration expiry, boolean quotes) {}

  Sender(
      Notifier.Ports ports,
      PushService service,
      Courier courier,
      Rules rules,
      InstantSource clock,
      Metrics metrics) {
    this.store = ports.notices();
    this.users = ports.users();
    this.receipts = ports.receipts();
    this.service = service;
    this.courier = courier;
    this.settlement =
        new Settlement(service.kind(), ports.devices(), courier, rules.pause(), metrics);
    this.rules = rules;
    this.clock = clock;
    this.metrics = metrics;
  }

  void send(List<Due> batch) throws InterruptedException {
    Instant now = now();
    List<Case> cases = store.cases(batch, now);
    List<Settled> settled = new ArrayList<>(withdrawn(batch, cases, now));
    List<OutgoingNotice> outgoing = new ArrayList<>();
    DeliveredSeqs delivered = DeliveredSeqs.read(receipts, members(cases));
    Map<Range, List<Message>> messages =
        store.newest(cases.stream().flatMap(Sender::ranges).distinct().toList(), COUNTED);
    Addressed addressed =
        Addressed.in(messages.values().stream().flatMap(List::stream).toList(), store);
    for (Case notice : cases) {
      Optional<Instant> quietUntil =
          Optional.ofNullable(notice.quiet()).flatMap(quiet -> quiet.endAt(now));
      Optional<Digest> digest =
          Digest.of(
                  messages.getOrDefault(range(notice), List.of()),
                  notice.due().userId(),
                  notice.member(),
                  delivered.upTo(notice.due().roomId(), notice.due().userId(), notice.member()),
                  now.minus(rules.expiry()),
                  addressed)
              .or(() -> namedByEdit(notice, messages, addressed));
      if (digest.isEmpty()) {
        metrics.push(PushHop.DROPPED, service.kind());
        settled.add(new Settled(notice.due(), notice.newestSeq(), now, 0));
      } else if (quietUntil.isPresent()) {
        settled.add(new Settled(notice.due(), 0, quietUntil.get(), Settled.AS_BEFORE));
      } else {
        boolean names = addressed.names(digest.get().newest(), notice.member());
        outgoing.add(new OutgoingNotice(notice, digest.get(), names));
      }
    }
    settled.addAll(tell(outgoing));
    store.settle(settled, now());
  }

  /** Returns the current time at the store's precision. */
  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  private static Range range(Case notice) {
    return new Range(notice.due().roomId(), notice.member().readSeq(), notice.newestSeq());
  }

  /** Returns the range of the message that was edited to mention the user, if any. */
  private static Optional<Range> edited(Case notice) {
    return Optional.ofNullable(notice.namedSeq())
        .map(seq -> new Range(notice.due().roomId(), seq - 1, seq));
  }

  private static Stream<Range> ranges(Case notice) {
    return Stream.concat(Stream.of(range(notice)), edited(notice).stream());
  }

  /**
   * Notifies even a user who read the message before the edit, unless it no longer mentions the
   * user.
   */
  private static Optional<Digest> namedByEdit(
      Case notice, Map<Range, List<Message>> messages, Addressed addressed) {
    return edited(notice).map(range -> messages.getOrDefault(range, List.of())).stream()
        .flatMap(List::stream)
        .filter(message -> addressed.names(message, notice.member()))
        .map(message -> new Digest(message, 1, notice.since()))
        .findFirst();
  }

  private static Map<RoomId, Set<UserId>> members(List<Case> cases) {
    Map<RoomId, Set<UserId>> members = new HashMap<>();
    cases.forEach(
        notice ->
            members
                .computeIfAbsent(notice.due().roomId(), _ -> new HashSet<>())
                .add(notice.due().userId()));
    return members;
  }

  /** Settles the notifications that are no longer wanted or that another process has taken over. */
  private static List<Settled> withdrawn(List<Due> batch, List<Case> cases, Instant now) {
    Set<Due> standing = new HashSet<>();
    cases.forEach(notice -> standing.add(notice.due()));
    return batch.stream()
        .filter(due -> !standing.contains(due))
        .map(due -> new Settled(due, Settled.ALL, now, 0))
        .toList();
  }

  private Collection<Settled> tell(List<OutgoingNotice> outgoing) throws InterruptedException {
    Set<UserId> shown = new HashSet<>();
    for (OutgoingNotice next : outgoing) {
      Message newest = next.digest().newest();
      shown.add(newest.userId());
      newest.mentions().stream().map(Mention::userId).filter(Objects::nonNull).forEach(shown::add);
    }
    Map<UserId, String> names = new HashMap<>();
    users.findAll(shown).forEach(user -> names.put(user.userId(), user.displayName()));
    Map<UserId, Map<RoomId, Integer>> unread = unread(outgoing);
    List<Callable<Settled>> calls = new ArrayList<>(outgoing.size());
    for (OutgoingNotice next : outgoing) {
      Notification notification =
          next.notification(
              names,
              unread.getOrDefault(next.notice().due().userId(), Map.of()),
              rules,
              clock.instant());
      calls.add(() -> tell(next, notification));
    }
    List<Settled> settled = new ArrayList<>(outgoing.size());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Settled> call : threads.invokeAll(calls)) {
        try {
          settled.add(call.get());
        } catch (ExecutionException e) {
          LOG.atError().setCause(e.getCause()).log("a notification failed and comes due again");
        }
      }
    }
    return settled;
  }

  /** Returns the unread counts of users whose device may show only one notification in total. */
  private Map<UserId, Map<RoomId, Integer>> unread(List<OutgoingNotice> outgoing) {
    Set<UserId> asked = new HashSet<>();
    for (OutgoingNotice next : outgoing) {
      if (service.keepsOne(next.notice().subscription())) {
        asked.add(next.notice().due().userId());
      }
    }
    Instant now = now();
    return asked.isEmpty() ? Map.of() : store.unread(asked, now, now.minus(rules.expiry()));
  }

  private Settled tell(OutgoingNotice next, Notification notification) throws InterruptedException {
    Case notice = next.notice();
    Courier.Answer answer =
        courier.carry(
            service,
            notice.subscription(),
            notification,
            () -> {
              metrics.push(PushHop.SENT, service.kind());
              if (notice.attempts() == 0) {
                metrics.messageToPush(Duration.between(next.digest().since(), clock.instant()));
              }
            });
    return settlement.settle(notice, answer, now());
  }
}
