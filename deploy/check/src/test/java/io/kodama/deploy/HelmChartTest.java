package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteSpec;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Validates the rendered Helm chart against the Kubernetes models. There are no models for KEDA and
 * the Prometheus operator, so only the name references of their resources are checked.
 */
@Tag("system")
class HelmChartTest {

  private static final Map<String, String> MODELS =
      Map.of(
          "apps/v1", "V1",
          "autoscaling/v2", "V2",
          "batch/v1", "V1",
          "networking.k8s.io/v1", "V1",
          "policy/v1", "V1",
          "v1", "V1");

  private static final Map<String, Object> MINIMAL_VALUES =
      Map.of(
          "services.database", "jdbc:postgresql://db/kodama",
          "services.redis", "redis://redis:6379",
          "services.rabbitmq[0]", "amqp://rabbitmq:5672");

  private static final Map<String, Object> FULL_VALUES =
      Map.of(
          "services.databaseStandby",
          "jdbc:postgresql://db-ro/kodama",
          "ingress.enabled",
          true,
          "ingress.host",
          "chat.example.org",
          "ingress.tlsSecret",
          "chat",
          "gateway.autoscaling.enabled",
          true,
          "api.autoscaling.enabled",
          true,
          "worker.autoscaling.enabled",
          true,
          "serviceMonitor.enabled",
          true,
          "files.claim",
          "shared",
          "settings.ingest\\.partitions",
          32);

  private static final Map<String, Object> S3_VALUES =
      Map.of(
          "files.s3.bucket", "chat-files",
          "files.s3.endpoint", "http://store.example:9000");

  private static final Map<String, Object> KEDA =
      Map.of(
          "worker.autoscaling.keda.enabled",
          true,
          "worker.autoscaling.keda.prometheus",
          "http://prometheus:9090");

