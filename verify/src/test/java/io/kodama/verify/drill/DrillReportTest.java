package io.kodama.verify.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DrillReportTest {

  private static final Duration SHORT = Duration.ofMillis(1_234);

  private static FailoverResult loss(
      int unanswered, int missing, int duplicated, Optional<Duration> flow) {
    return new FailoverResult("a service", 1_000, unanswered, missing, duplicated, SHORT, flow, "");
  }

  private static boolean passes(FailoverResult loss, RestoreCheck check) {
    return new DrillReport(List.of(loss), List.of(check), SHORT).passed();
  }

  @Test
  void shouldPassOnlyWhenNothingIsLost() {
    FailoverResult good = loss(0, 0, 0, Optional.of(SHORT));
    RestoreCheck fine = new RestoreCheck("messages", 9, 0);

    assertThat(passes(good, fine)).isTrue();
    assertThat(passes(loss(1, 0, 0, Optional.of(SHORT)), fine)).isFalse();
    assertThat(passes(loss(0, 1, 0, Optional.of(SHORT)), fine)).isFalse();
    assertThat(passes(loss(0, 0, 1, Optional.of(SHORT)), fine)).isFalse();
    assertThat(passes(loss(0, 0, 0, Optional.empty()), fine)).isFalse();
    assertThat(passes(good, new RestoreCheck("messages", 9, 1))).isFalse();
    assertThat(passes(good, new RestoreCheck("messages", 0, 0)))
        .as("nothing was checked")
        .isFalse();
  }

  @Test
  void shouldEndWithSummaryLine() {
    List<String> lines =
        new DrillReport(List.of(loss(0, 0, 0, Optional.of(SHORT))), List.of(), SHORT).lines();

    assertThat(lines).contains("| a service | 1,000 | 0 | 1.2 s | 1.2 s |");
    assertThat(lines.getLast()).startsWith("HELD: 1 services failed while 1,000 messages");
  }
}
