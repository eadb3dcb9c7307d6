package io.kodama.core.balance;

import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.telemetry.GaugeSnapshot;
import io.kodama.platform.telemetry.MetricsSnapshot;
import java.time.Instant;
import java.util.List;

/** Creates the process samples that rebalancing reads. */
public final class GatewaySamples {

  private GatewaySamples() {}

  public static ProcessSample gateway(
      String id, long connections, Instant time, String... failing) {
    return process(id, "gateway", connections, time, failing);
  }

  static ProcessSample process(
      String id, String role, long connections, Instant time, String... failing) {
    return new ProcessSample(
        new ProcessSample.Identity(id, "host", List.of(role), "test", Instant.EPOCH),
        time,
        time,
        new ProcessSample.Condition(List.of(failing), 0, 0, 0),
        new GaugeSnapshot(connections, 0, 0, 0, 0, 0, 0),
        MetricsSnapshot.NONE,
        null);
  }
}
