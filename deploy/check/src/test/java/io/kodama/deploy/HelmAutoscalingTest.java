package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the autoscalers and the replica counts that they take over. */
@Tag("system")
class HelmAutoscalingTest extends HelmChartFixture {

  @Test
  void shouldScaleOnlyExistingDeployments() {
    List<Map<String, Object>> objects = render(MINIMAL_VALUES, FULL_VALUES, KEDA);

    List<Object> scaled =
        objects.stream()
            .filter(o -> Set.of("HorizontalPodAutoscaler", "ScaledObject").contains(o.get("kind")))
            .map(object -> valueAt(object, "spec", "scaleTargetRef", "name"))
            .toList();
    assertThat(scaled).hasSize(3).doesNotHaveDuplicates().isSubsetOf(names(objects, "Deployment"));
  }

  /** KEDA's {@code cooldownPeriod} applies only when scaling to zero. */
  @Test
  void shouldUseSameScaleDownPolicyWithKeda() {
    Object keda =
        valueAt(
            findByKind(render(MINIMAL_VALUES, FULL_VALUES, KEDA), "ScaledObject"),
            "spec",
            "advanced");
    Object behavior = valueAt(keda, "horizontalPodAutoscalerConfig", "behavior");

    assertThat(behavior)
        .isEqualTo(
            valueAt(
                findByKind(
                    render(MINIMAL_VALUES, Map.of("api.autoscaling.enabled", true)),
                    "HorizontalPodAutoscaler"),
                "spec",
                "behavior"));
    assertThat(valueAt(behavior, "scaleDown", "stabilizationWindowSeconds")).isEqualTo(600);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "Helm 3 enables autoscaling,         Update, f:replicas, false, other,            5",
    "Helm 3 stated a count before,       Update, f:template, true,  retains-replicas, 5",
    "Helm 3 never stated a count,        Update, f:replicas, true,  other,            ''",
    "Helm 4 enables autoscaling,         Apply,  f:replicas, false, other,            5",
    "Helm 4 before the autoscaler acted, Apply,  f:replicas, true,  retains-replicas, 5",
    "Helm 4 after the autoscaler acted,  Apply,  f:template, true,  retains-replicas, ''",
    "Helm 4 after kubectl scale,         Apply,  f:template, false, other,            ''"
  })
  void shouldStateReplicasOnlyIfOmittingThemWouldResetThem(
      String situation,
      String operation,
      String field,
      boolean autoscaler,
      String annotation,
      String replicas)
      throws IOException {
    setLiveObjects(
        """
        autoscaler: %s
        deployment:
          spec: {replicas: 5}
          metadata:
            annotations: {kodama.io/%s: "true"}
            managedFields:
              - {operation: %s, fieldsV1: {"f:spec": {"f:selector": {}, "%s": {} } } }
              - {operation: Update, fieldsV1: {"f:status": {} } }
        """
            .formatted(
                autoscaler ? "{kind: HorizontalPodAutoscaler}" : "{}",
                annotation,
                operation,
                field));

    JsonNode deployment =
        manifest("gateway: {autoscaling: {enabled: true}}").object("Deployment", "kodama-gateway");

    assertThat(deployment.at("/spec/replicas").asText()).as(situation).isEqualTo(replicas);
    assertThat(deployment.at("/metadata/annotations").has("kodama.io/retains-replicas"))
        .isEqualTo(!replicas.isEmpty());
  }

  @Test
  void shouldLeaveReplicasToAutoscalerWithoutClusterAccess() {
    HelmManifest manifest = manifest("{api: {autoscaling: {enabled: true}}, push: {replicas: 0}}");
    assertThat(manifest.deployment("api").has("replicas")).isFalse();
    assertThat(manifest.deployment("push").path("replicas").asText()).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({
    "gateway, connections, kodama_gateway_connections",
    "worker, queueFrames, kodama_worker_backlog_frames"
  })
  void shouldScaleOnPodMetricAlone(String role, String target, String metric) {
    HelmManifest manifest =
        manifest(
            "%s: {autoscaling: {enabled: true, cpuPercent: 0, %s: 1000000}}"
                .formatted(role, target));
    assertThat(manifest.object("HorizontalPodAutoscaler", "kodama-" + role).at("/spec/metrics"))
        .containsExactly(
            yaml(
                """
                type: Pods
                pods: {metric: {name: %s}, target: {type: AverageValue, averageValue: "1000000"}}
                """
                    .formatted(metric)));
  }

  @Test
  void shouldMergeBehaviorWithDefault() {
    HelmManifest manifest =
        manifest(
            """
            api:
              autoscaling: {enabled: true, behavior: {scaleDown: {stabilizationWindowSeconds: 0}}}
            """);
    assertThat(
            manifest.object("HorizontalPodAutoscaler", "kodama-api").at("/spec/behavior/scaleDown"))
        .isEqualTo(
            yaml(
                """
                stabilizationWindowSeconds: 0
                policies: [{type: Pods, value: 1, periodSeconds: 120}]
                """));
  }
}
