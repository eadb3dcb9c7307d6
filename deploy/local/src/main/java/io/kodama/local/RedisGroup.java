package io.kodama.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * A Redis primary with replicas and Sentinels for automatic failover. Replication is asynchronous,
 * so a failover may lose the latest writes.
 */
public final class RedisGroup implements AutoCloseable {

  private final List<RedisServer> members = new ArrayList<>();
  private final List<SentinelServer> sentinels = new ArrayList<>();

  /**
   * Creates the members {@code redis-1} and so on. The first is the initial primary.
   *
   * @param ports one port per member
   * @param sentinelPorts one port per Sentinel; at least three, so that a quorum survives the loss
   *     of one
   */
  RedisGroup(Path folder, List<Integer> ports, List<Integer> sentinelPorts) {
    for (int port : ports) {
      String name = "redis-" + (members.size() + 1);
      members.add(new RedisServer(name, folder.resolve(name), port, this));
    }
    for (int port : sentinelPorts) {
      String name = "sentinel-" + (sentinels.size() + 1);
      sentinels.add(new SentinelServer(name, folder.resolve(name), port, this));
    }
  }

  /** Returns two members and three Sentinels on free ports. Does not start them. */
  public static RedisGroup temporary(Path folder) {
    return new RedisGroup(
        folder,
        List.of(SystemPrograms.freePort(), SystemPrograms.freePort()),
        List.of(SystemPrograms.freePort(), SystemPrograms.freePort(), SystemPrograms.freePort()));
  }

  /** Makes the Sentinels require a password. Call it before they start. */
  public void requireSentinelPassword(String password) {
    sentinels.forEach(sentinel -> sentinel.requirePassword(password));
  }

  /** Returns the members, then the Sentinels. */
  List<ClusterComponent> components() {
    List<ClusterComponent> components = new ArrayList<>(members);
    components.addAll(sentinels);
    return components;
  }

  /** Returns the current primary, or the first member if no Sentinel is running. */
  public RedisServer primary() {
    return sentinels.stream()
        .filter(ClusterComponent::isRunning)
        .map(SentinelServer::primaryPort)
        .flatMapToInt(OptionalInt::stream)
        .boxed()
        .flatMap(port -> members.stream().filter(member -> member.port() == port))
        .findFirst()
        .orElse(members.getFirst());
  }

  /** Returns the replication line for a member's configuration. */
  String replicationConfig(RedisServer member) {
    RedisServer master = primary();
    return master == member ? "" : "replicaof 127.0.0.1 %d%n".formatted(master.port());
  }

  /** Returns the Sentinel URI for the servers' user. */
  public String uri() {
    String prefix = "redis-sentinel://kodama:" + RedisServer.PASSWORD + "@";
    return sentinels.stream()
        .map(sentinel -> "127.0.0.1:" + sentinel.port())
        .collect(Collectors.joining(",", prefix, "#" + SentinelServer.MASTER_NAME));
  }

  /** Starts all processes and waits until failover is possible. */
  public void start() {
    components().forEach(ClusterComponent::launch);
    components().forEach(ClusterComponent::awaitReady);
  }

  @Override
  public void close() {
    components().reversed().forEach(ClusterComponent::close);
  }
}
