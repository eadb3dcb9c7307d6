package io.kodama.core.ingest.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.CurrentCluster;
import io.kodama.core.ingest.IngestConfig;
import io.kodama.e2e.RedundantCluster;
import io.kodama.local.RabbitNode;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a three-node RabbitMQ cluster, which must tolerate the loss of any node. */
@Tag("system")
@Tag("cluster")
@Requires(Program.RABBITMQ)
@Order(CurrentCluster.BROKERS)
class RabbitClusterIT {

  private static final String VHOST = "ingest";

  private static final int PARTITIONS = 3;

  private static final IngestConfig CONFIG =
      new IngestConfig(PARTITIONS, 100_000, 16 << 20, 100, 64 * 1024, Duration.ofSeconds(60));

  @AutoClose private final Metrics metrics = new Metrics();
  private final List<RabbitNode> nodes = RedundantCluster.shared().rabbits();

  @BeforeEach
  void start() {
    nodes.forEach(RabbitNode::launch);
    nodes.forEach(RabbitNode::awaitReady);
    nodes.getFirst().rabbitmqctl("add_vhost", VHOST);
    nodes.getFirst().rabbitmqctl("set_permissions", "-p", VHOST, "kodama", ".*", ".*", ".*");
  }

  @Test
  void shouldLoseNothingAndKeepOrderWhenANodeIsKilled() throws Exception {
    RabbitNode lost = leaderOfFirstPartition();
    RabbitIngestLog log = connectTo(lost);
    try (IngestTraffic traffic = new IngestTraffic(log, 6)) {
      traffic.work();
      traffic.awaitDurable(1000);
      lost.kill();
      traffic.awaitDurable(1000);
      traffic.stopAndVerify();
      assertThat(log.isReady()).isTrue();
    } finally {
      log.close();
    }
  }

  /** Declares the queues. RabbitMQ chooses their leaders, and may leave a node without one. */
  private RabbitNode leaderOfFirstPartition() throws Exception {
    connectTo(nodes.getFirst()).close();
    String leaders = nodes.getFirst().rabbitmqctl("list_queues", "-p", VHOST, "name", "leader");
    List<String> rows = leaders.lines().toList();
    return nodes.stream()
        .filter(node -> rows.contains("kodama.ingest.0\t" + node.nodeName()))
        .findFirst()
        .orElseThrow(() -> new AssertionError("The first partition has no leader:\n" + leaders));
  }

  /** Connects to the given node, with the other nodes as fallbacks. */
  private RabbitIngestLog connectTo(RabbitNode first) throws Exception {
    List<String> urls =
        Stream.concat(Stream.of(first), nodes.stream())
            .distinct()
            .map(node -> node.uri() + "/" + VHOST)
            .toList();
    return RabbitIngestLog.connect(
        TestLogOwner.OWNER, urls, CONFIG, 8, "test", _ -> {}, InstantSource.system(), metrics);
  }
}
