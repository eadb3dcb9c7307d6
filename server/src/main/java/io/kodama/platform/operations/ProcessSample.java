package io.kodama.platform.operations;

import io.kodama.platform.telemetry.Levels;
import io.kodama.platform.telemetry.Reading;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One process at one moment, and what it did within the interval before.
 *
 * @param slot the end of the interval, a whole multiple of {@link Samples#INTERVAL}, by the clock
 *     of the process: samples of one slot belong together
 * @param seenAt when it was made
 * @param upkeep null from a process of an earlier version
 */
public record ProcessSample(
    Identity identity,
    Instant slot,
    Instant seenAt,
    Condition condition,
    Levels levels,
    Reading counted,
    @Nullable Upkeep upkeep) {

  /**
   * Who it is.
   *
   * @param roles in lower case
   */
  public record Identity(
      String processId, String host, List<String> roles, String version, Instant startedAt) {

    public Identity {
      roles = List.copyOf(roles);
    }
  }

  /**
   * How it is.
   *
   * @param failing the names of what does not answer; ready when none
   * @param cpu 0 to 1, of the whole machine
   */
  public record Condition(List<String> failing, double cpu, long heapUsedBytes, long heapMaxBytes) {

    public Condition {
      failing = List.copyOf(failing);
    }
  }
}
