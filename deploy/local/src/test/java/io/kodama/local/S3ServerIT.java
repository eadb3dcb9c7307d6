package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class S3ServerIT {

  @Test
  void shouldWriteNoDebugLog(@TempDir Path folder) {
    S3Server server = S3Server.temporary(folder);
    try {
      server.start();
    } finally {
      server.kill();
    }

    assertThat(server.log()).content().doesNotContain("DEBUG");
  }
}
