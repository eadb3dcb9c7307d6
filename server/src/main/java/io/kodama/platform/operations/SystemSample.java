package io.kodama.platform.operations;

import io.kodama.platform.telemetry.Levels;
import io.kodama.platform.telemetry.Reading;
import java.time.Instant;
import java.util.List;

/** The aggregate of all processes for one interval. */
public record SystemSample(Instant slot, Levels levels, Reading counted) {

  static SystemSample of(Instant slot, List<ProcessSample> samples) {
    Levels levels = Levels.NONE;
    Reading counted = Reading.NONE;
    for (ProcessSample sample : samples) {
      if (sample.slot().equals(slot)) {
        levels = levels.plus(sample.levels());
        counted = counted.plus(sample.counted());
      }
    }
    return new SystemSample(slot, levels, counted);
  }
}
