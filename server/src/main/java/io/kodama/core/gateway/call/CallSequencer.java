package io.kodama.core.gateway.call;

import io.kodama.core.call.Call;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Puts the versions of each room's calls in order, and drops duplicates. Concurrent requests
 * publish their versions in any order, so one that arrives early is held briefly for its
 * predecessors. If they were lost, it is applied without them. Not thread-safe.
 */
final class CallSequencer {

  /** When a room holds this many versions, they are applied without further waiting. */
  static final int MAX_HELD = 64;

  /** How many ended calls are remembered. The oldest is forgotten first. */
  private static final int MAX_ENDED = 10_000;

  /** For how many reconciliations an ended call is remembered. */
  static final int ENDED_ROUNDS = 30;

  private record Held(Call call, CompletableFuture<Void> done) {}

  private final Consumer<Call> output;
  private final Executor afterHoldTime;
  private final Map<RoomId, Call> running = new HashMap<>();
  private final Map<RoomId, List<Held>> held = new HashMap<>();

  /** The round in which each call ended, so that a late version does not revive it. */
  private final SequencedMap<Long, Long> ended = new LinkedHashMap<>();

  private long round;

  /**
   * @param output receives the versions in order
   * @param afterHoldTime runs a task later, never concurrently with another use of this object
   */
  CallSequencer(Consumer<Call> output, Executor afterHoldTime) {
    this.output = output;
    this.afterHoldTime = afterHoldTime;
  }

  /** Returns a snapshot of the calls that have not ended. */
  List<Call> running() {
    return List.copyOf(running.values());
  }

  /** Accepts a version. The result completes when it has been passed on or dropped. */
  CompletableFuture<Void> offer(Call call) {
    RoomId room = call.roomId();
    Held version = new Held(call, new CompletableFuture<>());
    List<Held> waiting = held.computeIfAbsent(room, _ -> new ArrayList<>());
    waiting.add(version);
    release(room, waiting.size() >= MAX_HELD);
    if (!version.done().isDone()) {
      afterHoldTime.execute(() -> release(room, !version.done().isDone()));
    }
    return version.done();
  }

  /**
   * Catches up with the database.
   *
   * @param known the result of {@link #running} from before the database was read
   */
  void reconcile(List<Call> known, List<Call> stored) {
    Map<Long, Call> storedById = stored.stream().collect(Collectors.toMap(Call::id, call -> call));
    for (Call call : known) {
      Call found = storedById.get(call.id());
      if (found == null) {
        // Its last versions may still be on their way, so this one must not be the next in order.
        offer(call.endedAt(Long.MAX_VALUE));
      } else if (found.version() <= call.version()
          && !found.equals(call)
          && running.replace(call.roomId(), call, found)) {
        output.accept(found); // a database failover has lost commits
      }
    }
    stored.forEach(this::offer);
    round++;
    ended.values().removeIf(endedIn -> round - endedIn >= ENDED_ROUNDS);
  }

  /** Applies the held versions of a room that are due, or all of them. */
  private void release(RoomId room, boolean skipGaps) {
    List<Held> waiting = held.get(room);
    if (waiting == null) {
      return;
    }
    Comparator<Call> order =
        Comparator.comparing(this::isBehindAnotherCall)
            .thenComparingLong(Call::id)
            .thenComparingLong(Call::version);
    while (!waiting.isEmpty()) {
      Optional<Held> next =
          waiting.stream()
              .filter(one -> skipGaps || isDue(one.call()))
              .min(Comparator.comparing(Held::call, order));
      if (next.isEmpty()) {
        return;
      }
      waiting.remove(next.get());
      apply(next.get().call());
      next.get().done().complete(null);
    }
    held.remove(room);
  }

  private boolean isDue(Call call) {
    return ended.containsKey(call.id())
        || (!isBehindAnotherCall(call) && call.version() <= appliedVersion(call.roomId()) + 1);
  }

  private boolean isBehindAnotherCall(Call call) {
    Call current = running.get(call.roomId());
    return current != null && current.id() != call.id();
  }

  private long appliedVersion(RoomId room) {
    Call current = running.get(room);
    return current == null ? 0 : current.version();
  }

  /**
   * Applies a version without waiting, unless it is outdated. It is also dropped if its room has
   * another call, because only {@link #reconcile} can decide which of the two has ended.
   */
  void apply(Call call) {
    if (ended.containsKey(call.id())
        || isBehindAnotherCall(call)
        || call.version() <= appliedVersion(call.roomId())) {
      return;
    }
    if (call.state() == Call.State.ENDED) {
      running.remove(call.roomId());
      ended.put(call.id(), round);
      if (ended.size() > MAX_ENDED) {
        ended.pollFirstEntry();
      }
    } else {
      running.put(call.roomId(), call);
    }
    output.accept(call);
  }
}
