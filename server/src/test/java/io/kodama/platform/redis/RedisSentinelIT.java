package io.kodama.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.local.RedisGroup;
import io.kodama.local.RedisServer;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.ServiceCredentials;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests against real Sentinels that require a password. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
@Requires(Program.REDIS)
class RedisSentinelIT {

  private static final LuaScript ECHO = LuaScript.load("test_echo");

  private static final String PASSWORD = "s@ntinel:/%";

  @TempDir private static Path folder;
  private static RedisGroup group;

  private final ManualTime time = new ManualTime();

  @BeforeAll
  static void start() {
    group = RedisGroup.temporary(folder);
    group.requireSentinelPassword(PASSWORD);
    group.start();
  }

  @AfterAll
  static void stop() {
    group.close();
  }

  private RedisClients connect(String user, String password) {
    return time.connect(group.uri(), new ServiceCredentials(user, password));
  }

  @ParameterizedTest
  @ValueSource(strings = {"default", "kodama"})
  void shouldAuthenticateToTheSentinels(String user) {
    try (RedisClients redis = connect(user, PASSWORD)) {
      assertThat(redis.run(ECHO, List.of(), List.of("a", 1)).join()).hasSize(2);
    }
  }

  @ParameterizedTest
  @CsvSource({"default, '', NOAUTH", "default, guess, WRONGPASS", "other, s@ntinel:/%, WRONGPASS"})
  void shouldReportSettingWhenSentinelsRejectCredentials(
      String user, String password, String error) {
    assertThatThrownBy(() -> connect(user, password))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("redis.sentinel-password", error)
        .hasMessageNotContaining("guess");
  }

  /** The hardest failure to detect: the connections stay open but Redis never replies. */
  @Test
  @Order(Integer.MAX_VALUE) // Runs last, because it leaves the group in the middle of a failover.
  void shouldFailOverWhenPrimaryHangs() {
    try (RedisClients redis = connect("default", PASSWORD);
        StatefulRedisPubSubConnection<String, byte[]> subscription = redis.openPubSubConnection()) {
      AtomicReference<String> received = new AtomicReference<>();
      subscription.addListener(
          new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, byte[] message) {
              received.set(new String(message, StandardCharsets.UTF_8));
            }
          });
      subscription.sync().subscribe("kodama:news");
      RedisServer lost = group.primary();
      lost.pause();
      try {
        await().until(() -> group.primary() != lost);
        // The client drops its connections after five seconds without a reply.
        time.advance(Duration.ofMillis(5_001));
        time.runUntil(redis::isReady);
        assertThat(redis.run(ECHO, List.of(), List.of("a", 1)).join()).hasSize(2);
        await()
            .until(
                () -> {
                  byte[] news = "on".getBytes(StandardCharsets.UTF_8);
                  redis.send(commands -> commands.publish("kodama:news", news));
                  return "on".equals(received.get());
                });
      } finally {
        lost.resume();
      }
    }
  }
}
