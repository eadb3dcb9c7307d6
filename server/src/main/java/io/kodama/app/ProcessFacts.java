package io.kodama.app;

import io.kodama.core.api.ServerStatus;
import io.kodama.platform.operations.SystemSampler;
import io.kodama.platform.runtime.Version;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;

/** Provides the status of this process to the API. */
record ProcessFacts(String processId, Metrics metrics, SystemSampler samples)
    implements ServerStatus {

  @Override
  public String service() {
    return "kodama";
  }

  @Override
  public String version() {
    return Version.text();
  }

  @Override
  public long connections() {
    long elsewhere =
        samples.processes().stream()
            .filter(process -> !process.identity().processId().equals(processId))
            .mapToLong(process -> process.levels().connections())
            .sum();
    return metrics.gaugeSnapshot().connections() + elsewhere;
  }

  @Override
  public void recordHistoryRead(Duration took) {
    metrics.recordHistoryPage(took);
  }
}
