package io.kodama.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.local.ClusterComponent;
import io.kodama.local.RedisServer;
import io.kodama.platform.config.ConfigException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Requires(Program.REDIS)
class RedisClusterModeIT {

  /** A node with a few hash slots, and a cluster with a single shard. */
  @ParameterizedTest
  @ValueSource(ints = {10, 16383})
  void shouldRejectRedisInClusterMode(int lastSlot, @TempDir Path folder) {
    try (RedisServer redis = RedisServer.temporary(folder)) {
      redis.configure("cluster-enabled yes\ncluster-port " + ClusterComponent.freePort());
      redis.start();
      assertThat(redis.execute("CLUSTER ADDSLOTSRANGE 0 " + lastSlot, 3)).isEqualTo("+OK");

      assertThatThrownBy(() -> RedisClients.connect(redis.uri().replace("//admin:", "//kodama:")))
          .isInstanceOf(ConfigException.class)
          .hasMessageContainingAll("redis.url", "cluster mode disabled");
    }
  }
}
