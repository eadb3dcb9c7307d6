package io.kodama.feature.calls;

import io.kodama.platform.jobs.ItemGuard;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Applies timeouts and changes of rooms and accounts to calls. Any number of processes can run it.
 * Not thread-safe.
 *
 * <p>Clients cannot reconnect while the server or its database is down, but their media still
 * flows. Participants therefore expire only after this job has run without interruption for a whole
 * {@link CallStore#RECONNECT_TIMEOUT}, not counting the startup, when the port is still closed.
 */
final class CallExpiry {

  /** A longer gap between successful runs counts as an outage. */
  private static final Duration MAX_GAP = Duration.ofSeconds(5);

  private final CallStore store;
  private final CallService calls;
  private final ItemGuard guard;
  private final BooleanSupplier hasStarted;
  private final InstantSource clock;
  private Instant lastRun = Instant.MIN;
  private Instant graceEnd = Instant.MAX;

  CallExpiry(
      CallStore store,
      CallService calls,
      ItemGuard guard,
      BooleanSupplier hasStarted,
      InstantSource clock) {
    this.store = store;
    this.calls = calls;
    this.guard = guard;
    this.hasStarted = hasStarted;
    this.clock = clock;
  }

  /** Returns whether any call is stored. */
  boolean runOnce() {
    boolean foundCalls = store.hasCalls();
    List<CallStore.Outdated> due = foundCalls ? store.listOutdated() : List.of();
    recordProgress();
    guard.forEach(
        due.stream().filter(this::needsUpdate).toList(),
        call -> "room " + call.room(),
        this::update);
    return foundCalls;
  }

  private boolean needsUpdate(CallStore.Outdated call) {
    return hasExpired(call) || !call.unauthorized().isEmpty() || !call.silenced().isEmpty();
  }

  private boolean hasExpired(CallStore.Outdated call) {
    return !call.disconnected().isEmpty() && lastRun.isAfter(graceEnd);
  }

  private void update(CallStore.Outdated call) {
    calls.removeOutdated(call.room(), hasExpired(call));
    recordProgress();
  }

  private void recordProgress() {
    Instant now = clock.instant();
    if (!hasStarted.getAsBoolean() || now.isAfter(lastRun.plus(MAX_GAP))) {
      graceEnd = now.plus(CallStore.RECONNECT_TIMEOUT);
    }
    lastRun = now;
  }
}
