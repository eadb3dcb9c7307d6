package io.kodama.feature.scheduled.repeat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.rest.ApiJson;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares ten years of each kind of rule with Python's dateutil, around Japan's holidays. */
@Tag("long")
@Requires(Program.DATEUTIL)
class DateutilComparisonIT {

  private static final Instant START = Instant.parse("2027-01-06T00:00:00Z");
  private static final Instant END = Instant.parse("2037-01-06T00:00:00Z");

  @Test
  void shouldComputeTheSameTimes() throws Exception {
    Path script = Path.of(getClass().getResource("occurrences.py").toURI());
    Process python =
        new ProcessBuilder("/usr/bin/python3", script.toString()).redirectErrorStream(true).start();
    List<String> lines = python.inputReader(UTF_8).lines().toList();
    assertThat(python.waitFor()).as(lines.getLast()).isZero();
    assertThat(lines).hasSize(1 + 1_136);

    DaysOff daysOff = DaysOff.parse(lines.getFirst());
    for (String line : lines.subList(1, lines.size())) {
      String[] fields = line.split("\t");
      RepeatRule rule = ApiJson.read(fields[0].getBytes(UTF_8), RepeatFields.class).toRule();
      // A search ends after ten years, before it has seen the dates that move back into them.
      Instant middle = Instant.parse("2032-01-06T00:00:00Z");
      List<Instant> times =
          Stream.concat(
                  rule.timesAfter(START, daysOff).takeWhile(middle::isAfter),
                  rule.timesAfter(middle, daysOff).takeWhile(END::isAfter))
              .toList();
      assertThat(times)
          .as(fields[0])
          .isEqualTo(
              Arrays.stream(fields)
                  .skip(1)
                  .map(Long::parseLong)
                  .map(Instant::ofEpochSecond)
                  .toList());
    }
  }
}
