package io.kodama.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.Main;
import org.junit.jupiter.api.Test;

class PublishedPartTest {

  @Test
  void shouldHaveValidArgumentsInBothSizes() {
    assertThat(PublishedPart.ALL)
        .allSatisfy(part -> assertThat(scenario(part)).isEqualTo(scenario(part.smoke())));
  }

  private static String scenario(PublishedPart part) {
    return Main.commandLine()
        .parseArgs(part.arguments().split(" "))
        .subcommand()
        .commandSpec()
        .name();
  }
}
