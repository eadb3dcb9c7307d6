package io.kodama.bench.scale;

import io.kodama.bench.scenario.ProgressReporter;
import io.kodama.bench.workday.Action;
import io.kodama.bench.workday.Measurements;
import io.kodama.bench.workday.Team;
import io.kodama.bench.workday.Workday;
import io.kodama.local.ClusterComponent;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs phases of the workday on a cluster whose size changes. */
record LoadDriver(
    ScaleCluster cluster, Workday workday, ScalePlan plan, ProgressReporter progress) {

  static int departments(int users) {
    return Math.ceilDiv(users, Team.DEPARTMENT_SIZE);
  }

  /** Returns the highest p95 of opening a room, of posting and of delivery. */
  static double p95Millis(Measurements phase) {
    return Stream.of(
                phase.latencies(Action.OPEN_ROOM), phase.latencies(Action.POST), phase.deliveries())
            .mapToLong(micros -> micros.getValueAtPercentile(95))
            .max()
            .orElseThrow()
        / 1000.0;
  }

  /** Resizes the cluster and spreads the users over it. Users leave a gateway before it stops. */
  void arrange(Layout layout, int users) {
    progress.report("changing to %s processes and %,d users".formatted(layout, users));
    if (layout.gateways() < cluster.layout().gateways()) {
      connect(cluster.processes(Role.GATEWAY).subList(0, layout.gateways()), users);
    }

    cluster.resize(layout);
    connect(cluster.processes(Role.GATEWAY), users);
  }

  /** Connects whole departments, so that no recipient of a post is offline. */
  void connect(List<ClusterComponent> gateways, int users) {
    int connections = departments(users) * Team.DEPARTMENT_SIZE;
    drain();
    workday.connect(ScaleCluster.urls(gateways), connections);
    Waiting.until("all users are connected", () -> workday.connected() == connections);
    // Otherwise thousands of presence changes would fall into the next measurement.
    Waiting.until("all other users are offline", () -> cluster.hasOnline(connections));
  }

  /** Raises the load in steps to that of the given users, because cold JVMs would be overloaded. */
  void warmUp(int users) {
    progress.report("warming up");
    for (double share : List.of(0.4, 0.7, 1.0, 1.0)) {
      run(plan.warmUp().dividedBy(4), (int) (share * users));
    }
    drain();
  }

  /** Applies load. Read the result after {@link #drain}. */
  Measurements run(Duration duration, int users) {
    Measurements phase = workday.startEvenPhase(duration, users);
    Waiting.sleep(duration);
    return phase;
  }

  void drain() {
    workday.endPhase();
    Waiting.until("all actions have ended", workday::isDrained);
  }
}
