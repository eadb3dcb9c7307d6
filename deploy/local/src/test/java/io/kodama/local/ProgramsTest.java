package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProgramsTest {

  /** A cluster takes all its ports before any of its parts listens. */
  @Test
  void shouldNotGiveAPortTwice() {
    assertThat(Stream.generate(Programs::freePort).limit(1_000)).doesNotHaveDuplicates();
  }
}
