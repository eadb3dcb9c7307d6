package io.kodama.core.gateway.connection;

import io.kodama.core.gateway.rooms.LoopShard;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gives tests access to the event loops of a gateway. */
public record EventLoops(ConnectionRegistry connections) {

  public List<LoopShard> shards() {
    return connections.loops().stream().map(LoopConnections::shard).toList();
  }

  /** Runs the timers of all connections once, after their event loops have read their sockets. */
  public void tick(Duration timeout) {
    for (LoopConnections loop : connections.loops()) {
      LoopShard shard = loop.shard();
      CompletableFuture<Void> done = new CompletableFuture<>();
      Runnable tick =
          () -> {
            loop.tick();
            done.complete(null);
          };
      // An event loop polls its sockets before it runs a task that it has scheduled with a delay.
      shard.execute(() -> shard.executeAfter(Duration.ofNanos(1), tick));
      done.orTimeout(timeout.toSeconds(), TimeUnit.SECONDS).join();
    }
  }
}
