package io.kodama.core.balance;

import io.kodama.platform.http.Readiness;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a few clients of this gateway to reconnect while another gateway has far fewer connections.
 * Each gateway decides alone, from the samples that all processes publish. The load balancer
 * chooses where a client goes, so {@link PeerProgress} checks the effect. Not thread-safe.
 */
public final class ConnectionRebalancer {

  /** The time between rounds. */
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionRebalancer.class);

  private static final Meter.Gauge STALLED_PEERS =
      new Meter.Gauge(
          "kodama.gateway.rebalance.stalled.peers",
          "Underloaded gateways that rebalancing skips because clients did not arrive there");

  /** An older sample means that its process has stopped or that Redis is unavailable. */
  private static final Duration MAX_SAMPLE_AGE = Duration.ofSeconds(10);

  /** The tolerated difference between two gateways, as a fraction of the average. */
  private static final double TOLERANCE = 0.2;

  private static final double MAX_FRACTION_PER_ROUND = 0.05;
  private static final int MAX_REQUESTS_PER_ROUND = 500;

  /** Samples lag by up to a round, so moving the whole excess at once would overshoot. */
  private static final double EXCESS_FRACTION_PER_ROUND = 1.0 / 3;

  private final String processId;
  private final int threshold;
  private final IntUnaryOperator requestReconnects;
  private final Metrics metrics;
  private final Map<ProcessSample.Identity, PeerProgress> progress = new HashMap<>();
  private volatile long stalledPeers;

  /**
   * @param threshold the difference in connections that is always tolerated
   * @param requestReconnects asks up to this many clients to reconnect, and returns their number
   */
  public ConnectionRebalancer(
      String processId, int threshold, IntUnaryOperator requestReconnects, Metrics metrics) {
    this.processId = processId;
    this.threshold = threshold;
    this.requestReconnects = requestReconnects;
    this.metrics = metrics;
    metrics.register(STALLED_PEERS, () -> (double) stalledPeers);
  }

  /** Runs one round on the newest sample of each process. */
  public void runOnce(List<ProcessSample> processes, Instant now) {
    progress.values().removeIf(peer -> peer.isExpired(now));
    List<ProcessSample> gateways =
        processes.stream()
            .filter(process -> process.identity().roles().contains("gateway"))
            .filter(process -> process.seenAt().isAfter(now.minus(MAX_SAMPLE_AGE)))
            .toList();
    if (gateways.stream().anyMatch(g -> g.condition().failing().contains(Readiness.DRAINING))) {
      return; // its clients are already reconnecting
    }
    List<ProcessSample> ready =
        gateways.stream().filter(gateway -> gateway.condition().failing().isEmpty()).toList();
    ready.stream()
        .filter(gateway -> gateway.identity().processId().equals(processId))
        .findFirst()
        .ifPresent(self -> rebalance(connections(self), ready, now));
  }

  private void rebalance(long own, List<ProcessSample> ready, Instant now) {
    long total = ready.stream().mapToLong(ConnectionRebalancer::connections).sum();
    ready.forEach(gateway -> detectStall(gateway, total, now));
    List<ProcessSample> reachable = ready.stream().filter(g -> !isStalled(g, now)).toList();
    double average =
        reachable.stream().mapToLong(ConnectionRebalancer::connections).average().orElse(0);
    double floor = own - Math.max(threshold, TOLERANCE * average);
    stalledPeers = ready.stream().filter(g -> connections(g) < floor && isStalled(g, now)).count();
    List<ProcessSample> underloaded =
        reachable.stream().filter(g -> connections(g) < floor).toList();
    if (own <= average || underloaded.isEmpty()) {
      return;
    }
    double step =
        Math.min(EXCESS_FRACTION_PER_ROUND * (own - average), MAX_FRACTION_PER_ROUND * own);
    int asked =
        requestReconnects.applyAsInt(Math.min(MAX_REQUESTS_PER_ROUND, (int) Math.ceil(step)));
    metrics.recordRebalanceRequests(asked);
    for (ProcessSample gateway : underloaded) {
      progress
          .computeIfAbsent(gateway.identity(), _ -> new PeerProgress())
          .recordRound((double) connections(gateway) / total, (double) asked / ready.size(), now);
    }
  }

  private void detectStall(ProcessSample gateway, long total, Instant now) {
    PeerProgress peer = progress.get(gateway.identity());
    if (peer != null && peer.detectStall(connections(gateway), total, now)) {
      LOG.info(
          "Pausing rebalancing to gateway {} because clients did not arrive there. If this"
              + " repeats, check the load balancer or set gateway.rebalance to false",
          gateway.identity().processId());
    }
  }

  private boolean isStalled(ProcessSample gateway, Instant now) {
    PeerProgress peer = progress.get(gateway.identity());
    return peer != null && peer.isStalled(now);
  }

  private static long connections(ProcessSample gateway) {
    return gateway.levels().connections();
  }
}
