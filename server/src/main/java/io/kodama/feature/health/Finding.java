package io.kodama.feature.health;

import java.time.Instant;

/**
 * A symptom that a process observes.
 *
 * @param node the process's {@code server.name}
 */
public record Finding(String node, Symptom symptom, Instant since, Instant seenAt) {

  public HealthProblem problem() {
    return symptom.problem();
  }
}
