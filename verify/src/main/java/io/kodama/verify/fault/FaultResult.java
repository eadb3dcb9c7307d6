package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Optional;

/**
 * The result of one injected fault.
 *
 * @param began the start of the fault, relative to the start of the run
 * @param ended when messages flowed again or the wait timed out
 * @param recovery the time until messages flowed again for all users; empty on timeout or if the
 *     fault could not be injected
 * @param restartTime the time until the killed node responded again, which is part of the recovery
 *     only if no other node could take over; empty if nothing was killed
 * @param problem why the fault could not be injected, or empty if it was
 */
public record FaultResult(
    FaultKind kind,
    String target,
    Duration began,
    Duration ended,
    Optional<Duration> recovery,
    Optional<Duration> restartTime,
    String problem) {

  public boolean wasInjected() {
    return problem.isEmpty();
  }

  boolean overlaps(FaultResult other) {
    return !other.equals(this)
        && began.compareTo(other.ended) < 0
        && other.began.compareTo(ended) < 0;
  }
}
