package io.kodama.core.ingest.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.ingest.IngestConfig;
import io.kodama.local.Epmd;
import io.kodama.local.RabbitNode;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a three-node RabbitMQ cluster, which must tolerate the loss of any node. */
@Tag("system")
@Tag("cluster")
@Requires(Program.RABBITMQ)
class RabbitClusterIT {

  /** One partition per node. Each node leads one queue, so any node that dies was a leader. */
  private static final int PARTITIONS = 3;

  private static final IngestConfig CONFIG =
      new IngestConfig(PARTITIONS, 100_000, 16 << 20, 100, 64 * 1024, Duration.ofSeconds(60));

  private final Metrics metrics = new Metrics();
  private final Epmd epmd;
  private final List<RabbitNode> nodes;

  RabbitClusterIT(@TempDir Path folder) {
    List<RabbitNode.Ports> ports = RabbitNode.freePorts(3);
    epmd = new Epmd(folder.resolve("epmd"), RabbitNode.freePorts(1).getFirst().amqp());
    nodes =
        IntStream.range(0, 3)
            .mapToObj(i -> new RabbitNode("rabbit" + i, folder.resolve("r" + i), epmd, ports, i))
            .toList();
  }

  @BeforeEach
  void start() {
    epmd.start();
    nodes.forEach(RabbitNode::launch);
    nodes.forEach(RabbitNode::awaitReady);
  }

  @AfterEach
  void stop() {
    metrics.close();
    nodes.forEach(RabbitNode::kill);
    epmd.close();
  }

  @Test
  void shouldLoseNothingAndKeepOrderWhenANodeIsKilled() throws Exception {
    List<String> urls = nodes.stream().map(RabbitNode::uri).toList();
    RabbitIngestLog log = RabbitIngestLog.connect(urls, CONFIG, 8, "test", _ -> {}, metrics);
    try (IngestTraffic traffic = new IngestTraffic(log, 6)) {
      traffic.work();
      traffic.awaitDurable(1000);
      nodes.get(0).kill();
      traffic.awaitDurable(1000);
      traffic.stopAndVerify();
      assertThat(log.isReady()).isTrue();
    } finally {
      log.close();
    }
  }
}
