package io.kodama.platform.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.local.ClusterComponent;
import io.kodama.local.RedisServer;
import io.lettuce.core.cluster.SlotHash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A real Redis Cluster on loopback, whose nodes have the shipped ACL. */
public final class TestRedisCluster implements AutoCloseable {

  private static final int MAX_REPLY = 100_000;

  private final List<RedisServer> nodes = new ArrayList<>();
  private final int shards;

  /** Starts primaries with equal shares of the slots, and optionally one replica of each. */
  public TestRedisCluster(Path folder, int shards, boolean hasReplicas) {
    this.shards = shards;
    try {
      List<Integer> busPorts = new ArrayList<>();
      for (int i = 0; i < (hasReplicas ? 2 : 1) * shards; i++) {
        RedisServer node = RedisServer.temporary(folder.resolve("node-" + i));
        busPorts.add(ClusterComponent.freePort());
        node.configure(
            "cluster-enabled yes\ncluster-require-full-coverage no\ncluster-node-timeout 60000\nrepl-diskless-sync-delay 0\ncluster-port "
                + busPorts.getLast());
        nodes.add(node);
        node.launch();
      }
      nodes.forEach(RedisServer::awaitReady);
      form(busPorts);
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  private void form(List<Integer> busPorts) {
    int slots = SlotHash.SLOT_COUNT;
    for (int i = 0; i < shards; i++) {
      run(nodes.get(i), "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
      run(
          nodes.get(i),
          "CLUSTER ADDSLOTSRANGE %d %d"
              .formatted(i * slots / shards, (i + 1) * slots / shards - 1));
    }
    for (int i = 0; i < nodes.size(); i++) {
      for (RedisServer other : nodes) { // both directions, because gossip is slow
        run(other, "CLUSTER MEET 127.0.0.1 %d %d".formatted(nodes.get(i).port(), busPorts.get(i)));
      }
    }
    nodes.forEach(
        node -> await().until(() -> query(node, "CLUSTER INFO").contains("slots_ok:" + slots)));
    for (int i = shards; i < nodes.size(); i++) {
      run(nodes.get(i), "CLUSTER REPLICATE " + idOf(nodes.get(i - shards)));
    }
    for (RedisServer node : nodes) {
      await().until(() -> query(node, "CLUSTER INFO").contains("cluster_state:ok"));
      await().until(() -> !query(node, "INFO replication").contains("master_link_status:down"));
    }
  }

  /** Returns the URL for the servers' user, with two of the nodes. */
  public String url() {
    return nodes.getFirst().uri().replace("//admin:", "//kodama:")
        + ",127.0.0.1:"
        + nodes.get(1).port();
  }

  public List<RedisServer> runningNodes() {
    return nodes.stream().filter(RedisServer::isRunning).toList();
  }

  /** Returns the node that started as the primary of a shard. */
  public RedisServer primary(int shard) {
    return nodes.get(shard);
  }

  /** Returns the shard that a key or channel started on. */
  public int shardOf(String name) {
    return SlotHash.getSlot(name) * shards / SlotHash.SLOT_COUNT;
  }

  /** Promotes a shard's replica, without waiting for the cluster to detect a failure. */
  public void promoteReplica(int shard) {
    run(nodes.get(shards + shard), "CLUSTER FAILOVER TAKEOVER");
  }

  /** Moves the slot of a key or channel, as {@code redis-cli --cluster reshard} does. */
  public void migrate(String name, RedisServer from, RedisServer to) {
    int slot = SlotHash.getSlot(name);
    run(to, "CLUSTER SETSLOT %d IMPORTING %s".formatted(slot, idOf(from)));
    run(from, "CLUSTER SETSLOT %d MIGRATING %s".formatted(slot, idOf(to)));
    query(from, "CLUSTER GETKEYSINSLOT %d 1000".formatted(slot))
        .lines()
        .filter(line -> line.startsWith("kodama:"))
        .forEach(
            key ->
                run(
                    from,
                    "MIGRATE 127.0.0.1 %d %s 0 60000 AUTH2 admin kodama"
                        .formatted(to.port(), key)));
    run(to, "CLUSTER SETSLOT %d NODE %s".formatted(slot, idOf(to)));
    run(from, "CLUSTER SETSLOT %d NODE %s".formatted(slot, idOf(to)));
  }

  private static String idOf(RedisServer node) {
    return query(node, "CLUSTER MYID").lines().skip(1).findFirst().orElseThrow();
  }

  private static void run(RedisServer node, String command) {
    assertThat(query(node, command)).as(command).startsWith("+OK");
  }

  public static String query(RedisServer node, String command) {
    return node.execute(command, MAX_REPLY);
  }

  @Override
  public void close() {
    nodes.forEach(RedisServer::kill);
  }
}
