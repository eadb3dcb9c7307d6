package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.CurrentCluster;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks with a real Prometheus that the metrics used by alerts and dashboards exist. */
@ExtendWith(DeploymentResolver.class)
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.INTACT)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.PROMETHEUS, Program.RABBITMQ, Program.REDIS})
class MonitoringIT {

  private static final Path DEPLOY = Path.of("..", "deploy");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern METRIC =
      Pattern.compile(
          "\\b(?:kodama|jvm|process|rabbitmq|pg|redis|node|probe)_(?!runbooks)[a-z0-9_]+");

  /**
   * Metrics that this cluster lacks because they require standbys, a public TLS endpoint, a local
   * data disk, backups or a push subscription.
   */
  private static final Set<String> UNAVAILABLE_METRICS =
      Set.of(
          "kodama_backup_timestamp_seconds",
          "kodama_disk_free_bytes",
          "kodama_disk_total_bytes",
          "kodama_push_notifications_total",
          "kodama_standby_lag_seconds",
          "kodama_standby_reads_total",
          "probe_ssl_earliest_cert_expiry");

  private final Deployment.Cluster cluster;

  MonitoringIT(Deployment.Cluster cluster) {
    this.cluster = cluster;
  }

  /** No other class needs it, and scraping costs CPU time in every node. */
  @AfterAll
  static void stopPrometheus(Deployment.Cluster cluster) {
    cluster.parts().component("prometheus").kill();
  }

  @Test
  void shouldExportEveryMetricUsedByAlertsAndDashboards() throws Exception {
    try (TestConversation conversation =
        new TestConversation(TestUsers.of(cluster, 2), cluster.gateways()).start(20)) {
      conversation.stopAndVerify();
    }
    Set<String> referenced = new TreeSet<>();
    try (Stream<Path> files = Files.list(DEPLOY.resolve("grafana/dashboards"))) {
      for (Path file : files.toList()) {
        referenced.addAll(metricsIn(file));
      }
    }
    referenced.addAll(metricsIn(DEPLOY.resolve("prometheus/alerts.yml")));
    referenced.removeAll(UNAVAILABLE_METRICS);
    assertThat(referenced).hasSizeGreaterThan(50);

    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              Set<String> known = new TreeSet<>();
              query("/api/v1/label/__name__/values").forEach(name -> known.add(name.asText()));
              assertThat(known).containsAll(referenced);
            });
  }

  @Test
  void shouldEvaluateEveryDashboardQuery() throws IOException {
    try (Stream<Path> files = Files.list(DEPLOY.resolve("grafana/dashboards"))) {
      for (Path file : files.toList()) {
        for (String expression :
            new ObjectMapper().readTree(file.toFile()).findValuesAsText("expr")) {
          String encoded =
              URLEncoder.encode(
                  expression.replace("$__rate_interval", "1m"), StandardCharsets.UTF_8);
          assertThat(query("/api/v1/query?query=" + encoded).path("resultType").asText())
              .as(expression)
              .isEqualTo("vector");
        }
      }
    }
  }

  @Test
  void shouldServeRunbooksAtTheExternalUrl() throws IOException {
    String externalUrl = query("/api/v1/status/flags").path("web.external-url").asText();

    try (InputStream page = URI.create(externalUrl + "/user/alerts.html").toURL().openStream()) {
      assertThat(page)
          .hasBinaryContent(Files.readAllBytes(DEPLOY.resolve("prometheus/runbooks/alerts.html")));
    }
  }

  @Test
  void shouldScrapeEveryTargetAndEvaluateEveryAlert() {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () -> {
              assertThat(query("/api/v1/targets").path("activeTargets"))
                  .hasSizeGreaterThanOrEqualTo(10)
                  .allMatch(target -> target.path("health").asText().equals("up"));
              assertThat(query("/api/v1/rules").findValuesAsText("health"))
                  .isNotEmpty()
                  .containsOnly("ok");
            });
  }

  private static Set<String> metricsIn(Path file) throws IOException {
    Set<String> metrics = new TreeSet<>();
    METRIC.matcher(Files.readString(file)).results().map(MatchResult::group).forEach(metrics::add);
    return metrics;
  }

  private JsonNode query(String path) throws IOException {
    URI prometheus = URI.create(cluster.parts().component("prometheus").url().orElseThrow());
    try (InputStream response = prometheus.resolve(path).toURL().openStream()) {
      return new ObjectMapper().readTree(response).path("data");
    }
  }
}
