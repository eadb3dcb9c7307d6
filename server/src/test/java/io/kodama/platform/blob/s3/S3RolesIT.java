package io.kodama.platform.blob.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.app.SettingsCatalog;
import io.kodama.app.backup.BackupSettings;
import io.kodama.local.S3Server;
import io.kodama.model.FileId;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests IAM roles with the SDK's providers and a real store. System properties, which the SDK
 * prefers to environment variables, point every credentials endpoint at a loopback port.
 */
@Tag("system")
class S3RolesIT {

  private static final FileId ID = new FileId(7);

  private static S3Server store;

  @TempDir private Path folder;
  private FakeAwsCredentialsService service;
  private Map<String, String> properties = Map.of();

  /** S3Proxy verifies signatures that include a session token, but does not know the token. */
  @BeforeAll
  static void startStore(@TempDir Path storeFolder) {
    store = S3Server.temporary(storeFolder);
    store.configure("s3proxy.ignore-unknown-headers=true");
    store.start();
  }

  @AfterAll
  static void stopStore() {
    store.kill();
  }

  @BeforeEach
  void redirectAllEndpoints() throws IOException {
    service = new FakeAwsCredentialsService();
    String token =
        Files.writeString(folder.resolve("token"), FakeAwsCredentialsService.IDENTITY_TOKEN)
            .toString();
    properties =
        Map.of(
            "aws.ec2MetadataServiceEndpoint",
            service.url(),
            "aws.containerServiceEndpoint",
            service.url(),
            "aws.containerCredentialsFullUri",
            service.url() + "/container",
            "aws.containerAuthorizationTokenFile",
            token,
            "aws.endpointUrlSts",
            service.url(),
            "aws.roleArn",
            "arn:aws:iam::123456789012:role/kodama",
            "aws.webIdentityTokenFile",
            token);
    properties.forEach(System::setProperty);
  }

  @AfterEach
  void restore() {
    properties.keySet().forEach(System::clearProperty);
    service.close();
  }

  private Config config(Map<String, String> credentials) {
    String endpoint = "http://127.0.0.1:" + store.port();
    Map<String, String> flags = new HashMap<>(credentials);
    flags.put("data.dir", folder.toString());
    flags.put("files.s3.endpoint", endpoint);
    flags.put("files.s3.public-endpoint", endpoint);
    flags.put("files.s3.bucket", S3Server.BUCKET);
    flags.put("files.s3.prefix", UUID.randomUUID() + "/");
    flags.put("backup.s3.bucket", S3Server.BUCKET);
    flags.put("backup.s3.prefix", UUID.randomUUID() + "/");
    return SettingsCatalog.sources().flags(flags).load();
  }

  private Config role(String source) {
    return config(Map.of("files.s3.credentials", source));
  }

  private static S3BlobStore open(Config config) throws IOException {
    return new S3BlobStore(
        config.get(S3Settings.GROUP).orElseThrow(), new Metrics(), InstantSource.system());
  }

  /** Stores a file, reads it back, and returns its presigned link. */
  private static Optional<URI> roundTrip(S3BlobStore blobStore) throws IOException {
    blobStore.ensureBucket();
    blobStore.put(ID, Files.writeString(blobStore.createTempFile(), "content"));
    Blob.Remote file = (Blob.Remote) blobStore.find(ID).orElseThrow();
    try (InputStream bytes = file.read(0, file.size())) {
      assertThat(bytes).hasContent("content");
    }
    return file.presignedUrl("text/plain", "inline");
  }

  @ParameterizedTest
  @CsvSource({"web-identity, /", "container, /container", "instance-profile, /latest/.*"})
  void shouldStoreFilesAndBackupsWithOnlyTheSelectedSource(String source, String path)
      throws IOException {
    Config config = role(source);
    try (S3BlobStore blobStore = open(config);
        S3Folder backups =
            new S3Folder(config.get(BackupSettings.GROUP).s3().orElseThrow(), new Metrics())) {
      roundTrip(blobStore);
      backups.put("backup.tar", Files.writeString(folder.resolve("backup.tar"), "backup"));

      assertThat(backups.list("")).extracting(S3Folder.Entry::name).containsExactly("backup.tar");
    }
    assertThat(service.paths()).isNotEmpty().allMatch(requested -> requested.matches(path));
  }

  @ParameterizedTest
  @ValueSource(strings = {"web-identity", "container", "instance-profile"})
  void shouldSignLinksOnlyWithCredentialsThatOutliveThem(String source) throws IOException {
    try (S3BlobStore blobStore = open(role(source))) {
      assertLinkHasSessionToken(roundTrip(blobStore).orElseThrow());
    }
    service.issueFor(Duration.ofMinutes(50));
    try (S3BlobStore blobStore = open(role(source))) {
      assertThat(roundTrip(blobStore)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"web-identity", "container", "instance-profile"})
  void shouldReportAnUnavailableStoreUntilCredentialsAreIssued(String source) throws IOException {
    service.deny(true);
    try (S3BlobStore blobStore = open(role(source))) {
      assertThatThrownBy(blobStore::ensureBucket)
          .isInstanceOf(IOException.class)
          .hasStackTraceContaining("cannot obtain S3 credentials from " + source);

      service.deny(false);
      roundTrip(blobStore);
    }
  }

  @Test
  void shouldUseASessionTokenAndContactNoCredentialsEndpoint() throws IOException {
    Config config =
        config(
            Map.of(
                "files.s3.access-key", S3Server.ACCESS_KEY,
                "files.s3.secret-key", S3Server.SECRET_KEY,
                "files.s3.session-token", FakeAwsCredentialsService.SESSION_TOKEN));
    try (S3BlobStore blobStore = open(config)) {
      assertLinkHasSessionToken(roundTrip(blobStore).orElseThrow());
    }
    assertThat(service.paths()).isEmpty();
  }

  private static void assertLinkHasSessionToken(URI link) throws IOException {
    assertThat(link).hasParameter("X-Amz-Security-Token", FakeAwsCredentialsService.SESSION_TOKEN);
    try (InputStream bytes = link.toURL().openStream()) {
      assertThat(bytes).hasContent("content");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "web-identity, aws.roleArn, AWS_ROLE_ARN",
    "web-identity, aws.webIdentityTokenFile, AWS_WEB_IDENTITY_TOKEN_FILE",
    "container, aws.containerCredentialsFullUri, AWS_CONTAINER_CREDENTIALS_FULL_URI"
  })
  void shouldReportMissingVariable(String source, String property, String variable) {
    System.setProperty(property, "");

    assertThatThrownBy(() -> open(role(source)))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("files.s3.credentials", variable);
  }

  @Test
  void shouldRequireEitherKeysOrARole() {
    assertThatThrownBy(() -> config(Map.of()))
        .hasMessageContaining("or an IAM role in files.s3.credentials");
    assertThatThrownBy(
            () -> config(Map.of("files.s3.credentials", "container", "files.s3.access-key", "a")))
        .hasMessageContaining("files.s3.credentials is container, which uses no keys");
    assertThatThrownBy(() -> role("auto")).hasMessageContaining("instance-profile");
    assertThat(service.paths()).isEmpty();
  }
}
