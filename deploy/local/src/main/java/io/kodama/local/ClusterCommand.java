package io.kodama.local;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Starts, inspects, scales and stops a local cluster, and injects faults. */
@Command(
    name = "cluster",
    description =
        "A real cluster on this machine: RabbitMQ, Redis, PostgreSQL, a store for files, Nginx,"
            + " gateways, workers, API servers.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "up|status|down|scale|promote|restart|kill|pause|resume|logs")
final class ClusterCommand {

  @Option(
      names = "--data",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "where the cluster lives (default: .local/cluster)")
  private Path data = Path.of(".local", "cluster");

  @Option(names = "--jar", hidden = true, scope = ScopeType.INHERIT)
  private Path jar = Path.of("server", "target", "kodama.jar");

  @Spec private @Nullable CommandSpec spec;

  @Command(
      name = "up",
      description = "Brings up whatever does not run yet.",
      mixinStandardHelpOptions = true)
  int up(
      @Option(
              names = "--ha",
              description =
                  "able to lose any part: 3 RabbitMQ, Redis with a replica and Sentinels,"
                      + " PostgreSQL with standbys")
          @Nullable Boolean ha,
      @Option(names = "--rabbit-nodes", paramLabel = "1|3") @Nullable Integer rabbitNodes,
      @Option(
              names = "--store",
              paramLabel = "postgres|cassandra",
              description = "what keeps the messages")
          @Nullable MessageStoreType store,
      @Option(names = "--cassandra-nodes", paramLabel = "1|3") @Nullable Integer cassandraNodes,
      @Option(names = "--gateways", paramLabel = "N") @Nullable Integer gateways,
      @Option(names = "--workers", paramLabel = "N") @Nullable Integer workers,
      @Option(names = "--apis", paramLabel = "N") @Nullable Integer apis,
      @Option(
              names = "--port-base",
              paramLabel = "PORT",
              description =
                  "API and WebSocket at PORT, UI at PORT+1, the rest after (default: 8080 and"
                      + " 3000)")
          @Nullable Integer portBase,
      @Option(
              names = "--monitoring",
              description =
                  "with Prometheus beside it, its alarms, and what tells it of the services")
          boolean monitoring,
      @Option(names = "--set", paramLabel = "KEY=VALUE", description = "a setting of the servers")
          @Nullable Map<String, String> settings) {
    ClusterPlan.Sizes defaults = ClusterPlan.Sizes.DEFAULT;
    Optional<ClusterPlan> before = ClusterPlan.read(data);
    boolean requested =
        ha != null
            || rabbitNodes != null
            || store != null
            || cassandraNodes != null
            || gateways != null
            || workers != null
            || apis != null
            || portBase != null
            || settings != null;
    boolean highlyAvailable =
        Objects.requireNonNullElse(ha, before.map(p -> p.sizes().ha()).orElse(defaults.ha()));
    int nodesBefore = before.map(p -> p.sizes().rabbitNodes()).orElse(defaults.rabbitNodes());
    ClusterPlan.Sizes sizes =
        new ClusterPlan.Sizes(
            Objects.requireNonNullElse(
                rabbitNodes, Boolean.TRUE.equals(ha) ? Integer.valueOf(3) : nodesBefore),
            Objects.requireNonNullElse(
                gateways, before.map(p -> p.sizes().gateways()).orElse(defaults.gateways())),
            Objects.requireNonNullElse(
                workers, before.map(p -> p.sizes().workers()).orElse(defaults.workers())),
            Objects.requireNonNullElse(
                apis, before.map(p -> p.sizes().apis()).orElse(defaults.apis())),
            highlyAvailable,
            cassandraNodes(
                store, cassandraNodes, before.map(p -> p.sizes().cassandraNodes()).orElse(0)));
    int base =
        Objects.requireNonNullElse(
            portBase, before.map(ClusterPlan::apiPort).orElse(ClusterPlan.DEFAULT_PORT_BASE));
    Map<String, String> serverSettings =
        before
            .map(plan -> settings == null ? plan.settings() : plan.replaceSettings(settings))
            .orElseGet(
                () ->
                    ClusterPlan.initialSettings(
                        Objects.requireNonNullElse(settings, Map.of()), sizes));
    ClusterPlan plan =
        before.isPresent() && !requested
            ? before.get()
            : ClusterPlan.fromBase(base, sizes, serverSettings);
    if (before.isPresent() && !before.get().equals(plan)) {
      prepareReconfiguration(before.get());
    }
    plan.write(data);
    if (monitoring) {
      MonitoringStack.allocatePorts(data);
    }
    LocalCluster cluster = cluster(plan);
    if (cluster.components().stream().noneMatch(ClusterComponent::isRunning)) {
      requireFreePorts(plan);
    }
    cluster.up(out()::println);
    out().printf("%nChat      %s%nAPI, /ws  %s%n", cluster.uiUrl(), cluster.apiUrl());
    cluster.components().stream()
        .filter(component -> component.name().equals("prometheus"))
        .flatMap(component -> component.url().stream())
        .forEach(url -> out().printf("Alarms    %s/alerts%n", url));
    out().printf("Stop it with: ./kodama cluster down%n");
    return 0;
  }

  private static int cassandraNodes(
      @Nullable MessageStoreType store, @Nullable Integer requested, int nodesBefore) {
    if (store == MessageStoreType.POSTGRES && requested != null) {
      throw new LocalClusterException("--cassandra-nodes is for --store cassandra");
    }
    if (requested != null && nodesBefore != 0 && requested != nodesBefore) {
      throw new LocalClusterException(
          "the messages of this cluster lie on so many nodes: " + nodesBefore);
    }
    return store == MessageStoreType.POSTGRES
        ? 0
        : Objects.requireNonNullElse(
            requested, Math.max(nodesBefore, store == null ? 0 : store.defaultCassandraNodes()));
  }

  private void prepareReconfiguration(ClusterPlan before) {
    if (cluster(before).components().stream().anyMatch(ClusterComponent::isRunning)) {
      throw new LocalClusterException(
          "a cluster of another shape runs here; stop it first: ./kodama cluster down");
    }
    // Delete the state of the services that store each other's ports.
    SystemPrograms.deleteRecursively(data.toAbsolutePath().resolve("epmd"));
    for (int i = 1; i <= 3; i++) {
      for (String kind : List.of("rabbit-", "redis-", "sentinel-")) {
        SystemPrograms.deleteRecursively(data.toAbsolutePath().resolve(kind + i));
      }
    }
  }

  private static void requireFreePorts(ClusterPlan plan) {
    List<Integer> taken = plan.allPorts().filter(ClusterComponent::isListening).toList();
    if (!taken.isEmpty()) {
      throw new LocalClusterException(
          "these ports are in use by something else: "
              + taken
              + "; choose others with --port-base");
    }
  }

  @Command(
      name = "status",
      description = "Says what runs; exits with 0 when all is ready.",
      mixinStandardHelpOptions = true)
  int status(@Option(names = "--json", description = "for programs") boolean json) {
    LocalCluster cluster = loadCluster();
    List<ClusterComponent> components = cluster.components();
    boolean ready = true;
    ObjectNode document = new ObjectMapper().createObjectNode();
    document.put("ui", cluster.uiUrl()).put("api", cluster.apiUrl());
    ArrayNode gateways = document.putArray("gateways");
    cluster.gatewayUrls().forEach(gateways::add);
    ArrayNode list = document.putArray("parts");
    for (ClusterComponent component : components) {
      boolean componentReady = component.isRunning() && component.isReady();
      ready &= componentReady;
      ObjectNode node = list.addObject();
      node.put("name", component.name())
          .put("kind", component.kind())
          .put("pid", component.pid().orElse(null));
      component.url().ifPresent(url -> node.put("url", url));
      node.put("ready", componentReady);
      if (!json) {
        String state = componentReady ? "ready" : component.isRunning() ? "not ready" : "stopped";
        out()
            .printf(
                "%-12s %-9s %8s  %s%n",
                component.name(),
                state,
                component.pid().map(String::valueOf).orElse("-"),
                component.url().orElse(""));
      }
    }
    if (json) {
      out().println(document);
    }
    out().flush();
    return ready ? 0 : 1;
  }

  @Command(
      name = "down",
      description = "Stops everything; data stay.",
      mixinStandardHelpOptions = true)
  int down() {
    loadCluster().down(out()::println);
    return 0;
  }

  @Command(
      name = "restart",
      description = "Stops one part in order and starts it again.",
      mixinStandardHelpOptions = true)
  int restart(@Parameters(paramLabel = "PART") String name) {
    ClusterComponent component = loadCluster().component(name);
    component.stop();
    component.start();
    out().println(name + " answers again");
    return 0;
  }

  @Command(
      name = "promote",
      description = {
        "Has a standby of PostgreSQL take the primary's place, which is stopped for good first.",
        "It comes back as a standby with 'restart'."
      },
      mixinStandardHelpOptions = true)
  int promote(
      @Parameters(
              paramLabel = "PART",
              arity = "0..1",
              description =
                  "which one; without it the one that has received most, when all standbys answer")
          @Nullable String name) {
    PostgresGroup group = loadCluster().postgresGroup();
    PostgresServer old = group.primary();
    PostgresServer next = name == null ? group.promote() : group.promote(group.member(name));
    out().printf("%s is the primary now%n", next.name());
    out()
        .printf(
            "Bring %s back as a standby: ./kodama cluster restart %s%n", old.name(), old.name());
    return 0;
  }

  @Command(
      name = "scale",
      description = "Adds or takes away servers while people chat; nobody is cut off.",
      mixinStandardHelpOptions = true)
  int scale(
      @Option(names = "--gateways", paramLabel = "N") @Nullable Integer gateways,
      @Option(names = "--workers", paramLabel = "N") @Nullable Integer workers,
      @Option(names = "--apis", paramLabel = "N") @Nullable Integer apis) {
    LocalCluster cluster = loadCluster();
    ClusterPlan.Sizes now = cluster.plan().sizes();
    cluster.scale(
        Objects.requireNonNullElse(gateways, now.gateways()),
        Objects.requireNonNullElse(workers, now.workers()),
        Objects.requireNonNullElse(apis, now.apis()),
        out()::println);
    return 0;
  }

  @Command(
      name = "kill",
      description = "Kills one part at once (kill -9); 'restart' brings it back.",
      mixinStandardHelpOptions = true)
  int kill(@Parameters(paramLabel = "PART") String name) {
    ClusterComponent component = loadCluster().component(name);
    if (!component.isRunning()) {
      throw new LocalClusterException(name + " does not run");
    }
    component.kill();
    out().println(name + " is killed");
    return 0;
  }

  @Command(
      name = "pause",
      description = "Stops one part in its tracks (SIGSTOP).",
      mixinStandardHelpOptions = true)
  int pause(@Parameters(paramLabel = "PART") String name) {
    loadCluster().component(name).pause();
    out().println(name + " is paused");
    return 0;
  }

  @Command(
      name = "resume",
      description = "Lets a paused part go on.",
      mixinStandardHelpOptions = true)
  int resume(@Parameters(paramLabel = "PART") String name) {
    loadCluster().component(name).resume();
    out().println(name + " goes on");
    return 0;
  }

  @Command(
      name = "logs",
      description = "Prints the end of one part's log.",
      mixinStandardHelpOptions = true)
  int logs(
      @Parameters(paramLabel = "PART") String name,
      @Option(names = "--lines", paramLabel = "N", defaultValue = "50") int lines) {
    ClusterComponent component = loadCluster().component(name);
    out()
        .println(
            Files.exists(component.log())
                ? component.tail(lines)
                : name + " has written nothing yet");
    return 0;
  }

  private LocalCluster loadCluster() {
    ClusterPlan plan =
        ClusterPlan.read(data)
            .orElseThrow(
                () ->
                    new LocalClusterException(
                        "there is no cluster in " + data + "; start one: ./kodama cluster up"));
    return cluster(plan);
  }

  private LocalCluster cluster(ClusterPlan plan) {
    return LocalCluster.of(data, ServerProgram.jar(jar), plan);
  }

  private PrintWriter out() {
    return Objects.requireNonNull(spec).commandLine().getOut();
  }
}
