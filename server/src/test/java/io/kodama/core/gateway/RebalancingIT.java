package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.balance.ConnectionRebalancer;
import io.kodama.core.balance.GatewaySamples;
import io.kodama.local.RedisServer;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.operations.ProcessSampleRegistry;
import io.kodama.platform.operations.redis.RedisProcessSampleRegistry;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves real connections between gateways. The test acts as a round-robin load balancer. */
@Tag("system")
class RebalancingIT {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final GatewayFixture first = new GatewayFixture();
  private final List<RawConnection> clients = new ArrayList<>();

  @AfterEach
  void close() {
    clients.forEach(RawConnection::close);
    first.close();
  }

  @Test
  @Requires(Program.REDIS)
  void shouldMoveOldestConnectionsToNewGateway(@TempDir Path folder) throws IOException {
    List<UserId> users = first.users(12);
    for (UserId user : users) {
      clients.add(first.connect(user));
    }
    ConnectionRebalancer rebalancer =
        new ConnectionRebalancer(
            "first",
            2,
            count -> first.gateway.requestReconnects(count, Duration.ZERO),
            first.metrics);
    try (RedisServer server = RedisServer.temporary(folder);
        GatewayFixture second = first.another(GatewayFixture.defaults())) {
      server.start();
      try (RedisClients redis = new ManualTime().connect(server.uri())) {
        ProcessSampleRegistry registry = new RedisProcessSampleRegistry(redis, () -> NOW);
        Runnable round =
            () -> {
              publish(registry, "first", first);
              publish(registry, "second", second);
              rebalancer.runOnce(registry.list().toCompletableFuture().join(), NOW);
            };
        for (int i = 0; i < 10; i++) {
          round.run();
          clients.get(i).await(ServerFrame.Reconnect.class, TIMEOUT);
          clients.get(i).close();
          clients.set(i, (i % 2 == 0 ? first : second).connect(users.get(i)));
          await().until(() -> connections(first) + connections(second) == users.size());
        }
        round.run();
      }

      assertThat(connections(second)).isEqualTo(5);
      assertThat(first.metrics.scrape()).contains("kodama_gateway_rebalance_requests_total 10.0");
    }
  }

  @Test
  void shouldServeClientThatIgnoresTheRequestUntilDrained() throws IOException {
    UserId user = first.user();
    RoomId room = first.group(List.of(user));
    try (RawConnection client = first.connect(user)) {
      try (RawConnection _ = first.open()) {
        assertThat(first.gateway.requestReconnects(5, Duration.ZERO)).isEqualTo(1);
      }
      assertThat(client.await(ServerFrame.Reconnect.class, TIMEOUT).afterMs()).isZero();
      assertThat(first.gateway.requestReconnects(5, Duration.ZERO)).isZero();

      client.send(GatewayFixture.send(room, "still here"));
      client.await(ServerFrame.Live.class, TIMEOUT);
      first.gateway.drain();

      client.await(ServerFrame.Reconnect.class, TIMEOUT);
      assertThat(client.awaitClose(TIMEOUT)).isEqualTo(1012);
    }
  }

  private static void publish(ProcessSampleRegistry registry, String id, GatewayFixture fixture) {
    registry
        .publish(GatewaySamples.gateway(id, connections(fixture), NOW))
        .toCompletableFuture()
        .join();
  }

  private static long connections(GatewayFixture fixture) {
    return fixture.metrics.gaugeSnapshot().connections();
  }
}
