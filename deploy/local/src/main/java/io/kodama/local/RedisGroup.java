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
        List.of(Programs.freePort(), Programs.freePort()),
        List.of(Programs.freePort(), Programs.freePort(), Programs.freePort()));
  }

  /** Makes the Sentinels require a password. Call it before they start. */
  public void requireSentinelPassword(String password) {
    sentinels.forEach(sentinel -> sentinel.requirePassword(password));
  }

  /** Returns the members, then the Sentinels. */
  List<Part> parts() {
    List<Part> parts = new ArrayList<>(members);
    parts.addAll(sentinels);
    return parts;
  }

  /** Returns the current primary, or the first member if no Sentinel is running. */
  public RedisServer inUse() {
    return sentinels.stream()
        .filter(Part::isRunning)
        .map(SentinelServer::master)
        .flatMapToInt(OptionalInt::stream)
        .boxed()
        .flatMap(port -> members.stream().filter(member -> member.port() == port))
        .findFirst()
        .orElse(members.getFirst());
  }

  /** Returns the replication line for a member's configuration. */
  String replication(RedisServer member) {
    RedisServer master = inUse();
    return master == member ? "" : "replicaof 127.0.0.1 %d%n".formatted(master.port());
  }

  /** Returns the Sentinel URI for the servers' user. */
  public String uri() {
    String signIn = "redis-sentinel://kodama:" + RedisServer.PASSWORD + "@";
    return sentinels.stream()
        .map(sentinel -> "127.0.0.1:" + sentinel.port())
        .collect(Collectors.joining(",", signIn, "#" + SentinelServer.MASTER));
  }

  /** Starts all processes and waits until failover is possible. */
  public void start() {
    parts().forEach(Part::launch);
    parts().forEach(Part::awaitReady);
  }

  @Override
  public void close() {
    parts().reversed().forEach(Part::close);
  }
}
