package io.kodama.feature.notifications;

import static java.util.stream.Collectors.groupingBy;

import io.kodama.feature.notifications.push.NoticeQueue;
import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.notifications.store.NoticeStore.Due;
import io.kodama.feature.notifications.store.NoticeStore.Settled;
import io.kodama.model.PushKind;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.PushHop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/** Enqueues pending notifications that are due. Not thread-safe; blocks. */
public final class Dispatcher {

  private static final int AT_ONCE = 2_000;

  /** The time allowed for queueing and sending. After it, the notifications become due again. */
  private static final Duration TAKEN = Duration.ofMinutes(1);

  /** The delay when the queue is full. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final NoticeStore store;
  private final NoticeQueue queue;
  private final Set<PushKind> kinds;
  private final InstantSource clock;
  private final Metrics metrics;

  /**
   * @param kinds the kinds that have a configured service; notifications of other kinds are
   *     discarded
   */
  Dispatcher(
      NoticeStore store,
      NoticeQueue queue,
      Set<PushKind> kinds,
      InstantSource clock,
      Metrics metrics) {
    this.store = store;
    this.queue = queue;
    this.kinds = kinds;
    this.clock = clock;
    this.metrics = metrics;
  }

  void dispatch() throws InterruptedException {
    List<Due> due;
    boolean room = true;
    do {
      Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      due = store.takeDue(now, now.plus(TAKEN), AT_ONCE);
      for (var ofKind : due.stream().collect(groupingBy(Due::kind)).entrySet()) {
        room &= put(ofKind.getKey(), ofKind.getValue(), now);
      }
    } while (due.size() == AT_ONCE && room);
  }

  private boolean put(PushKind kind, List<Due> notices, Instant now) throws InterruptedException {
    if (!kinds.contains(kind)) {
      store.settle(notices.stream().map(n -> new Settled(n, Settled.ALL, now, 0)).toList(), now);
      return true;
    }
    for (int from = 0; from < notices.size(); from += NoticeQueue.BATCH) {
      List<Due> batch =
          List.copyOf(notices.subList(from, Math.min(from + NoticeQueue.BATCH, notices.size())));
      if (!queue.put(kind, batch)) {
        List<Due> left = notices.subList(from, notices.size());
        store.settle(
            left.stream().map(n -> new Settled(n, 0, now.plus(RETRY), Settled.AS_BEFORE)).toList(),
            now);
        return false;
      }
      metrics.push(PushHop.QUEUED, kind, batch.size());
    }
    return true;
  }
}
