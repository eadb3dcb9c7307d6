package io.kodama.bench.regression;

import static io.kodama.bench.regression.Side.BASELINE;
import static io.kodama.bench.regression.Side.WORKING_TREE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class SideTest {

  @Test
  void shouldAlternateInAbbaOrder() {
    assertThat(Stream.of(1, 2, 3).flatMap(round -> Side.order(round).stream()))
        .containsExactly(BASELINE, WORKING_TREE, WORKING_TREE, BASELINE, BASELINE, WORKING_TREE);
  }
}
