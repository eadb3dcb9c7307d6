package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.platform.blob.s3.S3Config;
import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParseResult;

class MoveTargetTest {

  private static final String CLUSTER =
      """
      composition: cluster
      db: {url: "jdbc:postgresql://db/kodama", user: kodama, password: servers}
      rabbit: {urls: "amqp://rabbit"}
      files: {dir: /cluster/files}
      """;

  @TempDir private Path folder;

  private Config load(String yaml, Map<String, String> environment) throws IOException {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), CLUSTER + yaml);
    ParseResult parsed = Main.commandLine().parseArgs("move", "--to=" + file).subcommand();
    return TargetClusterConfig.load(file, environment, parsed);
  }

  @Test
  void shouldReadServicesAndSecretsFromEnvironment() throws IOException {
    String secret = Files.writeString(folder.resolve("secret"), "sesame\n").toString();

    Config cluster =
        load(
            "files.s3.bucket: chat",
            Map.of(
                "KODAMA_DB_USER", "kodama_owner",
                "KODAMA_DB_PASSWORD_FILE", secret,
                "KODAMA_REDIS_URL", "redis://cache",
                "KODAMA_FILES_S3_ACCESS_KEY", "key",
                "KODAMA_FILES_S3_SECRET_KEY_FILE", secret));

    assertThat(cluster.db().orElseThrow())
        .extracting(DbConfig::user, DbConfig::password)
        .containsExactly("kodama_owner", "sesame");
    assertThat(cluster.redisUrl()).isEqualTo("redis://cache");
    assertThat(cluster.get(S3Settings.GROUP).map(S3Config::secretKey)).contains("sesame");
  }

  @Test
  void shouldAcceptTheServicesOfTheOtherInstallationOnly() throws IOException {
    Path file = Files.writeString(folder.resolve("embedded.yaml"), "composition: embedded");
    ParseResult parsed = Main.commandLine().parseArgs("move", "--to=" + file).subcommand();
    Map<String, String> database = Map.of("KODAMA_DB_URL", "postgresql://db/kodama");
    Map<String, String> redis = Map.of("KODAMA_REDIS_URL", "redis://cache");

    assertThat(ConfigFlags.load(parsed, redis).composition()).isEqualTo(Composition.EMBEDDED);
    assertThat(TargetClusterConfig.load(file, database, parsed).composition())
        .isEqualTo(Composition.EMBEDDED);
    assertThatThrownBy(() -> TargetClusterConfig.load(file, redis, parsed))
        .hasMessageContaining("redis.url: an embedded server");
  }

  @Test
  void shouldIgnoreVariablesOfTheEmbeddedServer() throws IOException {
    Config cluster =
        load(
            """
            redis.url: redis://cache
            files.s3: {bucket: chat, access-key: cluster, secret-key: cluster}
            """,
            Map.of(
                "KODAMA_COMPOSITION", "embedded",
                "KODAMA_FILES_DIR", "/embedded/files",
                "KODAMA_FILES_S3_ACCESS_KEY", "embedded",
                "KODAMA_FILES_S3_SECRET_KEY", "embedded"));

    assertThat(cluster.composition()).isEqualTo(Composition.CLUSTER);
    assertThat(cluster.filesDir()).contains(Path.of("/cluster/files"));
    assertThat(cluster.get(S3Settings.GROUP).map(S3Config::secretKey)).contains("cluster");
  }
}
