package io.kodama.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlternationTest {

  private final List<String> calls = new ArrayList<>();

  private Probe probe(String name) {
    return () -> {
      calls.add(name);
      return calls.size();
    };
  }

  @Test
  void shouldStartEachRepeatWithTheNextSide() {
    try (var sides = new Alternation(Row.HISTORY, _ -> {})) {
      List.of("a", "b", "c").forEach(name -> sides.add(name, true, () -> probe(name)));

      RowResult result = sides.run(3, () -> {});

      assertThat(String.join("", calls)).isEqualTo("abc" + "bca" + "cab");
      assertThat(result.sides().getFirst().values()).containsExactly(1.0, 6.0, 8.0);
      assertThat(sides.problems()).isEmpty();
    }
  }

  @Test
  void shouldDiscardFailedSideAndMeasureTheOthers() {
    Probe failsLater =
        () -> {
          if (calls.size() > 1) {
            throw new IOException("reset");
          }
          return 1;
        };
    try (var sides = new Alternation(Row.SEARCH, _ -> {})) {
      sides.add("a", true, () -> probe("a"));
      sides.add("b", true, () -> failsLater);
      sides.add(
          "c",
          true,
          () -> {
            throw new IOException("refused");
          });

      RowResult result = sides.run(3, () -> {});

      assertThat(result.sides()).extracting(side -> side.values().size()).containsExactly(3, 0, 0);
      assertThat(sides.problems())
          .containsExactly(
              "search: c failed: java.io.IOException: refused",
              "search: b failed: java.io.IOException: reset");
    }
  }
}
