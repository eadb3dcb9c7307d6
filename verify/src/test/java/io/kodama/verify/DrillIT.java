package io.kodama.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the disaster recovery drill from the command line. It starts a cluster with standbys twice,
 * which takes a minute each time.
 */
@Tag("long")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class DrillIT {

  @TempDir Path folder;

  @Test
  void shouldLoseOnlyDataWrittenAfterRestorePoint() {
    assertThat(VerifyToolRunner.run("drill", folder, 0).getLast())
        .startsWith("HELD: 4 services failed while ")
        .contains("all data deleted and restored in ");
    assertThat(folder.resolve("drill.md")).content().contains("| the PostgreSQL primary |");
  }
}
