package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Renders a copy of the chart with Helm 3 and validates it against the Kubernetes models. There are
 * no models for KEDA and the Prometheus operator.
 */
abstract class HelmChartFixture {

  private static final Map<String, String> MODELS =
      Map.of(
          "apps/v1", "V1",
          "autoscaling/v2", "V2",
          "batch/v1", "V1",
          "networking.k8s.io/v1", "V1",
          "policy/v1", "V1",
          "v1", "V1");

  static final Map<String, Object> MINIMAL_VALUES =
      Map.of(
          "services.database", "jdbc:postgresql://db/kodama",
          "services.redis", "redis://redis:6379",
          "services.rabbitmq[0]", "amqp://rabbitmq:5672");

  static final Map<String, Object> FULL_VALUES =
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

  static final Map<String, Object> S3_VALUES =
      Map.of(
          "files.s3.bucket", "chat-files",
          "files.s3.endpoint", "http://store.example:9000");

  static final Map<String, Object> KEDA =
      Map.of(
          "worker.autoscaling.keda.enabled",
          true,
          "worker.autoscaling.keda.prometheus",
          "http://prometheus:9090");

  @TempDir Path folder;

  /**
   * Copies the chart with its hooks turned into regular resources, because Helm renders hooks only
   * on install.
   */
  @BeforeEach
  void copyChartWithoutHooks() throws IOException {
    Path chart = RepositoryFiles.DEPLOY.resolve("helm");
    try (Stream<Path> files = Files.walk(chart, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = folder.resolve(chart.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, RepositoryFiles.read(file).replaceAll("helm.sh/hook", "hook"));
      }
    }
    // Unlike `helm template`, this library would send lookups to the developer's current cluster.
    setLiveObjects("{autoscaler: {}, deployment: {} }");
  }

  /** Sets the YAML that the chart receives instead of looking up objects in a cluster. */
  final void setLiveObjects(String objects) throws IOException {
    Files.writeString(
        folder.resolve("templates/_lookup.tpl"),
        "{{ define `kodama.liveObjects` }}" + objects + "{{ end }}");
  }

  static final List<String> ROLES = List.of("gateway", "api", "worker", "push");

  @SafeVarargs
  final List<Map<String, Object>> render(Map<String, Object>... values) {
    TemplateCommand command = new Helm(folder).template().withName("kodama");
    for (Map<String, Object> some : values) {
      some.forEach(command::set);
    }
    return parse(command);
  }

  private static List<Map<String, Object>> parse(TemplateCommand command) {
    return StreamSupport.stream(RepositoryFiles.yaml().loadAll(command.call()).spliterator(), false)
        .filter(Map.class::isInstance)
        .map(HelmChartFixture::asMap)
        .toList();
  }

  /** Renders the minimal values with a values file, whose numbers Helm reads as floats. */
  final HelmManifest manifest(String values) {
    try {
      Path file = Files.writeString(folder.resolve("test-values.yaml"), values);
      TemplateCommand command = new Helm(folder).template().withName("kodama").withValuesFile(file);
      if (!values.contains("services:")) {
        MINIMAL_VALUES.forEach(command::set);
      }
      List<Map<String, Object>> objects = parse(command);
      objects.forEach(HelmChartFixture::assertValid);
      return new HelmManifest(new ObjectMapper().valueToTree(objects));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static JsonNode yaml(String text) {
    Object parsed = RepositoryFiles.yaml().load(text);
    return new ObjectMapper().valueToTree(parsed);
  }

  static List<Object> names(List<Map<String, Object>> objects, String kind) {
    return objects.stream()
        .filter(object -> kind.equals(object.get("kind")))
        .map(object -> valueAt(object, "metadata", "name"))
        .toList();
  }

  static Map<String, Object> findByKind(List<Map<String, Object>> objects, String kind) {
    return objects.stream().filter(o -> kind.equals(o.get("kind"))).findFirst().orElseThrow();
  }

  @SuppressWarnings("unchecked") // Kubernetes YAML maps have string keys
  static Map<String, Object> asMap(Object document) {
    return (Map<String, Object>) document;
  }

  static Object valueAt(Object from, String... path) {
    Object at = from;
    for (String name : path) {
      at = Objects.requireNonNull(asMap(at).get(name), name);
    }
    return at;
  }

  static Collection<Object> kinds(List<Map<String, Object>> objects) {
    return objects.stream().map(object -> object.get("kind")).toList();
  }

  static void assertValid(Map<String, Object> object) {
    String model = MODELS.get(String.valueOf(object.get("apiVersion")));
    if (model == null) {
      assertThat(object.get("kind")).isIn("ServiceMonitor", "ScaledObject", "HTTPRoute");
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
