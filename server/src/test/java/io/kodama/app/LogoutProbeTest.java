package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.health.Finding;
import io.kodama.feature.health.Symptom;
import io.kodama.feature.signin.LogoutResults;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogoutProbeTest {

  private static final Instant NOW = Instant.EPOCH;

  private static LogoutProbe probe(LogoutResults results) {
    return new LogoutProbe(() -> List.of("company", "other"), results);
  }

  @Test
  void shouldReportARejectionAcrossRestartsUntilATokenIsAcceptedOrForADay() {
    LogoutResults results = new LogoutResults();
    results.record("removed", NOW, "no exp");
    assertThat(probe(results).run(NOW, Optional.empty())).isEmpty();

    results.record("company", NOW, "no exp");
    results.record("other", NOW, null);
    Symptom symptom = probe(results).run(NOW, Optional.empty()).orElseThrow();
    Optional<Finding> previous = Optional.of(new Finding("node", symptom, NOW, NOW));
    assertThat(probe(new LogoutResults()).run(NOW, previous)).contains(symptom);
    assertThat(probe(results).run(NOW.plus(Duration.ofDays(1)), previous)).isEmpty();

    results.record("company", NOW, null);
    assertThat(probe(results).run(NOW, previous)).isEmpty();
  }
}
