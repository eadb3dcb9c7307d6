package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks with a real Prometheus that the metrics used by alerts and dashboards exist. */
@ExtendWith(Deployments.class)
@Tag("system")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.PROMETHEUS, Program.RABBITMQ, Program.REDIS})
@Order(Deployments.SHARED_CLUSTER)
class MonitoringIT {

  private static final Path DEPLOY = Path.of("..", "deploy");
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final Pattern METRIC =
      Pattern.compile("\\b(?:kodama|jvm|process|rabbitmq|pg|redis|node|probe)_[a-z0-9_]+");

  /**
   * Metrics that this cluster lacks because they require standbys, a public TLS endpoint or a local
   * data disk.
   */
  private static final Set<String> NOT_HERE =
      Set.of(
          "kodama_disk_free_bytes",
          "kodama_disk_total_bytes",
          "kodama_standby_lag_seconds",
          "kodama_standby_reads_total",
          "probe_ssl_earliest_cert_expiry");

  private final Deployment.Cluster cluster;

  MonitoringIT(Deployment.Cluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void shouldKnowEveryMetricThatAlarmsAndDashboardsName() throws Exception {
    try (Conversation conversation =
        new Conversation(Team.of(cluster, 2), cluster.gateways()).begin(20)) {
      conversation.endAndVerify();
    }
    Set<String> named = new TreeSet<>();
    try (Stream<Path> files = Files.list(DEPLOY.resolve("grafana/dashboards"))) {
      for (Path file : files.toList()) {
        named.addAll(metricsIn(file));
      }
    }
    named.addAll(metricsIn(DEPLOY.resolve("prometheus/alerts.yml")));
    named.removeAll(NOT_HERE);
    assertThat(named).hasSizeGreaterThan(50);

    await()
        .atMost(SOON)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              Set<String> known = new TreeSet<>();
              ask("/api/v1/label/__name__/values").forEach(name -> known.add(name.asText()));
              assertThat(known).containsAll(named);
            });
  }

  @Test
  void shouldReachEveryPartAndEvaluateEveryAlarm() {
    await()
        .atMost(SOON)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              assertThat(ask("/api/v1/targets").path("activeTargets"))
                  .hasSizeGreaterThanOrEqualTo(10)
                  .allMatch(target -> target.path("health").asText().equals("up"));
              assertThat(ask("/api/v1/rules").findValuesAsText("health"))
                  .isNotEmpty()
                  .containsOnly("ok");
            });
  }

  private static Set<String> metricsIn(Path file) throws IOException {
    Set<String> metrics = new TreeSet<>();
    METRIC.matcher(Files.readString(file)).results().map(MatchResult::group).forEach(metrics::add);
    return metrics;
  }

  private JsonNode ask(String path) throws IOException {
    URI prometheus = URI.create(cluster.parts().part("prometheus").url().orElseThrow());
    try (InputStream answer = prometheus.resolve(path).toURL().openStream()) {
      return new ObjectMapper().readTree(answer).path("data");
    }
  }
}
