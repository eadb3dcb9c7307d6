package io.kodama.bench.scale;

import io.kodama.bench.workday.Workday;
import java.util.stream.IntStream;

/** The cluster that a model calculates for a number of users online. */
record Sizing(CostModel model, int users, Layout layout) {
  static final int PROCESS_CORES = 4;
  static final double UTILIZATION = 0.6;
  static final int USERS_PER_GATEWAY = 50_000;
  static final int MAX_USERS = 10_000_000;

  /** Ends the search if a process's fixed cost alone exceeds its cores. */
  private static final int MAX_PROCESSES = 10_000;

  /**
   * A service that more processes do not relieve, and the cores that it is assumed to have. Redis
   * is omitted, because its cost per action at low rates does not extrapolate.
   */
  enum SharedService {
    POSTGRES(
        "PostgreSQL",
        Resource.POSTGRES_CPU,
        32,
        "Serve reads from standbys (db.read-url), then give the primary more cores."),
    RABBIT(
        "RabbitMQ",
        Resource.RABBIT_CPU,
        8,
        "Raise ingest.partitions, and spread the queue leaders over nodes with more cores.");

    final String label;
    final Resource cpu;
    final int cores;
    final String remedy;

    SharedService(String label, Resource cpu, int cores, String remedy) {
      this.label = label;
      this.cpu = cpu;
      this.cores = cores;
      this.remedy = remedy;
    }

    /**
     * Returns the users, within 2 %, at which it reaches the utilization, or {@link #MAX_USERS}.
     */
    int limit(CostModel model) {
      return IntStream.iterate(1_000, users -> users < MAX_USERS, users -> users + users / 50)
          .filter(users -> of(model, users).cores(cpu) >= cores * UTILIZATION)
          .findFirst()
          .orElse(MAX_USERS);
    }
  }

  /** Returns the fewest processes that stay within the utilization after one of each role fails. */
  static Sizing of(CostModel model, int users) {
    Layout layout = Layout.MINIMAL.with(Role.GATEWAY, Math.ceilDiv(users, USERS_PER_GATEWAY));
    for (Role role : Role.values()) {
      boolean suffices;
      do {
        int count = layout.count(role);
        suffices =
            new Sizing(model, users, layout).cores(role.cpu) <= count * PROCESS_CORES * UTILIZATION;
        layout = layout.with(role, count + 1);
      } while (!suffices && layout.count(role) < MAX_PROCESSES);
    }
    return new Sizing(model, users, layout);
  }

  double actions() {
    return (double) users / Workday.ACTION_INTERVAL.toSeconds();
  }

  double perSecond(Resource resource) {
    return model.predict(resource, layout, actions());
  }

  double cores(Resource cpu) {
    return perSecond(cpu) / 1000;
  }
}
