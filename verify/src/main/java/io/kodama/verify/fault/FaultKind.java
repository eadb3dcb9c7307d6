package io.kodama.verify.fault;

import static io.kodama.verify.fault.Parts.APIS;
import static io.kodama.verify.fault.Parts.CASSANDRA;
import static io.kodama.verify.fault.Parts.CLOCKED;
import static io.kodama.verify.fault.Parts.GATEWAYS;
import static io.kodama.verify.fault.Parts.RABBITS;
import static io.kodama.verify.fault.Parts.SERVERS;
import static io.kodama.verify.fault.Parts.WORKERS;
import static io.kodama.verify.fault.Parts.any;

import io.kodama.verify.net.Links.Service;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * The fault types that can be selected on the command line. Each picks its target and duration at
 * random.
 */
public enum FaultKind {
  KILL_GATEWAY("kill -9 of a gateway", random -> new Kill(any(GATEWAYS, random))),
  KILL_WORKER("kill -9 of a worker", random -> new Kill(any(WORKERS, random))),
  KILL_API("kill -9 of an API server", random -> new Kill(any(APIS, random))),
  KILL_REDIS("kill -9 of Redis", random -> new Kill("redis")),
  KILL_POSTGRES("kill -9 of PostgreSQL", random -> new Kill("postgres")),
  KILL_NGINX("kill -9 of Nginx", random -> new Kill("nginx")),
  KILL_RABBIT("kill -9 of a RabbitMQ node", random -> new Kill(any(RABBITS, random))),
  PAUSE_GATEWAY(
      "SIGSTOP of a gateway for 5–30 s", random -> new Pause(any(GATEWAYS, random), pause(random))),
  PAUSE_WORKER(
      "SIGSTOP of a worker for 5–30 s", random -> new Pause(any(WORKERS, random), pause(random))),
  PAUSE_API(
      "SIGSTOP of an API server for 5–30 s", random -> new Pause(any(APIS, random), pause(random))),
  PAUSE_REDIS("SIGSTOP of Redis for 5–30 s", random -> new Pause("redis", pause(random))),
  PAUSE_POSTGRES(
      "SIGSTOP of PostgreSQL for 5–30 s", random -> new Pause("postgres", pause(random))),
  PAUSE_NGINX("SIGSTOP of Nginx for 5–30 s", random -> new Pause("nginx", pause(random))),
  PAUSE_RABBIT(
      "SIGSTOP of a RabbitMQ node for 5–30 s",
      random -> new Pause(any(RABBITS, random), pause(random))),
  REDIS_FLUSH("Redis emptied (FLUSHALL)", random -> new RedisFlush()),
  RABBIT_LEADER("kill -9 of the RabbitMQ node that leads", random -> new RabbitDown(false)),
  RABBIT_ALL("kill -9 of all RabbitMQ nodes at once", random -> new RabbitDown(true)),
  RABBIT_MEMORY(
      "memory alarm of a RabbitMQ node",
      random -> new RabbitAlarm(any(RABBITS, random), RabbitAlarm.Resource.MEMORY, brief(random))),
  RABBIT_DISK(
      "disk alarm of a RabbitMQ node",
      random -> new RabbitAlarm(any(RABBITS, random), RabbitAlarm.Resource.DISK, brief(random))),
  DB_CUT("PostgreSQL ends all connections", random -> new DbCut()),
  DB_SLOW("table of messages locked for 5 s", random -> new DbSlow()),
  DB_FULL("PostgreSQL's disk full", random -> new DbFull(brief(random))),
  NET_CUT("network cut between a server and a service", random -> net(random, NetTrouble.Kind.CUT)),
  NET_SILENT(
      "network silent between a server and a service",
      random -> net(random, NetTrouble.Kind.SILENT)),
  NET_SLOW(
      "network 100 ms slower between a server and a service",
      random -> net(random, NetTrouble.Kind.SLOW)),
  CLOCK(
      "clock of a server off by an hour",
      random ->
          new ClockJump(
              any(CLOCKED, random),
              any(List.of(Duration.ofHours(1), Duration.ofHours(-1)), random),
              brief(random))),
  NGINX_RELOAD("reload of Nginx", random -> new NginxReload()),
  CLIENT_STALL(
      "clients' network stalls",
      random -> new ClientTrouble(ClientTrouble.Kind.STALL, pause(random))),
  CLIENT_HALF_CLOSE(
      "clients' network half-closes",
      random -> new ClientTrouble(ClientTrouble.Kind.HALF_CLOSE, Duration.ZERO)),
  CLIENT_FLAP(
      "clients' network flaps",
      random -> new ClientTrouble(ClientTrouble.Kind.FLAP, brief(random))),
  ROLLING("rolling restart of all servers", random -> new RollingUpgrade()),

