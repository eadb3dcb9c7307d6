package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class EmbeddedStreamProtocolIT extends StreamProtocolContractTest {

  @TempDir private static Path folder;

  @BeforeAll
  void start() throws Exception {
    first = TestServers.start(folder);
    second = first;
  }

  @AfterAll
  void stop() {
    first.close();
  }

  @Test
  void shouldStoreTheTextSoFarAtShutdown() throws Exception {
    stream.append(0, "So far");

    stop();
    start();

    assertThat(on(first).message().has("interrupted")).isTrue();
    assertThat(on(first).text()).isEqualTo("So far");
  }
}
