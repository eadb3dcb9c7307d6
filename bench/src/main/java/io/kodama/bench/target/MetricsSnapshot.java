package io.kodama.bench.target;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A snapshot of the Prometheus {@code /metrics} of all server processes, summed over processes and
 * labels. Immutable.
 */
public final class MetricsSnapshot {

  private final Map<String, Double> values = new HashMap<>();
  private final Map<String, NavigableMap<Double, Double>> buckets = new HashMap<>();

  MetricsSnapshot(Iterable<String> texts) {
    texts.forEach(text -> text.lines().forEach(this::parseLine));
  }

  private void parseLine(String line) {
    int space = line.lastIndexOf(' ');
    if (space < 0 || line.startsWith("#")) {
      return;
    }
    double value;
    try {
      value = Double.parseDouble(line.substring(space + 1));
    } catch (NumberFormatException e) {
      return; // a trailing timestamp or another spelling of NaN; Kodama emits neither
    }
    int brace = line.indexOf('{');
    String name = line.substring(0, brace < 0 ? space : brace);
    if (Double.isNaN(value)) {
      return;
    }
    if (name.endsWith("_bucket")) {
      int le = line.indexOf("le=\"") + 4;
      String bound = line.substring(le, line.indexOf('"', le));
      double upTo = bound.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(bound);
      buckets.computeIfAbsent(name, any -> new TreeMap<>()).merge(upTo, value, Double::sum);
    } else {
      values.merge(name, value, Double::sum);
    }
  }

  /** Returns the value of a counter or gauge, or 0 if it is absent. */
  public double value(String name) {
    return values.getOrDefault(name, 0.0);
  }

  /**
   * Returns the number of messages that were accepted since an earlier snapshot of an idle server,
   * and are not stored yet. Unlike the workers' queue gauge, it includes the messages in RabbitMQ.
   */
  public double unstoredMessagesSince(MetricsSnapshot earlier) {
    // The processes are scraped one after another, so a worker can appear ahead of a gateway.
    return Math.max(0, acceptedMinusProcessed() - earlier.acceptedMinusProcessed());
  }

  private double acceptedMinusProcessed() {
    return value("kodama_messages_accepted_total")
        - value("kodama_messages_stored_total")
        - value("kodama_messages_duplicate_total");
  }

  /**
   * Returns a quantile of the values recorded since an earlier snapshot, as the upper bound of its
   * bucket in seconds. Returns NaN if nothing was recorded.
   */
  public double quantileSince(MetricsSnapshot earlier, String histogram, double quantile) {
    NavigableMap<Double, Double> now = buckets.getOrDefault(histogram + "_bucket", new TreeMap<>());
    NavigableMap<Double, Double> before =
        earlier.buckets.getOrDefault(histogram + "_bucket", new TreeMap<>());
    double total = now.isEmpty() ? 0 : increase(now, before, now.lastKey());
    if (total <= 0) {
      return Double.NaN;
    }
    for (double bound : now.keySet()) {
      if (increase(now, before, bound) >= quantile * total) {
        return bound;
      }
    }
    return Double.NaN;
  }

  private static double increase(
      NavigableMap<Double, Double> now, NavigableMap<Double, Double> before, double bound) {
    return now.getOrDefault(bound, 0.0) - before.getOrDefault(bound, 0.0);
  }
}
