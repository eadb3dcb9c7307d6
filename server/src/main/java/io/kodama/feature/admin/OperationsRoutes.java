package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.model.Times;
import io.kodama.platform.operations.MaintenanceStatus;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.operations.SystemSample;
import io.kodama.platform.operations.SystemSampler;
import io.kodama.platform.telemetry.GaugeSnapshot;
import io.kodama.platform.telemetry.LatencyHistogram;
import io.kodama.platform.telemetry.MetricsSnapshot;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports the status of every process and the metrics of the last 15 minutes to administrators. */
record OperationsRoutes(SystemSampler samples, InstantSource clock) implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/admin/metrics", ADMIN_READ, this::metrics));
  }

  record MetricsResponse(
      Instant timestamp, long intervalMs, List<ProcessView> processes, List<SampleView> samples) {}

  record ProcessView(
      String processId,
      String host,
      List<String> roles,
      String version,
      boolean ready,
      List<String> failing,
      Instant startedAt,
      Instant seenAt,
      long connections,
      long rooms,
      long outboxBytes,
      int partitions,
      double cpu,
      long heapUsedBytes,
      long heapMaxBytes,
      @Nullable Long diskFreeBytes,
      @Nullable Long diskTotalBytes,
      @Nullable Instant certificateEndsAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant certificateOverdueAt,
      @Nullable Instant backupAt,
      @Nullable Instant oldestBackupAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long backupKeepS) {

    static ProcessView of(ProcessSample sample) {
      ProcessSample.Identity identity = sample.identity();
      ProcessSample.Condition condition = sample.condition();
      GaugeSnapshot levels = sample.levels();
      MaintenanceStatus maintenance =
          sample.upkeep() == null ? MaintenanceStatus.NONE : sample.upkeep();
      MaintenanceStatus.Disk disk = maintenance.disk();
      return new ProcessView(
          identity.processId(),
          identity.host(),
          identity.roles(),
          identity.version(),
          condition.failing().isEmpty(),
          condition.failing(),
          identity.startedAt(),
          sample.seenAt(),
          levels.connections(),
          levels.rooms(),
          levels.outboxBytes(),
          levels.partitions(),
          condition.cpu(),
          condition.heapUsedBytes(),
          condition.heapMaxBytes(),
          disk == null ? null : disk.free(),
          disk == null ? null : disk.total(),
          maintenance.certificateEndsAt(),
          maintenance.certificateOverdueAt(),
          maintenance.backupAt(),
          maintenance.oldestBackupAt(),
          maintenance.backupKeepS());
    }
  }

  record LatencyView(long count, double p50Ms, double p95Ms, double p99Ms) {

    static @Nullable LatencyView of(LatencyHistogram latency) {
      return latency.count() == 0
          ? null
          : new LatencyView(
              latency.count(),
              latency.percentileMillis(0.50),
              latency.percentileMillis(0.95),
              latency.percentileMillis(0.99));
    }
  }

  record SampleView(
      Instant timestamp,
      long intervalMs,
      long accepted,
      long stored,
      long duplicate,
      long delivered,
      long parked,
      long slowCloses,
      long reconciled,
      Map<String, Long> refused,
      long connections,
      long outboxBytes,
      long windowDepth,
      long queueDepth,
      long queueOldestMs,
      @Nullable LatencyView ingestToAck,
      @Nullable LatencyView ackToCommit,
      @Nullable LatencyView commitToDelivery,
      @Nullable LatencyView commit,
      double batchMean,
      double frameMean) {

    static SampleView of(SystemSample sample) {
      MetricsSnapshot counters = sample.counted();
      GaugeSnapshot levels = sample.levels();
      return new SampleView(
          sample.slot(),
          SystemSampler.INTERVAL.toMillis(),
          counters.accepted(),
          counters.stored(),
          counters.duplicate(),
          counters.delivered(),
          counters.parked(),
          counters.slowCloses(),
          counters.reconciled(),
          counters.refused(),
          levels.connections(),
          levels.outboxBytes(),
          levels.windowDrafts(),
          levels.queueDrafts(),
          levels.queueOldestMillis(),
          LatencyView.of(counters.ingestToAck()),
          LatencyView.of(counters.ackToCommit()),
          LatencyView.of(counters.commitToDelivery()),
          LatencyView.of(counters.commit()),
          counters.batches().mean(),
          counters.frames().mean());
    }
  }

  private ApiResponse metrics(ApiRequest request) {
    Instant now = clock.instant();
    Instant after = parseAfter(request.query().get("after"), now.minus(SystemSampler.RETENTION));
    return ApiResponse.ok(
        new MetricsResponse(
            now,
            SystemSampler.INTERVAL.toMillis(),
            samples.processes().stream().map(ProcessView::of).toList(),
            samples.after(after).stream().map(SampleView::of).toList()));
  }

  private static Instant parseAfter(@Nullable String text, Instant defaultValue) {
    if (text == null) {
      return defaultValue;
    }
    return Times.parse(text)
        .orElseThrow(() -> ApiException.invalid("after must be an RFC 3339 timestamp"));
  }
}
