package io.kodama.platform.operations;

import io.kodama.platform.telemetry.GaugeSnapshot;
import io.kodama.platform.telemetry.MetricsSnapshot;
import java.time.Instant;
import java.util.List;

/** The aggregate of all processes for one interval. */
public record SystemSample(Instant slot, GaugeSnapshot levels, MetricsSnapshot counted) {

  static SystemSample of(Instant slot, List<ProcessSample> samples) {
    GaugeSnapshot levels = GaugeSnapshot.NONE;
    MetricsSnapshot counted = MetricsSnapshot.NONE;
    for (ProcessSample sample : samples) {
      if (sample.slot().equals(slot)) {
        levels = levels.plus(sample.levels());
        counted = counted.plus(sample.counted());
      }
    }
    return new SystemSample(slot, levels, counted);
  }
}
