package io.kodama.bench.scenario;

import io.kodama.bench.target.ServerUnderTest;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Samples the peak resident memory of processes until closed. */
final class PeakMemorySampler implements AutoCloseable {

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  private final LongSupplier residentBytes;
  private final long initialBytes;
  private final Thread sampler;
  private volatile long peakBytes;

  PeakMemorySampler(ServerUnderTest target) {
    this(target::residentBytes);
  }

  PeakMemorySampler(LongSupplier residentBytes) {
    this.residentBytes = residentBytes;
    this.initialBytes = residentBytes.getAsLong();
    this.peakBytes = initialBytes;
    this.sampler = Thread.ofVirtual().name("memory").start(this::sampleLoop);
  }

  private void sampleLoop() {
    try {
      while (true) {
        peakBytes = Math.max(peakBytes, residentBytes.getAsLong());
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

  /** Returns the peak itself, in megabytes. */
  double peakMegabytes() {
    return peakBytes / 1e6;
  }

  @Override
  public void close() {
    sampler.interrupt();
  }
}
