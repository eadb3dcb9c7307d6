package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.CurrentCluster;
import io.kodama.client.Ack;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.TokenSupplier;
import io.kodama.client.frame.Message;
import io.kodama.e2e.TestUsers.TestUser;
import io.kodama.local.ClusterComponent;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gracefully restarts each gateway and worker in turn while users chat through nginx with the
 * unmodified client. The users must see no errors and only short delays.
 */
@ExtendWith(DeploymentResolver.class)
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.FAULTS)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class RollingRestartIT {

  private static final int PAIRS = 10;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** At the full rate, messages would take most of the CPU time from a starting process. */
  private static final long STARTUP_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Under half a second on an idle machine. Here four servers start on the cores that the whole
   * cluster shares.
   */
  private static final Duration MAX_P99_LATENCY = Duration.ofSeconds(2);

  private final Deployment.Cluster cluster;
  private final AtomicBoolean running = new AtomicBoolean(true);
  private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
  private final Queue<Long> latencyNanos = new ConcurrentLinkedQueue<>();
  private final Map<String, Long> sentAt = new ConcurrentHashMap<>();
  private volatile long pauseNanos = PAUSE_NANOS;

  RollingRestartIT(Deployment.Cluster cluster) {
    this.cluster = cluster;
  }

  /** Connects one user of a pair and records the latency of the other user's messages. */
  private KodamaClient client(TestUser person) {
    KodamaListener listener =
        new KodamaListener() {
          @Override
          public void onMessage(Message message) {
            Long sent = sentAt.get(message.content());
            if (sent != null && !message.userId().equals(person.userId())) {
              latencyNanos.add(System.nanoTime() - sent);
            }
          }

          @Override
          public void onError(Throwable error) {
            errors.add(error);
          }
        };
    return KodamaClient.builder(cluster.api(), TokenSupplier.fixed(person.token()), "device")
        .listener(listener)
        .connect();
  }

  @Test
  void shouldCauseNoClientErrorsDuringRollingRestart() throws Exception {
    chatDuringRollingRestart(STARTUP_PAUSE_NANOS);
  }

  @Test
  @Tag("long")
  void shouldKeepLatencyLowWhileGatewaysAndWorkersAreRestarted() throws Exception {
    assertThat(chatDuringRollingRestart(PAUSE_NANOS)).isLessThan(MAX_P99_LATENCY);
  }

  /** Asserts that no client receives an error, and returns the p99 delivery latency. */
  private Duration chatDuringRollingRestart(long startupPauseNanos) throws Exception {
    TestUsers team = TestUsers.of(cluster, 2 * PAIRS);
    List<KodamaClient> clients = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    List<CompletableFuture<Ack>> acks = new ArrayList<>();
    for (int i = 0; i < PAIRS; i++) {
      TestUser one = team.user(2 * i);
      TestUser other = team.user(2 * i + 1);
      String room = team.group(List.of(one, other));
      KodamaClient sender = client(one);
      clients.addAll(List.of(sender, client(other)));
      threads.add(Thread.ofVirtual().unstarted(() -> sendUntilStopped(sender, room, acks)));
    }
    for (KodamaClient client : clients) {
      client.online().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
    threads.forEach(Thread::start);

    for (String server : List.of("gateway-1", "gateway-2", "worker-1", "worker-2")) {
      ClusterComponent part = cluster.parts().component(server);
      part.stop();
      assertThat(part.exitStatus()).as(server).hasValue(0);
      pauseNanos = startupPauseNanos;
      part.start();
      pauseNanos = PAUSE_NANOS;
      threads.forEach(LockSupport::unpark);
    }
    running.set(false);
    for (Thread thread : threads) {
      thread.join();
    }
    for (CompletableFuture<Ack> ack : acks) {
      ack.get(60, TimeUnit.SECONDS);
    }
    clients.forEach(KodamaClient::close);

    assertThat(errors).isEmpty();
    List<Long> sorted = latencyNanos.stream().sorted().toList();
    Duration p99 = Duration.ofNanos(sorted.get(sorted.size() * 99 / 100));
    System.out.printf(
        "rolling restart: %d messages, p50 %d ms, p99 %d ms, worst %d ms%n",
        sorted.size(),
        TimeUnit.NANOSECONDS.toMillis(sorted.get(sorted.size() / 2)),
        p99.toMillis(),
        TimeUnit.NANOSECONDS.toMillis(sorted.getLast()));
    return p99;
  }

  private void sendUntilStopped(
      KodamaClient sender, String room, List<CompletableFuture<Ack>> acks) {
    while (running.get()) {
      String content = UUID.randomUUID().toString();
      sentAt.put(content, System.nanoTime());
      CompletableFuture<Ack> ack = sender.send(room, content).toCompletableFuture();
      synchronized (acks) {
        acks.add(ack);
      }
      LockSupport.parkNanos(pauseNanos);
    }
  }
}
