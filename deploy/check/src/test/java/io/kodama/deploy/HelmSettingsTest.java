package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how settings and secrets reach the containers. */
@Tag("system")
class HelmSettingsTest extends HelmChartFixture {

  @Test
  void shouldConfigureCassandraOnlyWhenNodesAreSet() {
    assertThat(render(MINIMAL_VALUES).toString()).doesNotContain("CASSANDRA");

    Map<String, Object> nodes =
        Map.of("services.cassandra[0]", "one:9142", "services.cassandra[1]", "two");
    List<Map<String, Object>> objects = render(MINIMAL_VALUES, nodes);

    assertThat(objects).allSatisfy(HelmChartFixture::assertValid);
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
                    .contains("key=redis-sentinel-password, name=kodama, optional=true"));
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

    assertThat(objects).allSatisfy(HelmChartFixture::assertValid);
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
        .doesNotContain(
            "serviceAccountName", "kind=ServiceAccount", "169.254.170.23", "169.254.169.254");
    assertThat(render(MINIMAL_VALUES, Map.of("serviceAccount.name", "own")).toString())
        .containsOnlyOnce("serviceAccountName=own")
        .doesNotContain("kind=ServiceAccount");
    assertThatThrownBy(
            () -> render(MINIMAL_VALUES, Map.of("serviceAccount.annotations.role", "chat")))
        .hasMessageContaining("serviceAccount.create");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          104857600        | 104857600
          1125899906842624 | 1125899906842624
          0                | 0
          0.5              | 0.5
          false            | false
          [ada, 1000000]   | ada,1000000
          []               | ''
          "007"            | 007
          "a: {{ b }} # c" | a: {{ b }} # c
          """)
  void shouldPassValuesAsText(String value, String expected) {
    HelmManifest manifest =
        manifest(
            """
            settings: {a.b-c: %1$s}
            extraEnv: [{name: EXTRA, value: %1$s}]
            podAnnotations: {note: %1$s}
            """
                .formatted(value));
    assertThat(manifest.environment("api"))
        .containsEntry("KODAMA_A_B_C", expected)
        .containsEntry("EXTRA", expected);
    assertThat(manifest.deployment("api").at("/template/metadata/annotations/note").textValue())
        .isEqualTo(expected);
  }

  @Test
  void shouldReadEverySecretSettingFromSecret() {
    var settings =
        Pattern.compile("`(\\S+)` \\| `(KODAMA_\\w+)`.*\\(secret\\)")
            .matcher(
                RepositoryFiles.read(RepositoryFiles.ROOT.resolve("docs/reference/settings.md")))
            .results()
            .toList();
    StringBuilder values =
        new StringBuilder(
            """
            services: {database: "jdbc:postgresql://db/kodama"}
            files: {s3: {bucket: chat}}
            secretSettings:
            """);
    settings.forEach(
        setting ->
            values.append(
                "  %s: {name: own, key: k}%n".formatted(setting.group(1).replace("ID", "id"))));

    HelmManifest manifest = manifest(values.toString());

    assertThat(settings)
        .hasSizeGreaterThan(10)
        .allSatisfy(
            setting -> {
              assertThat(manifest.environment("api")).containsEntry(setting.group(2), "own/k");
              assertThat(manifest.environment("check")).containsEntry(setting.group(2), "own/k");
            });
    assertThat(manifest.environment("migrate"))
        .containsEntry("KODAMA_REDIS_URL", "own/k")
        .containsEntry("KODAMA_DB_PASSWORD", "kodama-owner/password")
        .doesNotContainKey("KODAMA_API_KEY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"push", "check"})
  void shouldMountKeyFilesAndExtraVolumes(String component) {
    HelmManifest manifest =
        manifest(
            """
            secretFiles: {push.fcm-key-file: {name: push, key: fcm.json}}
            envFrom: [{secretRef: {name: more}}]
            extraVolumes: [{name: ca, configMap: {name: ca}}]
            extraVolumeMounts: [{name: ca, mountPath: /ca}]
            """);
    assertThat(manifest.environment(component))
        .containsEntry("KODAMA_PUSH_FCM_KEY_FILE", "/secret-files/push.fcm-key-file");
    assertThat(manifest.pod(component).findValues("secret"))
        .contains(yaml("{name: push, items: [{key: fcm.json, path: push.fcm-key-file}]}"));
    assertThat(manifest.pod(component).findValues("configMap")).contains(yaml("name: ca"));
    assertThat(manifest.container(component).findValuesAsText("mountPath"))
        .contains("/secret-files", "/ca");
    assertThat(manifest.container(component).at("/envFrom/0/secretRef/name").asText())
        .isEqualTo("more");
  }

  /** Server-side apply rejects duplicate variables. */
  @Test
  void shouldOverrideVariablesWithoutDuplicates() {
    assertThat(manifest("settings: {log.format: text, gateway.drain: 9s}").environment("gateway"))
        .containsEntry("KODAMA_LOG_FORMAT", "text")
        .containsEntry("KODAMA_GATEWAY_DRAIN", "60s");
  }

  @Test
  void shouldDefineSecretsBeforeValuesThatMayReferToThem() {
    assertThat(List.copyOf(manifest("{}").environment("api").keySet()))
        .containsSubsequence("KODAMA_REDIS_PASSWORD", "KODAMA_DB_URL");
  }
}
