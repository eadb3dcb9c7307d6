package io.kodama.bench.scenario;

import io.kodama.bench.target.Target;
import java.time.Duration;

/** Samples the peak resident memory of the server's processes until closed. */
final class MemoryPeak implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofMillis(100);

  private final Target target;
  private final long before;
  private final Thread sampler;
  private volatile long most;

  MemoryPeak(Target target) {
    this.target = target;
    this.before = target.residentBytes();
    this.most = before;
    this.sampler = Thread.ofVirtual().name("memory").start(this::watch);
  }

  private void watch() {
    try {
      while (true) {
        most = Math.max(most, target.residentBytes());
        Thread.sleep(PERIOD);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // interrupted by close()
    }
  }

  /** Returns the peak increase over the initial value, in megabytes. */
  double megabytes() {
    return (most - before) / 1e6;
  }

  @Override
  public void close() {
    sampler.interrupt();
  }
}
