package io.kodama.app;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class EmbeddedCallProtocolIT extends CallProtocolContractTest {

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

  @Override
  protected void restartSecond() throws Exception {
    stop();
    start();
  }
}
