package io.kodama.verify.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.core.ConditionFactory;

/** Observes the server pods of the release, and saves the log of each pod that it sees. */
final class Pods {

  static final List<String> ROLES = List.of("gateway", "api", "worker", "push");

  private static final String SELECTOR =
      " --selector 'app.kubernetes.io/component in (%s)'".formatted(String.join(",", ROLES));

  private final TestCluster cluster;
  private final Set<String> logged = new HashSet<>();

  Pods(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Polls slowly, because kubectl competes with the servers for CPU. */
  static ConditionFactory awaitCluster(String condition) {
    return await(condition)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(2))
        .atMost(Duration.ofMinutes(6));
  }

  List<JsonNode> all() throws IOException, InterruptedException {
    List<JsonNode> pods = cluster.get("pods" + SELECTOR).path("items").valueStream().toList();
    for (JsonNode pod : pods) {
      if (pod.at("/status/phase").asText().equals("Running") && logged.add(name(pod))) {
        cluster.followLog(name(pod));
      }
    }
    return pods;
  }

  List<String> names() throws IOException, InterruptedException {
    return all().stream().map(Pods::name).toList();
  }

  List<String> names(String role) throws IOException, InterruptedException {
    return names().stream().filter(name -> name.startsWith("kodama-" + role)).toList();
  }

  /** Returns whether exactly this many pods exist and all are ready. Fails if one has crashed. */
  boolean areStable(int count) throws IOException, InterruptedException {
    List<JsonNode> pods = all();
    for (JsonNode pod : pods) {
      assertThat(pod.at("/status/containerStatuses/0/restartCount").asInt())
          .as("restarts of %s", name(pod))
          .isZero();
    }
    return pods.size() == count && pods.stream().allMatch(Pods::isServing);
  }

  void awaitStable(int count) {
    awaitCluster(count + " ready pods").until(() -> areStable(count));
  }

  /** Calls the Eviction API, as a node drain does. */
  TestCluster.Result evict(String pod) throws IOException, InterruptedException {
    return cluster.tryRun(
        """
        echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%1$s"}}' |
          kubectl create --raw /api/v1/namespaces/default/pods/%1$s/eviction --filename -
        """
            .formatted(pod));
  }

  private static boolean isServing(JsonNode pod) {
    return pod.at("/status/containerStatuses/0/ready").asBoolean()
        && !pod.path("metadata").has("deletionTimestamp");
  }

  private static String name(JsonNode pod) {
    return pod.at("/metadata/name").asText();
  }
}
