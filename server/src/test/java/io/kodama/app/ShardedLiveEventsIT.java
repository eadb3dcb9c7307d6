package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.local.RedisServer;
import io.kodama.platform.redis.TestRedisCluster;
import io.kodama.platform.runtime.StartupException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whole servers with {@code redis.live-url}. */
@Tag("system")
@Requires({Program.RABBITMQ, Program.REDIS})
@Order(TestBroker.ORDER)
class ShardedLiveEventsIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path folder;

  @Test
  void shouldSendEventsThroughTheRedisClusterAndMessagesWithoutIt() throws Exception {
    try (TestBackingServices services = TestBackingServices.start(folder);
        TestRedisCluster shards = new TestRedisCluster(folder, 2, false);
        Server first = start(services, "first", "gateway,api,worker", shards.url());
        Server second = start(services, "second", "gateway", shards.url());
        RawConnection player = RawConnection.open(URI.create(first.url()));
        RawConnection watcher = RawConnection.open(URI.create(second.url()))) {
      String token =
          TestServers.api(first)
              .register("aiko", "correct horse battery", null, "laptop")
              .accessToken();
      KodamaApi aiko = TestServers.api(first).as(token);
      String room = aiko.createChannel("game").roomId();
      player.hello(token, "laptop");
      watcher.hello(token, "phone");
      watcher.send(new ClientFrame.Watch(List.of(room)));
      await().until(() -> watcher.texts().toString().contains("watchers"));

      player.sendText(
          "{\"type\":\"event\",\"room_id\":\"%s\",\"name\":\"position\",\"data\":7,\"keep\":\"here\"}"
              .formatted(room));

      await().until(() -> watcher.texts().toString().contains("position"));
      assertThat(services.redis().execute("PUBSUB CHANNELS", 10_000)).doesNotContain("live:room");
      assertThatThrownBy(() -> start(services, "third", "gateway", "").close())
          .hasMessageContainingAll("redis.live-url", "through redis.url");

      shards.runningNodes().forEach(RedisServer::kill);
      aiko.send(room, UUID.randomUUID(), "still here");
      watcher.await(ServerFrame.Live.class, TIMEOUT);
    }
  }

  private Server start(TestBackingServices services, String name, String roles, String liveUrl)
      throws StartupException {
    Map<String, String> settings = services.settings(name, roles);
    settings.put("redis.live-url", liveUrl);
    return Server.start(TestServers.config(folder.resolve("data"), settings));
  }
}
