package io.kodama.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A short run against the single-process server. Separate from {@link VerifyIT} so that both can
 * run in parallel.
 */
@Tag("long")
class EmbeddedVerifyIT {

  @TempDir Path folder;

  @Test
  void shouldHoldAllGuaranteesWhenEmbeddedServerIsKilled() {
    List<String> lines =
        VerifyToolRunner.verify(
            folder,
            0,
            "--embedded",
            "--seconds",
            "12",
            "--rate",
            "150",
            "--users",
            "12",
            "--seed",
            "1");

    assertThat(lines.getLast()).startsWith("HELD seed 1: ").contains(" 2 faults,");
  }
}
