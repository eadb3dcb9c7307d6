package io.kodama.core.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.SettingsCatalog;
import io.kodama.core.worker.WorkerConfig;
import io.kodama.core.worker.WorkerSettings;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.ConfigSources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CassandraSettingsTest {

  private static final Map<String, String> CLUSTER =
      Map.of(
          "composition", "cluster",
          "db.url", "jdbc:postgresql://db/kodama",
          "redis.url", "redis://redis:6379",
          "rabbit.urls", "amqp://rabbit:5672");

  private static ConfigSources cluster(String... more) {
    Map<String, String> settings = new HashMap<>(CLUSTER);
    for (int i = 0; i < more.length; i += 2) {
      settings.put(more[i], more[i + 1]);
    }
    return SettingsCatalog.sources().flags(settings);
  }

  @Test
  void shouldDisableCassandraUnlessNodesAreSet() {
    assertThat(cluster("cassandra.keyspace", "other").load().get(CassandraSettings.GROUP))
        .isEmpty();
  }

  @Test
  void shouldAcceptNodesWithOrWithoutPort() {
    CassandraConfig config =
        cluster("cassandra.nodes", "one, two:19042", "cassandra.replication", "asia:3, europe:2")
            .load()
            .get(CassandraSettings.GROUP)
            .orElseThrow();

    assertThat(config.nodes()).isEqualTo(List.of("one:9042", "two:19042"));
    assertThat(config.replicationFactor()).isEqualTo(Map.of("asia", 3, "europe", 2));
    assertThat(config.takesNew()).isTrue();
  }

  @Test
  void shouldUseLargerWorkerBatchesWhenWritingToCassandra() {
    assertThat(cluster().load().get(WorkerSettings.GROUP).batchDrafts()).isEqualTo(500);
    assertThat(
            cluster("cassandra.nodes", "one", "cassandra.takes-new", "false")
                .load()
                .get(WorkerSettings.GROUP)
                .prefetchFrames())
        .isEqualTo(32);

    WorkerConfig worker =
        cluster("cassandra.nodes", "one", "worker.prefetch-frames", "900")
            .load()
            .get(WorkerSettings.GROUP);

    assertThat(worker.batchDrafts()).isEqualTo(4_000);
    assertThat(worker.prefetchFrames()).isEqualTo(900);
  }

  @Test
  void shouldRejectInvalidNodesKeyspaceAndReplication() {
    assertThatThrownBy(
            () ->
                cluster(
                        "cassandra.nodes", "cassandra://one",
                        "cassandra.keyspace", "kodama; DROP",
                        "cassandra.replication", "asia:0")
                    .load())
        .hasMessageContaining("cassandra.nodes")
        .hasMessageContaining("cassandra.keyspace")
        .hasMessageContaining("cassandra.replication");
  }

  @Test
  void shouldOmitPasswordFromToString() {
    CassandraConfig config =
        cluster("cassandra.nodes", "one", "cassandra.password", "hidden")
            .load()
            .get(CassandraSettings.GROUP)
            .orElseThrow();

    assertThat(config.password()).isEqualTo("hidden");
    assertThat(config.toString()).doesNotContain("hidden");
  }

  /** An embedded server must remain a single self-contained process. */
  @Test
  void shouldRejectCassandraOnAnEmbeddedServer() {
    ConfigSources embedded = SettingsCatalog.sources().flags(Map.of("cassandra.nodes", "one"));

    assertThatThrownBy(embedded::load).hasMessageContaining("cassandra.nodes: an embedded server");
  }

  @Test
  void shouldRejectCertificateAuthorityWithoutTls() {
    assertThatThrownBy(
            () ->
                cluster("cassandra.nodes", "one", "cassandra.tls-authority", "ca.pem")
                    .load()
                    .get(CassandraSettings.GROUP))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("cassandra.tls: true");
  }
}
