package io.kodama.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * A Redis, replicas of it, and the Sentinels that have a replica take its place when it is lost.
 * Replication is asynchronous: what was written last may go with it.
 */
public final class RedisGroup implements AutoCloseable {

  private final List<RedisServer> members = new ArrayList<>();
  private final List<SentinelServer> sentinels = new ArrayList<>();

  /**
   * Members {@code redis-1} and so on; the others follow the first until it is lost.
   *
   * @param ports one for each member
   * @param sentinelPorts one for each Sentinel; three or more, so that two agree when one is lost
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

  /** Two members and three Sentinels on free ports; not started. */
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

  /** Members first, then Sentinels. */
  List<Part> parts() {
    List<Part> parts = new ArrayList<>(members);
    parts.addAll(sentinels);
    return parts;
  }

  /** The one that clients are sent to; the first while no Sentinel runs that could tell. */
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

  /** What a member's configuration says of the others. */
  String replication(RedisServer member) {
    RedisServer master = inUse();
    return master == member ? "" : "replicaof 127.0.0.1 %d%n".formatted(master.port());
  }

  /** As the servers' user. */
  public String uri() {
    String signIn = "redis-sentinel://kodama:" + RedisServer.PASSWORD + "@";
    return sentinels.stream()
        .map(sentinel -> "127.0.0.1:" + sentinel.port())
        .collect(Collectors.joining(",", signIn, "#" + SentinelServer.MASTER));
  }

  /** Starts all of them, and waits until one can take the other's place. */
  public void start() {
    parts().forEach(Part::launch);
    parts().forEach(Part::awaitReady);
  }

  @Override
  public void close() {
    parts().reversed().forEach(Part::close);
  }
}
