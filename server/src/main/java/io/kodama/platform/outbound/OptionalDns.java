package io.kodama.platform.outbound;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Resolves host names on a machine that may have no DNS. A firewall that drops queries delays each
 * host by half a second, at most once in 30 seconds. Thread-safe.
 */
final class OptionalDns {

  private static final Duration WAIT = Duration.ofMillis(500);
  private static final int MAX_LOOKUPS = 64;

  private record Lookup(Future<InetAddress[]> addresses, long deadline) {}

  private final Cache<String, Lookup> lookups =
      Caffeine.newBuilder()
          .maximumSize(1_000)
          .expireAfterWrite(Duration.ofSeconds(30))
          .executor(Runnable::run)
          .build();

  /** A lookup cannot be interrupted and would pin the carrier of a virtual thread. */
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_LOOKUPS,
          30,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("egress-dns-", 0).factory());

  /** Returns no address if the name is unknown, DNS is slow, or too many lookups are running. */
  List<InetAddress> resolve(String host) throws IOException {
    try {
      Lookup lookup =
          lookups.get(
              host,
              _ ->
                  new Lookup(
                      threads.submit(() -> InetAddress.getAllByName(host)),
                      System.nanoTime() + WAIT.toNanos()));
      return List.of(
          lookup.addresses().get(lookup.deadline() - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
