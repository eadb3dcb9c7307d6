package io.kodama.feature.health;

import io.kodama.schema.MarkerScenario;
import io.kodama.schema.MarkerStep;
import io.kodama.schema.ScenarioUser;

/** Fills this feature's tables with marked data. */
final class HealthMarkerStep implements MarkerStep {

  @Override
  public void run(MarkerScenario scenario) {
    ScenarioUser user = scenario.user();
    // Only a job writes this row, at a time that a test cannot choose.
    scenario.execute(
        """
        INSERT INTO health_notifications (user_id, is_email, subject, body, is_disk_full, created_at, due_at)
        VALUES (%s, true, '', '', false, now(), '%s')"""
            .formatted(user.id(), MarkerScenario.tomorrow()));
  }
}
