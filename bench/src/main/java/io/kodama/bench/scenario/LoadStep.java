package io.kodama.bench.scenario;

import io.kodama.bench.load.LatencyRecorder;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.target.CpuSnapshot;
import io.kodama.bench.target.MetricsSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The measurements of one period of constant load.
 *
 * @param rate the scheduled messages per second
 * @param sent the number of messages sent
 * @param drained whether all messages were acked and delivered before the timeout
 * @param seconds the time until the last delivery or the timeout
 */
record LoadStep(
    double rate,
    int sent,
    boolean drained,
    double seconds,
    LatencyRecorder latencies,
    MetricsSnapshot before,
    MetricsSnapshot after,
    CpuSnapshot cpuBefore,
    CpuSnapshot cpuAfter) {

  static final List<String> COLUMNS =
      List.of(
          "rate/s",
          "delivered p50 ms",
          "p95",
          "p99",
          "max",
          "ack p50 ms",
          "p95",
          "p99",
          "commit p50 ms",
          "p95",
          "p99",
          "generator cores",
          "server cores",
          "held");

  /** Returns the latency from the scheduled time to delivery, in milliseconds. */
  double deliveryMillis(double percentile) {
    return ms(latencies.deliveries(), percentile);
  }

  /** Returns the latency from the scheduled time to the ack, in milliseconds. */
  double ackMillis(double percentile) {
    return ms(latencies.acks(), percentile);
  }

  private static double ms(Histogram histogram, double percentile) {
    return histogram.getTotalCount() == 0
        ? Double.NaN
        : histogram.getValueAtPercentile(percentile) / 1000.0;
  }

  /**
   * Returns the latency from gateway acceptance to commit in milliseconds, as the upper bound of
   * the server's histogram bucket.
   */
  double commitMillis(double percentile) {
    return 1000 * after.quantileSince(before, "kodama_ack_to_commit_seconds", percentile / 100);
  }

  double generatorCores() {
    return cpuAfter.generatorCores(cpuBefore);
  }

  double serverCores() {
    return cpuAfter.serverCores(cpuBefore);
  }

  /**
   * Returns the CPU time per message in microseconds, for the generator and each kind of server
   * component. Includes all their work during the step.
   */
  static ReportTable cpuTimeTable(List<LoadStep> steps) {
    List<String> kinds =
        steps.stream()
            .flatMap(step -> step.cpuAfter.server().keySet().stream())
            .distinct()
            .toList();
    List<String> columns = new ArrayList<>(List.of("rate/s", "generator"));
    columns.addAll(kinds);
    columns.add("all");
    return new ReportTable(
        "CPU time per message, µs",
        columns,
        steps.stream().map(step -> step.cpuTimeRow(kinds)).toList());
  }

  private List<String> cpuTimeRow(List<String> kinds) {
    double perSecond = sent * 1e9 / (cpuAfter.nanos() - cpuBefore.nanos());
    Map<String, Double> byKind = cpuAfter.serverCoresByKind(cpuBefore);
    List<String> row = new ArrayList<>();
    row.add(NumberFormats.format(rate));
    row.add(NumberFormats.format(1e6 * generatorCores() / perSecond));
    kinds.forEach(
        kind -> row.add(NumberFormats.format(1e6 * byKind.getOrDefault(kind, 0.0) / perSecond)));
    row.add(NumberFormats.format(1e6 * (generatorCores() + serverCores()) / perSecond));
    return row;
  }

  List<String> row() {
    return List.of(
        NumberFormats.format(rate),
        NumberFormats.format(deliveryMillis(50)),
        NumberFormats.format(deliveryMillis(95)),
        NumberFormats.format(deliveryMillis(99)),
        NumberFormats.format(deliveryMillis(100)),
        NumberFormats.format(ackMillis(50)),
        NumberFormats.format(ackMillis(95)),
        NumberFormats.format(ackMillis(99)),
        NumberFormats.format(commitMillis(50)),
        NumberFormats.format(commitMillis(95)),
        NumberFormats.format(commitMillis(99)),
        NumberFormats.format(generatorCores()),
        NumberFormats.format(serverCores()),
        drained ? "yes" : "no");
  }
}
