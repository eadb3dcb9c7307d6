package io.kodama.app;

import io.kodama.core.api.ServerStatus;
import io.kodama.platform.operations.SystemSampler;
import io.kodama.platform.runtime.Version;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;

/** Provides the status of this process to the API. */
record ProcessStatus(String processId, Metrics metrics, SystemSampler samples)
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
    long otherProcesses =
        samples.processes().stream()
            .filter(process -> !process.identity().processId().equals(processId))
            .mapToLong(process -> process.levels().connections())
            .sum();
    return metrics.gaugeSnapshot().connections() + otherProcesses;
  }

  @Override
  public void recordHistoryRead(Duration duration) {
    metrics.recordHistoryPage(duration);
  }
}
