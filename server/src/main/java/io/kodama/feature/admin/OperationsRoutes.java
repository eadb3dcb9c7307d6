package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.operations.Samples;
import io.kodama.platform.operations.SystemSample;
import io.kodama.platform.operations.Upkeep;
import io.kodama.platform.telemetry.Latency;
import io.kodama.platform.telemetry.Levels;
import io.kodama.platform.telemetry.Reading;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports the status of every process and the metrics of the last 15 minutes to administrators. */
public final class OperationsRoutes implements Routes {

  private final Samples samples;
  private final InstantSource clock;

  public OperationsRoutes(Samples samples, InstantSource clock) {
    this.samples = samples;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/admin/metrics", ADMIN_READ, this::metrics));
  }

  record Answered(
      Instant timestamp, long intervalMs, List<ProcessView> processes, List<Sample> samples) {}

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
      @Nullable Instant oldestBackupAt) {

    static ProcessView of(ProcessSample sample) {
      ProcessSample.Identity identity = sample.identity();
      ProcessSample.Condition condition = sample.condition();
      Levels levels = sample.levels();
      Upkeep upkeep = sample.upkeep() == null ? Upkeep.NONE : sample.upkeep();
      Upkeep.Disk disk = upkeep.disk();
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
          upkeep.certificateEndsAt(),
          upkeep.certificateOverdueAt(),
          upkeep.backupAt(),
          upkeep.oldestBackupAt());
    }
  }

  record Hop(long count, double p50Ms, double p95Ms, double p99Ms) {

    static @Nullable Hop of(Latency latency) {
      return latency.count() == 0
          ? null
          : new Hop(
              latency.count(),
              latency.percentileMillis(0.50),
              latency.percentileMillis(0.95),
              latency.percentileMillis(0.99));
    }
  }

  record Sample(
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
      @Nullable Hop ingestToAck,
      @Nullable Hop ackToCommit,
      @Nullable Hop commitToDelivery,
      @Nullable Hop commit,
      double batchMean,
      double frameMean) {

    static Sample of(SystemSample sample) {
      Reading counted = sample.counted();
      Levels levels = sample.levels();
      return new Sample(
          sample.slot(),
          Samples.INTERVAL.toMillis(),
          counted.accepted(),
          counted.stored(),
          counted.duplicate(),
          counted.delivered(),
          counted.parked(),
          counted.slowCloses(),
          counted.reconciled(),
          counted.refused(),
          levels.connections(),
          levels.outboxBytes(),
          levels.windowDrafts(),
          levels.queueDrafts(),
          levels.queueOldestMillis(),
          Hop.of(counted.ingestToAck()),
          Hop.of(counted.ackToCommit()),
          Hop.of(counted.commitToDelivery()),
          Hop.of(counted.commit()),
          counted.batches().mean(),
          counted.frames().mean());
    }
  }

  private Answer metrics(Call call) {
    Instant now = clock.instant();
    Instant after = after(call.query().get("after"), now.minus(Samples.KEPT));
    return Answer.ok(
        new Answered(
            now,
            Samples.INTERVAL.toMillis(),
            samples.processes().stream().map(ProcessView::of).toList(),
            samples.after(after).stream().map(Sample::of).toList()));
  }

  private static Instant after(@Nullable String text, Instant otherwise) {
    if (text == null) {
      return otherwise;
    }
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      throw Problem.invalid("after must be a time as RFC 3339 has it");
    }
  }
}
