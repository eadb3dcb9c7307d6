package io.kodama.bench.scenario;

import io.kodama.bench.load.Tally;
import io.kodama.bench.report.Numbers;
import io.kodama.bench.report.Table;
import io.kodama.bench.target.Cpu;
import io.kodama.bench.target.Scrape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The measurements of one period of constant load.
 *
 * @param rate the scheduled messages per second
 * @param sent the number of messages sent
 * @param settled whether all messages were acked and delivered before the timeout
 * @param seconds the time until the last delivery or the timeout
 */
record Step(
    double rate,
    int sent,
    boolean settled,
    double seconds,
    Tally tally,
    Scrape before,
    Scrape after,
    Cpu cpuBefore,
    Cpu cpuAfter) {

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
  double delivered(double percentile) {
    return ms(tally.deliveries(), percentile);
  }

  /** Returns the latency from the scheduled time to the ack, in milliseconds. */
  double acked(double percentile) {
    return ms(tally.acks(), percentile);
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
  double committed(double percentile) {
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
  static Table processorTime(List<Step> steps) {
    List<String> kinds =
        steps.stream()
            .flatMap(step -> step.cpuAfter.server().keySet().stream())
            .distinct()
            .toList();
    List<String> columns = new ArrayList<>(List.of("rate/s", "generator"));
    columns.addAll(kinds);
    columns.add("all");
    return new Table(
        "Processor time for a message, µs",
        columns,
        steps.stream().map(step -> step.processorTimes(kinds)).toList());
  }

  private List<String> processorTimes(List<String> kinds) {
    double perSecond = sent * 1e9 / (cpuAfter.nanos() - cpuBefore.nanos());
    Map<String, Double> byKind = cpuAfter.serverCoresByKind(cpuBefore);
    List<String> row = new ArrayList<>();
    row.add(Numbers.text(rate));
    row.add(Numbers.text(1e6 * generatorCores() / perSecond));
    kinds.forEach(kind -> row.add(Numbers.text(1e6 * byKind.getOrDefault(kind, 0.0) / perSecond)));
    row.add(Numbers.text(1e6 * (generatorCores() + serverCores()) / perSecond));
    return row;
  }

  List<String> row() {
    return List.of(
        Numbers.text(rate),
        Numbers.text(delivered(50)),
        Numbers.text(delivered(95)),
        Numbers.text(delivered(99)),
        Numbers.text(delivered(100)),
        Numbers.text(acked(50)),
        Numbers.text(acked(95)),
        Numbers.text(acked(99)),
        Numbers.text(committed(50)),
        Numbers.text(committed(95)),
        Numbers.text(committed(99)),
        Numbers.text(generatorCores()),
        Numbers.text(serverCores()),
        settled ? "yes" : "no");
  }
}
