package io.kodama.core.live.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.live.StreamBuffers;
import io.kodama.core.live.StreamBuffers.Snapshot;
import io.kodama.core.live.StreamBuffersContractTest;
import io.kodama.local.RedisServer;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import io.lettuce.core.KillArgs;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisStreamBuffersIT extends StreamBuffersContractTest {

  private static final ManualTime TIME = new ManualTime();

  @TempDir private static Path folder;
  private static RedisServer server;

  /** Connected as the Redis user that the servers use. */
  private static RedisClients redis;

  private final StreamBuffers buffers = new RedisStreamBuffers(redis, () -> NOW.plusSeconds(1));

  @BeforeAll
  static void start() {
    server = RedisServer.temporary(folder);
    server.start();
    redis = TIME.connect(server.uri().replace("//admin:", "//kodama:"));
  }

  @AfterAll
  static void stop() {
    redis.close();
    server.close();
  }

  @Override
  protected StreamBuffers buffers() {
    return buffers;
  }

  @Test
  void shouldDistrustATextFromBeforeAReconnect() {
    buffers.compareAndAppend(key, 0, "a", 1, NOW);
    try (RedisClients admin = TIME.connect(server.uri())) {
      admin.send(commands -> commands.clientKill(KillArgs.Builder.user("kodama"))).join();
    }

    Snapshot first =
        await()
            .ignoreException(StoreUnavailableException.class)
            .until(() -> buffers.read(key, 1), Optional::isPresent)
            .orElseThrow();

    assertThat(first.mayBeStale()).isTrue();
    buffers.compareAndAppend(key, 1, "b", 2, NOW.plusSeconds(2));
    assertThat(buffers.read(key, 1).orElseThrow().mayBeStale()).isFalse();
  }
}
