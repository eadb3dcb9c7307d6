package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the chart's optional TURN relay. */
@Tag("system")
class HelmRelayTest extends HelmChartFixture {

  private static final String ENABLED = "relay: {enabled: true, host: turn.example.org}\n";
  private static final String SECRET = "KODAMA_CALLS_TURN_SECRET";

  @Test
  void shouldBeDisabledByDefault() {
    assertThat(render(MINIMAL_VALUES).toString()).doesNotContain("relay", "KODAMA_CALLS");
  }

  @Test
  void shouldRequirePlainHostName() {
    assertThatThrownBy(() -> manifest("relay: {enabled: true}"))
        .hasMessageContaining("relay.host is required");
    assertThatThrownBy(() -> manifest("relay: {enabled: true, host: 'turn:example.org'}"))
        .hasMessageContaining("pattern");
  }

  @Test
  void shouldShareOnlyTurnSecretWithServers() {
    HelmManifest manifest = manifest(ENABLED);
    assertThat(manifest.environment("api"))
        .containsEntry(SECRET, "kodama/turn-secret")
        .containsEntry(
            "KODAMA_CALLS_TURN_URLS",
            "turn:turn.example.org:3478,turn:turn.example.org:3478?transport=tcp");
    assertThat(manifest.environment("relay")).isEqualTo(Map.of(SECRET, "kodama/turn-secret"));
    assertThat(manifest.pod("relay").findValues("secret")).isEmpty();

    HelmManifest custom =
        manifest(ENABLED + "secretSettings: {calls.turn-secret: {name: a, key: b}}");
    assertThat(custom.environment("api")).containsEntry(SECRET, "a/b");
    assertThat(custom.environment("relay")).containsEntry(SECRET, "a/b");
  }

  @Test
  void shouldAllowOnlyInboundTurn() {
    HelmManifest manifest = manifest(ENABLED);
    JsonNode labels = manifest.deployment("relay").at("/template/metadata/labels");
    assertThat(manifest.object("Service", "kodama-relay").at("/spec/selector")).isEqualTo(labels);
    assertThat(manifest.objects())
        .filteredOn(object -> object.path("kind").asText().equals("NetworkPolicy"))
        .map(policy -> policy.path("spec"))
        .filteredOn(
            spec ->
                labels.properties().containsAll(spec.at("/podSelector/matchLabels").properties()))
        .containsExactly(
            yaml(
                """
                podSelector: {matchLabels: %s}
                policyTypes: [Ingress, Egress]
                ingress: [{ports: [{port: 3478, protocol: UDP}, {port: 3478, protocol: TCP}]}]
                """
                    .formatted(labels)));
  }

  @Test
  void shouldRestartForNewConfigurationButNotForNewKodamaVersion() throws IOException {
    JsonNode before = manifest(ENABLED).deployment("relay");

    Path chart = folder.resolve("Chart.yaml");
    Files.writeString(
        chart, Files.readString(chart).replaceAll("appVersion: .*", "appVersion: 99.0.0"));
    assertThat(manifest(ENABLED).deployment("relay")).isEqualTo(before);

    Files.writeString(folder.resolve("files/coturn/turnserver.conf"), "use-auth-secret\n");
    assertThat(manifest(ENABLED).deployment("relay")).isNotEqualTo(before);
  }

  @Test
  void shouldUseSameImageAsCompose() {
    JsonNode compose =
        yaml(RepositoryFiles.read(RepositoryFiles.DEPLOY.resolve("compose/compose.yaml")));
    assertThat(manifest(ENABLED).container("relay").path("image"))
        .isEqualTo(compose.at("/services/relay/image"));
  }

  @Test
  @Requires({Program.COTURN, Program.NAMESPACES})
  void shouldRelayWithRenderedConfiguration(@TempDir Path volume) throws Exception {
    HelmManifest manifest = manifest(ENABLED);
    for (var file : manifest.object("ConfigMap", "kodama-relay").path("data").properties()) {
      Files.writeString(volume.resolve(file.getKey()), file.getValue().asText());
    }
    JsonNode container = manifest.container("relay");
    String mountPath = container.at("/volumeMounts/0/mountPath").asText();
    var check = new ProcessBuilder(RepositoryFiles.DEPLOY.resolve("check/relay").toString());
    Stream.of("command", "args")
        .flatMap(field -> container.path(field).valueStream())
        .forEach(word -> check.command().add(word.asText().replace(mountPath, volume.toString())));
    check.environment().putAll(Map.of(SECRET, "the-shared-secret", "TMPDIR", volume.toString()));
    Path log = volume.resolve("log");

    int status = check.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();

    assertThat(status).withFailMessage(() -> RepositoryFiles.read(log)).isZero();
  }
}
