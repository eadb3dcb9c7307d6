package io.kodama.platform.operations.redis;

import io.kodama.local.RedisServer;
import io.kodama.platform.operations.ProcessSampleRegistry;
import io.kodama.platform.operations.ProcessSampleRegistryContractTest;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisProcessSampleRegistryIT extends ProcessSampleRegistryContractTest {

  private final RedisServer server;
  private final RedisClients redis;

  RedisProcessSampleRegistryIT(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    redis = new ManualTime().connect(server.uri());
  }

  @AfterEach
  void stop() {
    redis.close();
    server.close();
  }

  @Override
  protected ProcessSampleRegistry board(InstantSource clock) {
    return new RedisProcessSampleRegistry(redis, clock);
  }
}
