package io.kodama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class FuzzTest {

  @Test
  void shouldReportAStackOverflow() {
    assertThatThrownBy(
            () ->
                Fuzz.forEachRepetition(
                    List.of("ab"), 20_000, t -> assertThat(t).matches("(?:a|b)*")))
        .hasMessageContaining("'ab' repeated")
        .hasCauseInstanceOf(StackOverflowError.class);
  }

  @Test
  void shouldReportExcessiveAllocation() {
    Fuzz.Case wasteful =
        () -> {
          for (int i = 0; i < 600; i++) {
            OutputStream.nullOutputStream().write(new byte[1 << 20]);
          }
        };

    assertThatThrownBy(() -> Fuzz.runCapped("wasteful", wasteful))
        .hasMessageContaining("allocated");
  }

  @Test
  void shouldNameTheFailingSeed() {
    Fuzz.Property failing =
        _ -> {
          throw new IOException("wrong");
        };

    assertThatThrownBy(() -> Fuzz.forEachSeed(failing)).hasMessageContainingAll("seed 0", "wrong");
  }
}
