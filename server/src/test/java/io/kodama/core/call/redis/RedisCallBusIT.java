package io.kodama.core.call.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.call.CallBus;
import io.kodama.core.call.CallBusContractTest;
import io.kodama.local.RedisServer;
import io.kodama.platform.redis.ManualTime;
import io.kodama.platform.redis.RedisClients;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.REDIS)
class RedisCallBusIT extends CallBusContractTest {

  private final ManualTime time = new ManualTime();

  private RedisServer server;
  private RedisClients redis;
  private RedisCallBus here;
  private RedisCallBus there;

  @BeforeEach
  void start(@TempDir Path folder) {
    server = RedisServer.temporary(folder);
    server.start();
    redis = time.connect(server.uri().replace("//admin:", "//kodama:"));
    here = new RedisCallBus(redis, "here");
    there = new RedisCallBus(redis, "there");
  }

  @AfterEach
  void stop() {
    here.close();
    there.close();
    redis.close();
    server.close();
  }

  @Override
  protected CallBus here() {
    return here;
  }

  @Override
  protected CallBus there() {
    return there;
  }

  @Test
  void shouldWaitForEveryGateway() {
    RecordingGateway slow = new RecordingGateway();
    here.listen(slow);
    there.listen(gateway);
    gateway.applied.complete(null);

    CompletableFuture<Void> published = here.publish(CALL).toCompletableFuture();
    find(USER, SESSION);

    assertThat(published).isNotDone();
    slow.applied.complete(null);
    await().until(published::isDone);
  }

  @Test
  void shouldEndPendingAndLaterRequestsOnShutdown() {
    there.listen(gateway);
    CompletableFuture<Void> published = here.publish(CALL).toCompletableFuture();

    here.close();

    assertThat(published).isCompleted();
    assertThat(here.findDevice(USER, SESSION)).isCompletedExceptionally();
  }

  @Test
  void shouldRelayOnlyLocalSignalsDuringAnOutageAndRecover() {
    there.listen(gateway);

    time.whileKilled(
        server,
        () -> {
          assertThatThrownBy(() -> find(USER, SESSION)).isInstanceOf(CompletionException.class);
          assertThatThrownBy(
                  here.sendSignal(ROOM, SESSION, new byte[] {'1'}).toCompletableFuture()::join)
              .isInstanceOf(CompletionException.class);
          here.publish(CALL).toCompletableFuture().join();
          there.sendSignal(ROOM, SESSION, new byte[] {'2'});
        });
    time.runUntil(() -> publish("re:here", "") == 1 && publish("to:there", "") == 1);

    assertThat(find(USER, SESSION)).contains(DEVICE);
    assertThat(gateway.signals).containsExactly("5 there:1 2");
  }

  /** Also pins the format, which releases exchange during an upgrade. */
  @Test
  void shouldIgnoreTheAdditionsOfALaterRelease() {
    there.listen(gateway);

    publish("all", "{\"type\":\"later\"}");
    publish(
        "all",
        """
        {"type":"change","later":1,"replyTo":{"instance":"new","request":1},
         "call":{"id":8,"roomId":{"value":5},"version":2,"state":"RINGING","later":1,
           "participants":[{"sessionId":"there:1","userId":{"value":7}}],
           "ringing":[{"value":9}],"meetingUrl":"https://meet.example/a"}}
        """);
    find(USER, SESSION);

    assertThat(gateway.changes).containsExactly(CALL);
  }

  private long publish(String channel, String text) {
    return redis
        .send(
            commands ->
                commands.publish("kodama:calls:" + channel, text.getBytes(StandardCharsets.UTF_8)))
        .join();
  }
}
