package io.kodama.feature.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.feature.models.CallMonitor.Kind;
import io.kodama.feature.models.ModelException.Reason;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallMonitorTest {
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final Metrics metrics = new Metrics();
  private final CallMonitor monitor = new CallMonitor(metrics, now::get);
  private final ModelSettings settings = settings("first");
  private final ModelEndpoint endpoint = settings.chat().orElseThrow();

  @AfterEach
  void stop() {
    metrics.close();
  }

  private static ModelSettings settings(String name) {
    return ModelSettingsTest.read(Map.of("model.url", "http://llm.example", "model.name", name));
  }

  private void fail(int times, Reason reason) {
    Supplier<String> call =
        () -> {
          throw new ModelException(reason, "Down.");
        };
    for (int i = 0; i < times; i++) {
      assertThatThrownBy(() -> monitor.record(Kind.CHAT, endpoint, call)).hasMessage("Down.");
    }
  }

  @Test
  void shouldReportThreeFailuresInARowUntilACallSucceeds() {
    fail(2, Reason.UNREACHABLE);
    fail(3, Reason.TOO_LONG);
    assertThat(monitor.problem(settings)).isEmpty();
    fail(1, Reason.TIMED_OUT);
    assertThat(monitor.problem(settings)).contains("llm.example: Down.");

    monitor.record(Kind.CHAT, endpoint, () -> "up");
    assertThat(monitor.problem(settings)).isEmpty();
    assertThat(metrics.scrape())
        .contains(
            "kodama_model_failures_total{reason=\"unreachable\"} 2",
            "kodama_model_calls_seconds_count{kind=\"chat\"} 7");
  }

  @Test
  void shouldForgetFailuresOfAnotherModelOrAfterAnHour() {
    fail(3, Reason.REJECTED);
    assertThat(monitor.problem(settings("second"))).isEmpty();
    now.set(Instant.EPOCH.plus(Duration.ofHours(1)));
    assertThat(monitor.problem(settings)).isEmpty();
  }
}
