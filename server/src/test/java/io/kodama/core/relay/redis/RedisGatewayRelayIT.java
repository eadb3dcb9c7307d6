package io.kodama.core.relay.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.local.RedisServer;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisGatewayRelayIT {

  private final CompletableFuture<byte[]> delayed = new CompletableFuture<>();
  private RedisServer server;
  private RedisClients redis;
  private RedisGatewayRelay here;
  private RedisGatewayRelay there;
  private CompletableFuture<byte[]> waiting;

  /** The other gateway delays its response to an empty request, and echoes all others. */
  @BeforeEach
  void start(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    redis = new ManualTime().connect(server.uri().replace("//admin:", "//kodama:"));
    here = new RedisGatewayRelay(redis, "here");
    there = new RedisGatewayRelay(redis, "there");
    there.listen(body -> body.length == 0 ? delayed : CompletableFuture.completedFuture(body));
    await().ignoreExceptions().until(() -> request("there", 1).join().length == 1);
    waiting = request("there", 0);
    assertThat(request("there", 300_000).join()).hasSize(300_000);
  }

  @AfterEach
  void stop() {
    here.close();
    there.close();
    redis.close();
    server.close();
  }

  private CompletableFuture<byte[]> request(String gateway, int bytes) {
    return here.request(gateway, new byte[bytes]).toCompletableFuture();
  }

  @Test
  void shouldMatchResponsesToRequests() {
    here.check();
    assertThatThrownBy(request("unknown", 1)::join).hasCauseInstanceOf(IOException.class);
    delayed.complete(new byte[] {7});
    assertThat(waiting.join()).containsExactly(7);
  }

  @Test
  void shouldFailAWaitingRequestWhenItsGatewayStops() {
    there.close();
    await()
        .until(
            () -> {
              here.check();
              return waiting.isDone();
            });
    assertThatThrownBy(waiting::join).hasCauseInstanceOf(IOException.class);
  }

  @Test
  void shouldFailPendingAndLaterRequestsOnShutdown() {
    here.close();

    assertThat(waiting).isCompletedExceptionally();
    assertThat(request("there", 1)).isCompletedExceptionally();
  }

  @Test
  void shouldFailRequestsWhenRedisStops() {
    server.close();
    assertThatThrownBy(waiting::join).hasCauseInstanceOf(IOException.class);
    assertThat(request("there", 1)).isCompletedExceptionally();
  }
}
