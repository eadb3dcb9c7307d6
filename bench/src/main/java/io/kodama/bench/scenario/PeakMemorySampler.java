package io.kodama.bench.scenario;

import io.kodama.bench.target.ServerUnderTest;
import java.time.Duration;

/** Samples the peak resident memory of the server's processes until closed. */
final class PeakMemorySampler implements AutoCloseable {

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  private final ServerUnderTest target;
  private final long initialBytes;
  private final Thread sampler;
  private volatile long peakBytes;

  PeakMemorySampler(ServerUnderTest target) {
    this.target = target;
    this.initialBytes = target.residentBytes();
    this.peakBytes = initialBytes;
    this.sampler = Thread.ofVirtual().name("memory").start(this::sampleLoop);
  }

  private void sampleLoop() {
    try {
      while (true) {
        peakBytes = Math.max(peakBytes, target.residentBytes());
        Thread.sleep(SAMPLE_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // interrupted by close()
    }
  }

  /** Returns the peak increase over the initial value, in megabytes. */
  double megabytes() {
    return (peakBytes - initialBytes) / 1e6;
  }

  @Override
  public void close() {
    sampler.interrupt();
  }
}