  /** Rejects unknown Gateway API fields, which its models would otherwise collect silently. */
  private static final ObjectMapper GATEWAY_API =
      JsonMapper.builder()
          .annotationIntrospector(
              new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(Annotated annotated) {
                  return false;
                }
              })
          .build();

  @TempDir Path folder;

  /**
   * Copies the chart with its hooks turned into regular resources, because Helm renders hooks only
   * on install.
   */
  @BeforeEach
  void copyChartWithoutHooks() throws IOException {
    Path chart = RepositoryFiles.DEPLOY.resolve("helm");
    try (Stream<Path> files = Files.walk(chart)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = folder.resolve(chart.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, RepositoryFiles.read(file).replaceAll("helm.sh/hook", "hook"));
      }
    }
  }

  @Test
  void shouldPassHelmLint() {
    var result = new Helm(RepositoryFiles.DEPLOY.resolve("helm")).lint().strict().call();
    assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
  }

  @Test
  void shouldRenderValidKubernetesResources() {
    List<Map<String, Object>> minimal = render(MINIMAL_VALUES);
    assertThat(minimal).allSatisfy(HelmChartTest::assertValid);
    assertThat(kinds(minimal))
        .contains("Deployment", "Job", "NetworkPolicy", "PodDisruptionBudget");

    List<Map<String, Object>> full = render(MINIMAL_VALUES, FULL_VALUES, S3_VALUES);
    assertThat(full).allSatisfy(HelmChartTest::assertValid);
    assertThat(kinds(full)).contains("HorizontalPodAutoscaler", "Ingress", "ServiceMonitor");
    assertThat(full.toString())
        .contains("{name=KODAMA_INGEST_PARTITIONS, value=32}")
        .containsOnlyOnce("persistentVolumeClaim={claimName=shared}")
        .containsOnlyOnce("{name=KODAMA_FILES_S3_BUCKET, value=chat-files}")
        .containsOnlyOnce("ports=[{port=9000, protocol=TCP}]");
  }

  @Test
  void shouldConfigureCassandraOnlyWhenNodesAreSet() {
    assertThat(render(MINIMAL_VALUES).toString()).doesNotContain("CASSANDRA");

    Map<String, Object> nodes =
        Map.of("services.cassandra[0]", "one:9142", "services.cassandra[1]", "two");
    List<Map<String, Object>> objects = render(MINIMAL_VALUES, nodes);

    assertThat(objects).allSatisfy(HelmChartTest::assertValid);
    assertThat(objects)
        .filteredOn(object -> "Deployment".equals(object.get("kind")))
        .hasSize(4)
        .allSatisfy(
            server ->
                assertThat(server.toString())
                    .contains("{name=KODAMA_CASSANDRA_NODES, value=one:9142,two}")
                    .contains("key=cassandra-password"));
    assertThat(objects.toString())
        .contains("{port=9142, protocol=TCP}, {port=9042, protocol=TCP}]");
  }

  @Test
  void shouldGiveEveryServerTheSentinelPassword() {
    assertThat(
            render(
                MINIMAL_VALUES,
                Map.of("services.redis", "rediss-sentinel://sentinel:26379#kodama")))
        .filteredOn(object -> "Deployment".equals(object.get("kind")))
        .hasSize(4)
        .allSatisfy(
            server ->
                assertThat(server.toString())
                    .contains("KODAMA_REDIS_SENTINEL_PASSWORD")
                    .contains("key=redis-sentinel-password, optional=true"));
  }

  @ParameterizedTest
  @CsvSource({"web-identity, port=443", "container, 170.23/32", "instance-profile, 169.254/32"})
  void shouldGiveApiPodsAnIamRoleInsteadOfKeys(String source, String egress) {
    Map<String, Object> role =
        Map.of(
            "files.s3.credentials",
            source,
            "serviceAccount.create",
            true,
            "serviceAccount.annotations.role",
            "chat");
    List<Map<String, Object>> objects = render(MINIMAL_VALUES, S3_VALUES, role);

    assertThat(objects).allSatisfy(HelmChartTest::assertValid);
    assertThat(names(objects, "ServiceAccount")).containsExactly("kodama-api");
    assertThat(valueAt(findByKind(objects, "ServiceAccount"), "metadata", "annotations", "role"))
        .isEqualTo("chat");
    assertThat(objects.toString())
        .containsOnlyOnce("serviceAccountName=kodama-api")
        .containsOnlyOnce("{name=KODAMA_FILES_S3_CREDENTIALS, value=" + source + "}")
        .doesNotContain("s3-access-key");
    assertThat(objects)
        .filteredOn(object -> "kodama-files".equals(valueAt(object, "metadata", "name")))
        .singleElement()
        .asString()
        .contains(egress);
  }

  @Test
  void shouldUseKeysAndNoServiceAccountByDefault() {
    assertThat(render(MINIMAL_VALUES, S3_VALUES).toString())
        .contains("key=s3-access-key")
        .doesNotContain("serviceAccountName", "kind=ServiceAccount", "ipBlock");
    assertThat(render(MINIMAL_VALUES, Map.of("serviceAccount.name", "own")).toString())
        .containsOnlyOnce("serviceAccountName=own")
        .doesNotContain("kind=ServiceAccount");
    assertThatThrownBy(
            () -> render(MINIMAL_VALUES, Map.of("serviceAccount.annotations.role", "chat")))
        .hasMessageContaining("serviceAccount.create");
  }

  @Test
  void shouldRouteThroughGatewayApi() {
    Map<String, Object> route =
        Map.of(
            "httpRoute.enabled", true,
            "httpRoute.host", "chat.example.org",
            "httpRoute.gateways[0].name", "public",
            "httpRoute.gateways[0].namespace", "gateways");
    List<Map<String, Object>> objects = render(MINIMAL_VALUES, route);

    HTTPRouteSpec spec =
        GATEWAY_API.convertValue(findByKind(objects, "HTTPRoute"), HTTPRoute.class).getSpec();
    assertThat(spec.getParentRefs())
        .extracting(ParentReference::getNamespace, ParentReference::getName)
        .containsExactly(tuple("gateways", "public"));
    assertThat(spec.getRules())
        .extracting(rule -> rule.getMatches().getFirst().getPath().getValue())
        .containsExactly("/ws", "/");
    assertThat(spec.getRules())
        .extracting(rule -> rule.getBackendRefs().getFirst().getName())
        .containsExactly("kodama-gateway", "kodama-api");
    assertThat(names(objects, "Service")).contains("kodama-gateway", "kodama-api");

    assertThatThrownBy(() -> render(MINIMAL_VALUES, Map.of("httpRoute.enabled", true)))
        .hasMessageContaining("httpRoute.gateways");
  }

  /** Otherwise all clients would have the controller's address and share one sign-in rate limit. */
  @Test
  void shouldTrustProxyHeadersFromIngressController() {
    assertThat(trustedProxies(render(MINIMAL_VALUES)))
        .hasSize(4)
        .allSatisfy(value -> assertThat(value).startsWith("10.0.0.0/8,").contains("fc00::/7"));
    assertThat(
            trustedProxies(
                render(MINIMAL_VALUES, Map.of("settings.http\\.trusted-proxies", "10.1.2.0/24"))))
        .hasSize(4)
        .containsOnly("10.1.2.0/24");
  }

  private static List<String> trustedProxies(List<Map<String, Object>> objects) {
    Pattern variable = Pattern.compile("name=KODAMA_HTTP_TRUSTED_PROXIES, value=([^}]*)}");
    return objects.stream()
        .filter(object -> "Deployment".equals(object.get("kind")))
        .flatMap(object -> variable.matcher(object.toString()).results())
        .map(found -> found.group(1))
        .toList();
  }

  private static List<Object> names(List<Map<String, Object>> objects, String kind) {
    return objects.stream()
        .filter(object -> kind.equals(object.get("kind")))
        .map(object -> valueAt(object, "metadata", "name"))
        .toList();
  }

  @Test
  void shouldExposeOwnerPasswordOnlyToMigrationJob() {
    List<Map<String, Object>> objects =
        render(MINIMAL_VALUES, Map.of("migrate.secret", "schema-owner"));
    assertThat(objects)
        .filteredOn(object -> object.toString().contains("schema-owner"))
        .singleElement()
        .satisfies(
            job -> {
              assertThat(valueAt(job, "metadata", "name")).isEqualTo("kodama-migrate");
              assertThat(job.toString())
                  .contains("args=[migrate]", "{name=KODAMA_DB_USER, value=kodama_owner}")
                  .doesNotContain("name=kodama, key=db-password");
            });

    assertThat(render(MINIMAL_VALUES, Map.of("migrate.enabled", false)))
        .extracting(object -> valueAt(object, "metadata", "name"))
        .contains("kodama-check")
        .doesNotContain("kodama-migrate");
  }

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

  private static Map<String, Object> findByKind(List<Map<String, Object>> objects, String kind) {
    return objects.stream().filter(o -> kind.equals(o.get("kind"))).findFirst().orElseThrow();
  }

  @Test
  void shouldRejectMissingAndUnknownValues() {
    assertThatThrownBy(() -> render(Map.of())).hasMessageContaining("services.database");
    assertThatThrownBy(() -> render(MINIMAL_VALUES, Map.of("gatway.replicas", 3)))
        .hasMessageContaining("gatway");
  }

  @SafeVarargs
  private List<Map<String, Object>> render(Map<String, Object>... values) {
    TemplateCommand command = new Helm(folder).template().withName("kodama");
    for (Map<String, Object> some : values) {
      some.forEach(command::set);
    }
    return StreamSupport.stream(RepositoryFiles.yaml().loadAll(command.call()).spliterator(), false)
        .filter(Map.class::isInstance)
        .map(HelmChartTest::asMap)
        .toList();
  }

  @SuppressWarnings("unchecked") // Kubernetes YAML maps have string keys
  private static Map<String, Object> asMap(Object document) {
    return (Map<String, Object>) document;
  }

  private static Object valueAt(Object from, String... path) {
    Object at = from;
    for (String name : path) {
      at = Objects.requireNonNull(asMap(at).get(name), name);
    }
    return at;
  }

  private static Collection<Object> kinds(List<Map<String, Object>> objects) {
    return objects.stream().map(object -> object.get("kind")).toList();
  }

  private static void assertValid(Map<String, Object> object) {
    String model = MODELS.get(String.valueOf(object.get("apiVersion")));
    if (model == null) {
      assertThat(object.get("kind")).isIn("ServiceMonitor", "ScaledObject");
      return;
    }
    String type = "io.kubernetes.client.openapi.models." + model + object.get("kind");
    JsonElement json = new Gson().toJsonTree(object);
    assertThatCode(
            () ->
                Class.forName(type)
                    .getMethod("validateJsonElement", JsonElement.class)
                    .invoke(null, json))
        .as("%s %s", object.get("kind"), valueAt(object, "metadata", "name"))
        .doesNotThrowAnyException();
  }
}
