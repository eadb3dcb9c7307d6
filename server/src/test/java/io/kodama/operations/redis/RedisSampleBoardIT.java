package io.kodama.operations.redis;

import io.kodama.local.RedisServer;
import io.kodama.operations.SampleBoard;
import io.kodama.operations.SampleBoardContractTest;
import io.kodama.redis.ManualTime;
import io.kodama.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

@Requires(Program.REDIS)
class RedisSampleBoardIT extends SampleBoardContractTest {

  private final RedisServer server;
  private final RedisClients redis;

  RedisSampleBoardIT(@TempDir Path folder) {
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
  protected SampleBoard board(InstantSource clock) {
    return new RedisSampleBoard(redis, clock);
  }
}
