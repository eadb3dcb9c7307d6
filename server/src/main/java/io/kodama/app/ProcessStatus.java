package io.kodama.app;

import io.kodama.core.api.ServerStatus;
import io.kodama.core.feature.CoreServices;
import io.kodama.platform.config.Config;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.operations.SystemSampler;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.Version;
import io.kodama.platform.telemetry.Metrics;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Locale;

/** Provides the status of this process to the API. */
public record ProcessStatus(String processId, Metrics metrics, SystemSampler samples)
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

  /** Starts sampling this process for monitoring. */
  static SystemSampler startSampling(
      CoreServices core, ServerPorts ports, MaintenanceMonitor maintenance)
      throws StartupException {
    Config config = core.config();
    ProcessSample.Identity identity =
        new ProcessSample.Identity(
            config.serverName(),
            hostName(),
            config.roles().stream().map(role -> role.name().toLowerCase(Locale.ROOT)).toList(),
            Version.text(),
            core.clock().instant());
    SystemSampler samples =
        new SystemSampler(
            identity,
            core.readiness()::failing,
            maintenance,
            core.metrics(),
            ports.sampleBoard(),
            core.clock());
    samples.start(core.jobs());
    return samples;
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "unknown";
    }
  }
}
