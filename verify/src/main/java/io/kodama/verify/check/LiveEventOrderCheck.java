package io.kodama.verify.check;

import io.kodama.verify.check.LiveEventIndex.Published;
import io.kodama.verify.check.LiveEventIndex.Slot;
import io.kodama.verify.history.Event;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that the live events that one connection publishes in a room reach every other connection
 * in order. Events may be missing. A connection that watches a room again receives its retained
 * values again, which may be older than the last event it received. So may a per-connection value
 * that a gateway restores after a fault or after the value's removal. An overloaded gateway can
 * lose Redis without an injected fault, and its values are then removed and restored.
 */
final class LiveEventOrderCheck implements GuaranteeCheck {

  private record Last(long n, long line) {}

  /** A value, and the number of faults and of its slot's removals before it was received. */
  private record Version(long n, int interruptions) {}

  private record Origin(int from, int room) {}

  /** The events that one connection has received. */
  private static final class ReceiverState {
    final Map<Origin, Last> last = new HashMap<>();

    /** For each slot, how many received values could have been part of a snapshot. */
    final Map<Slot, Integer> snapshotCounts = new HashMap<>();

    /** The number of watch requests. Each allows every retained value to be sent once more. */
    int watchRequests;

    /** The latest received version of each per-connection value. */
    final Map<Slot, Version> connectionValues = new HashMap<>();

    /** Records a value, and returns whether a fault or a removal explains a repeat. */
    boolean isRestoredValue(Slot slot, Version version) {
      Version previous = slot.conn() == Event.HTTP ? null : connectionValues.put(slot, version);
      return previous != null
          && previous.interruptions() < version.interruptions()
          && previous.n() <= version.n();
    }

    /**
     * Returns whether a value can be part of a snapshot instead of a new event.
     *
     * @param isOutOfOrder whether a newer event of the same publisher was received before
     */
    boolean isSnapshotValue(Slot slot, boolean isOutOfOrder) {
      boolean can = isOutOfOrder || !snapshotCounts.containsKey(slot);
      return can && snapshotCounts.merge(slot, 1, Integer::sum) <= watchRequests;
    }
  }

  private final ViolationCollector findings = new ViolationCollector("Live event order");
  private final Map<Integer, ReceiverState> receivers = new HashMap<>();

  /** Counted over all receivers, because a slow one skips a removal that a value follows. */
  private final Map<Slot, Integer> removals = new HashMap<>();

  private final LiveEventIndex values;
  private long missed;
  private int faultEvents;

  LiveEventOrderCheck(LiveEventIndex values) {
    this.values = values;
  }

  @Override
  public void accept(Event event, long line) {
    switch (event) {
      case Event.Watch watch ->
          receivers.computeIfAbsent(watch.conn(), any -> new ReceiverState()).watchRequests++;
      case Event.LiveEventReceived received -> {
        missed += received.missed();
        Published value = values.find(received.n());
        if (value != null) {
          onReceived(received, value, line);
        } else if (received.owner() != Event.HTTP) {
          removals.merge(
              new Slot(received.room(), received.name(), received.owner()), 1, Integer::sum);
        }
      }
      case Event.Fault _ -> faultEvents++;
      case Event.Closed closed -> receivers.remove(closed.conn());
      default -> {}
    }
  }

  private void onReceived(Event.LiveEventReceived received, Published value, long line) {
    findings.countCase();
    ReceiverState receiver = receivers.computeIfAbsent(received.conn(), any -> new ReceiverState());
    Origin origin = new Origin(value.event.conn(), received.room());
    Last last = receiver.last.get(origin);
    boolean isOutOfOrder = last != null && received.n() <= last.n();
    int interruptions = faultEvents + removals.getOrDefault(value.slot(), 0);
    if (receiver.isRestoredValue(value.slot(), new Version(received.n(), interruptions))
        && isOutOfOrder) {
      return;
    }
    boolean isSnapshotValue =
        value.isRetained() && receiver.isSnapshotValue(value.slot(), isOutOfOrder);
    if (last == null || !isOutOfOrder) {
      receiver.last.put(origin, new Last(received.n(), line));
    } else if (!isSnapshotValue) {
      findings.addViolation(
          "connection %d received event %d of connection %d in room %d after event %d"
              .formatted(received.conn(), received.n(), origin.from(), origin.room(), last.n()),
          last.line(),
          line);
    }
  }

  @Override
  public Verdict verdict() {
    return findings.verdict(
        missed == 0 ? "" : "%,d transient events were dropped for slow readers".formatted(missed));
  }
}
