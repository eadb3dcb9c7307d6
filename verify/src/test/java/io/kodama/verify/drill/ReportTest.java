package io.kodama.verify.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ReportTest {

  private static final Duration SHORT = Duration.ofMillis(1_234);

  private static Loss loss(int unanswered, int missing, int doubled, Optional<Duration> flow) {
    return new Loss("a service", 1_000, unanswered, missing, doubled, SHORT, flow, "");
  }

  private static boolean held(Loss loss, Check check) {
    return new Report(List.of(loss), List.of(check), SHORT).held();
  }

  @Test
  void shouldHoldOnlyWhenNothingIsMissing() {
    Loss good = loss(0, 0, 0, Optional.of(SHORT));
    Check fine = new Check("messages", 9, 0);

    assertThat(held(good, fine)).isTrue();
    assertThat(held(loss(1, 0, 0, Optional.of(SHORT)), fine)).isFalse();
    assertThat(held(loss(0, 1, 0, Optional.of(SHORT)), fine)).isFalse();
    assertThat(held(loss(0, 0, 1, Optional.of(SHORT)), fine)).isFalse();
    assertThat(held(loss(0, 0, 0, Optional.empty()), fine)).isFalse();
    assertThat(held(good, new Check("messages", 9, 1))).isFalse();
    assertThat(held(good, new Check("messages", 0, 0))).as("nothing was looked at").isFalse();
  }

  @Test
  void shouldEndWithOneLine() {
    List<String> lines =
        new Report(List.of(loss(0, 0, 0, Optional.of(SHORT))), List.of(), SHORT).lines();

    assertThat(lines).contains("| a service | 1,000 | 0 | 1.2 s | 1.2 s |");
    assertThat(lines.getLast()).startsWith("HELD: 1 services lost while 1,000 messages");
  }
}