  KILL_CASSANDRA("kill -9 of a Cassandra node", random -> new Kill(CASSANDRA)),
  PAUSE_CASSANDRA(
      "SIGSTOP of a Cassandra node for 5–30 s", random -> new Pause(CASSANDRA, pause(random))),
  RESTART_CASSANDRA("orderly restart of a Cassandra node", random -> new Restart(CASSANDRA)),
  CASSANDRA_CUT(
      "network cut between a server and Cassandra",
      random -> net(random, List.of(Service.CASSANDRA), NetTrouble.Kind.CUT)),
  CASSANDRA_SILENT(
      "network silent between a server and Cassandra",
      random -> net(random, List.of(Service.CASSANDRA), NetTrouble.Kind.SILENT)),
  CASSANDRA_SLOW(
      "network 100 ms slower between a server and Cassandra",
      random -> net(random, List.of(Service.CASSANDRA), NetTrouble.Kind.SLOW)),

  /** Applies only to an embedded server. */
  KILL_EMBEDDED("kill -9 of the plain server", random -> new Kill("kodama"));

  private final String words;

  @SuppressWarnings("ImmutableEnumChecker") // The functions are stateless.
  private final Function<SplittableRandom, Fault> draw;

  FaultKind(String words, Function<SplittableRandom, Fault> draw) {
    this.words = words;
    this.draw = draw;
  }

  /** Returns all fault types for a cluster that stores its messages in PostgreSQL. */
  public static List<FaultKind> ofCluster() {
    return ofCluster(0);
  }

  /** Returns all fault types for a cluster with the given number of Cassandra nodes. */
  public static List<FaultKind> ofCluster(int cassandraNodes) {
    return Arrays.stream(values()).filter(kind -> kind.fits(cassandraNodes)).toList();
  }

  private boolean fits(int cassandraNodes) {
    return switch (this) {
      case KILL_EMBEDDED -> false;
      case KILL_CASSANDRA, PAUSE_CASSANDRA, RESTART_CASSANDRA -> cassandraNodes > 0;
      // With several nodes, a server discovers their real addresses and bypasses the proxy.
      case CASSANDRA_CUT, CASSANDRA_SILENT, CASSANDRA_SLOW -> cassandraNodes == 1;
      default -> true;
    };
  }

  /** Returns the servers whose clocks can be skewed. */
  public static Set<String> clocked() {
    return Set.copyOf(CLOCKED);
  }

  /** Returns the name used on the command line. */
  public String flag() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a human-readable description. */
  public String words() {
    return words;
  }

  Fault draw(SplittableRandom random) {
    return draw.apply(random);
  }

  private static Duration pause(SplittableRandom random) {
    return Duration.ofMillis(random.nextLong(5_000, 30_001));
  }

  private static Duration brief(SplittableRandom random) {
    return Duration.ofMillis(random.nextLong(5_000, 15_001));
  }

  private static Fault net(SplittableRandom random, NetTrouble.Kind kind) {
    return net(random, List.of(Service.REDIS, Service.POSTGRES, Service.RABBIT), kind);
  }

  private static Fault net(SplittableRandom random, List<Service> services, NetTrouble.Kind kind) {
    return new NetTrouble(any(SERVERS, random), any(services, random), kind, brief(random));
  }
}
