package io.kodama.feature.health;

import java.time.Instant;
import java.util.Optional;

/** Runs one health check. May block, and is never called concurrently. */
public interface HealthProbe {

  /**
   * Returns empty if the check passes.
   *
   * @param previous the last result, which may be from before a restart
   */
  Optional<Symptom> run(Instant now, Optional<Finding> previous);
}
