package io.kodama.platform.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Contract for every store of process samples, including how the samples are aggregated. */
public abstract class ProcessSampleRegistryContractTest {

  private static final MaintenanceStatus MAINTENANCE =
      new MaintenanceStatus(
          new MaintenanceStatus.Disk(5, 10),
          null,
          Instant.parse("2026-06-01T00:00:00Z"),
          Instant.parse("2026-05-01T03:00:00Z"),
          Instant.EPOCH,
          1_209_600L);

  protected abstract ProcessSampleRegistry board(InstantSource clock);

  @Test
  void shouldAggregateProcessCountersIntoSlots() {
    ProcessSample.Identity identity =
        new ProcessSample.Identity(
            "node-1",
            "host",
            List.of("gateway", "api"),
            "1",
            Instant.parse("2026-05-01T12:00:00.123Z"));
    AtomicLong now = new AtomicLong(Instant.parse("2026-05-01T12:00:02.017Z").toEpochMilli());
    InstantSource clock = () -> Instant.ofEpochMilli(now.get());
    ProcessSampleRegistry board = board(clock);
    try (Metrics metrics = new Metrics()) {
      SystemSampler samples =
          new SystemSampler(
              identity, () -> List.of("redis"), () -> MAINTENANCE, metrics, board, clock);
      metrics.recordAccepted(Duration.ofMillis(2));
      metrics.recordDelivered(7);
      samples.runOnce();
      await().until(() -> !board.list().toCompletableFuture().join().isEmpty());
      now.addAndGet(SystemSampler.INTERVAL.toMillis());
      samples.runOnce();

      await()
          .until(
              () ->
                  samples.after(Instant.EPOCH).stream()
                          .mapToLong(sample -> sample.counted().delivered())
                          .sum()
                      == 7);
      List<SystemSample> all = samples.after(Instant.EPOCH);
      assertThat(all).allMatch(sample -> sample.slot().toEpochMilli() % 2000 == 0);
      assertThat(samples.after(all.getLast().slot())).isEmpty();
      ProcessSample process = samples.processes().getFirst();
      assertThat(process.identity()).isEqualTo(identity);
      assertThat(process.condition().failing()).containsExactly("redis");
      assertThat(process.condition().heapUsedBytes()).isPositive();
      assertThat(process.upkeep()).isEqualTo(MAINTENANCE);
    }
  }

  @Test
  void shouldOnlyPublishWithoutApiRole() {
    InstantSource clock = InstantSource.fixed(Instant.parse("2026-05-02T12:00:02Z"));
    var identity =
        new ProcessSample.Identity(
            "node-1", "host", List.of("gateway", "worker"), "1", clock.instant());
    ProcessSampleRegistry board = board(clock);
    try (Metrics metrics = new Metrics()) {
      SystemSampler samples =
          new SystemSampler(identity, List::of, () -> MAINTENANCE, metrics, board, clock);

      samples.runOnce();

      await()
          .until(
              () ->
                  board.list().toCompletableFuture().join().stream()
                      .anyMatch(sample -> sample.identity().equals(identity)));
      assertThat(samples.after(Instant.EPOCH)).isEmpty();
    }
  }
}
