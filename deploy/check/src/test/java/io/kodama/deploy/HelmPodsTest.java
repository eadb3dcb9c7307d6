package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the scheduling, security, probes and JVM options of the pods. */
@Tag("system")
class HelmPodsTest extends HelmChartFixture {

  @ParameterizedTest
  @ValueSource(strings = {"gateway", "api", "worker", "push", "check", "migrate", "test"})
  void shouldApplySchedulingToEveryPod(String component) {
    String values =
        """
        nodeSelector: {pool: chat}
        tolerations: [{key: chat, operator: Exists, tolerationSeconds: 1000000}]
        imagePullSecrets: [{name: registry}]
        priorityClassName: high
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]
        """;
    assertThat(manifest(values).pod(component).properties()).containsAll(yaml(values).properties());
  }

  @ParameterizedTest
  @ValueSource(strings = {"gateway", "api", "worker", "push", "check", "migrate", "test"})
  void shouldRestrictEveryPodAndDisableServiceLinks(String component) {
    JsonNode pod = manifest("{}").pod(component);
    assertThat(pod.path("enableServiceLinks").asText()).isEqualTo("false");
    assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
    assertThat(pod.at("/securityContext/seccompProfile/type").asText()).isEqualTo("RuntimeDefault");
    assertThat(pod.at("/containers/0/securityContext"))
        .isEqualTo(
            yaml(
                """
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
                """));
  }

  @ParameterizedTest
  @ValueSource(strings = {"startup", "liveness", "readiness"})
  void shouldOverrideProbe(String kind) {
    JsonNode probe =
        manifest("probes: {%s: {failureThreshold: 900}}".formatted(kind))
            .container("worker")
            .path(kind + "Probe");
    assertThat(probe.path("failureThreshold").asInt()).isEqualTo(900);
    assertThat(probe.at("/httpGet/path").asText()).startsWith("/health/");
  }

  @ParameterizedTest
  @CsvSource({"{}, 10", "minReadySeconds: null, 10", "minReadySeconds: 0, 0"})
  void shouldWarmUpNewPodBeforeTerminatingOldOne(String values, int seconds) {
    assertThat(manifest(values).deployment("gateway").path("minReadySeconds").asInt(-1))
        .isEqualTo(seconds);
  }

  @Test
  void shouldExtendRolloutDeadlineWithStartupProbe() {
    assertThat(
            manifest("probes: {startup: {periodSeconds: 10}}")
                .deployment("api")
                .path("progressDeadlineSeconds")
                .asInt())
        .isGreaterThan(10 * 300);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gateway: {drainSeconds: 300}  | gateway | 325
          preStopSeconds: 0             | gateway | 80
          preStopSeconds: 30            | api     | 80
          settings: {gateway.drain: 2m} | worker  | 145
          """)
  void shouldFitDrainIntoGracePeriod(String values, String role, int seconds) {
    assertThat(manifest(values).pod(role).path("terminationGracePeriodSeconds").asInt())
        .isEqualTo(seconds);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                        | gateway | -XX:+UseG1GC
          {}                                        | api     | -XX:+UseSerialGC
          api: {resources: {limits: {memory: 2Gi}}} | api     | -XX:+UseG1GC
          gateway: {garbageCollector: serial}       | gateway | -XX:+UseSerialGC
          javaOptions: -XX:+UseZGC                  | gateway | -XX:+UseZGC
          settings: {java-opts: -Da=b}              | push    | -XX:+UseSerialGC -Da=b
          push: {javaOptions: -Da=b}                | push    | -XX:+UseSerialGC -Da=b
          javaOptions: -Da=b                        | migrate | -Da=b
          """)
  void shouldSelectOneGarbageCollector(String values, String component, String options) {
    assertThat(manifest(values).environment(component)).containsEntry("KODAMA_JAVA_OPTS", options);
  }
}
