package io.kodama.verify.run;

import io.kodama.local.CassandraNode;
import io.kodama.local.LocalCluster;
import io.kodama.local.Part;
import io.kodama.local.PostgresServer;
import io.kodama.verify.fault.FaultKind;
import io.kodama.verify.fault.Outcome;
import io.kodama.verify.fault.Schedule;
import io.kodama.verify.fault.Site;
import io.kodama.verify.fault.SmallDisk;
import io.kodama.verify.fault.Trouble;
import io.kodama.verify.net.FakeClock;
import io.kodama.verify.net.Links;
import io.kodama.verify.net.Proxy;
import io.kodama.verify.people.Entry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A run against a real cluster: three RabbitMQ nodes, two gateways, two workers, two API servers,
 * Redis, PostgreSQL, Nginx and optionally Cassandra. Fault-injecting proxies sit between the
 * servers and the services, and in front of some clients.
 */
public final class ClusterRun {

  private static final int RABBIT_NODES = 3;
  private static final int GATEWAYS = 2;
  private static final int DISK_MEGABYTES = 6_000;

  private final Plan plan;
  private final Consumer<String> progress;

  public ClusterRun(Plan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
  }

  /**
   * @param folder the data directory for all components
   */
  public Result run(Path folder) throws IOException, InterruptedException {
    Optional<FakeClock> clock =
        plan.faults().contains(FaultKind.CLOCK)
            ? FakeClock.of(folder.resolve("clocks"), FaultKind.clocked())
            : Optional.empty();
    Optional<SmallDisk> disk =
        plan.faults().contains(FaultKind.DB_FULL)
            ? SmallDisk.mount(
                folder.resolve("postgres"), folder.resolve("disk.img"), DISK_MEGABYTES)
            : Optional.empty();
    String key = Settings.newKey();
    try (Links links = new Links(clock);
        LocalCluster cluster =
            LocalCluster.temporary(
                folder,
                plan.program(),
                RABBIT_NODES,
                GATEWAYS,
                plan.cassandraNodes(),
                Settings.of(key),
                links)) {
      Interrupted hook =
          Interrupted.then(
              () -> {
                cluster
                    .parts()
                    .forEach(Part::retire); // a fault's thread may still be acting on a component
                cluster.down();
                disk.ifPresent(SmallDisk::close);
              });
      cluster.up(progress);
      Result result = run(new Site(cluster, links, List.of(), clock, disk), key);
      cluster.down();
      hook.forget();
      return result;
    } finally {
      disk.ifPresent(SmallDisk::close);
    }
  }

  private static StoreText store(PostgresServer postgres) {
    return new StoreText(postgres.jdbcUrl(), postgres.user(), "");
  }

  /** Scans only one node, because all nodes hold the same data. */
  private static List<CassandraText> elsewhere(LocalCluster cluster, StoreText store) {
    return cluster.parts().stream()
        .flatMap(part -> part instanceof CassandraNode node ? Stream.of(node) : Stream.empty())
        .limit(1)
        .map(node -> new CassandraText(store, node.port()))
        .toList();
  }

  private Result run(Site bare, String key) throws IOException, InterruptedException {
    URI nginx = URI.create(bare.cluster().apiUrl());
    try (Proxy phone = new Proxy(nginx.getPort())) {
      Site site = new Site(bare.cluster(), bare.links(), List.of(phone), bare.clock(), bare.disk());
      List<Entry> entries = new ArrayList<>();
      List<String> gateways = bare.cluster().gatewayUrls();
      for (int i = 0; i < gateways.size(); i++) {
        entries.add(new Entry("gateway-" + (i + 1), URI.create(gateways.get(i)), false));
      }
      entries.add(new Entry("nginx", nginx, false));
      entries.add(new Entry("phone network", URI.create("http://127.0.0.1:" + phone.port()), true));
      try (Trial trial = new Trial(plan, nginx, key, entries)) {
        trial.begin();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(plan.seconds());
        Trouble trouble = new Trouble(site, trial.journal(), trial.canaries(), progress);
        progress.accept("one fault after the other, for the time that each takes by itself");
        trouble.oneByOne(
            Schedule.round(plan.seed(), plan.faults()),
            Duration.ofSeconds(plan.seconds()).multipliedBy(3).dividedBy(4));
        progress.accept("faults that overlap");
        int left = (int) TimeUnit.NANOSECONDS.toSeconds(end - System.nanoTime());
        trouble.together(Schedule.draw(plan.seed(), left, plan.faults()));
        List<Outcome> outcomes = trouble.outcomes();
        LockSupport.parkNanos(Math.max(0, end - System.nanoTime()));
        progress.accept("no more trouble; everybody comes to rest");
        StoreText store = store(bare.cluster().postgres());
        return trial.end(
            outcomes,
            new StoredFiles(store, bare.cluster().filesFolder()),
            elsewhere(bare.cluster(), store));
      }
    }
  }
}
