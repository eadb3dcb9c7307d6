package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.LogCapture;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.TestStandalone;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.local.PostgresServer;
import io.kodama.local.S3Server;
import io.kodama.platform.blob.s3.FaultyS3Proxy;
import io.kodama.platform.blob.s3.FaultyS3Proxy.Fault;
import io.kodama.platform.blob.s3.TestS3Server;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.runtime.FileTree;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the processes of one installation with its own and with other file storage. */
@Tag("system")
@Requires(Program.POSTGRESQL)
class StorageOwnershipIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String REFUSAL = "is not this installation's";

  @TempDir private Path folder;
  private PostgresServer postgres;
  private String token = "";

  @BeforeEach
  void createDatabase() {
    postgres = PostgresServer.temporary(folder.resolve("postgres"));
  }

  @AfterEach
  void stopDatabase() {
    postgres.close();
  }

  @Test
  void shouldRefuseAnotherDirectoryAndAStaleCopy() throws Exception {
    postgres.start();
    Path own = folder.resolve("first/files");
    String file;
    try (TestStandalone active = TestStandalone.start(config("first", ""))) {
      assertRefused(config("standby", ""));
      FileTree.copy(own, folder.resolve("stale"));
      file = upload(active.api());
    }
    assertRefused(config("standby", ""));
    assertRefused(config("standby", "files.dir: " + folder.resolve("stale")));

    // An upgrade: nothing is marked yet.
    postgres.sql("DELETE FROM installation WHERE key = 'identity.file-storage'", TIMEOUT);
    assertRefused(config("standby", ""));
    assertServes(config("first", ""), file);

    // A restore of the uploads alone.
    for (Path marker : FileTree.list(own, "kodama-storage-*")) {
      Files.delete(marker);
    }
    assertServes(config("standby", "files.dir: " + own), file);

    Path empty = config("empty", "");
    CommandResult.of(empty, "installation", "new-id").success();
    TestStandalone.start(empty).close();
    CommandResult.of(empty, "installation", "new-id", "--undo").success();
    assertRefused(empty);
    CommandResult.of(empty, "installation", "claim", "files").success();
    TestStandalone.start(empty).close();
  }

  @Test
  void shouldFollowAMoveToS3AndRefuseAnotherPrefix() throws Exception {
    postgres.start();
    String file;
    try (TestStandalone active = TestStandalone.start(config("first", ""))) {
      file = upload(active.api());
    }
    String s3 = s3(UUID.randomUUID());
    assertServes(config("first", s3), file);
    assertRefused(config("second", s3));

    CommandResult.of(config("first", s3), "files", "move", "--to", "s3").success();

    assertServes(config("second", s3), file);
    assertRefused(config("second", s3(UUID.randomUUID())));
  }

  @Test
  void shouldCheckS3ThatWasDownAtStartupBeforeUsingIt() throws Exception {
    postgres.start();
    UUID own = UUID.randomUUID();
    String file;
    try (TestStandalone active = TestStandalone.start(config("first", s3(own)))) {
      file = upload(active.api());
    }
    Path download = folder.resolve("download");
    try (FaultyS3Proxy proxy = new FaultyS3Proxy(TestS3Server.port());
        LogCapture log = new LogCapture()) {
      proxy.setFault(new Fault.Busy());
      try (TestStandalone wrong =
          TestStandalone.start(config("second", s3(UUID.randomUUID(), proxy.port())))) {
        proxy.setFault(new Fault.None());
        await().untilAsserted(() -> assertThat(log.fullText()).contains(REFUSAL));

        KodamaApi ann = wrong.api().as(token);
        String room = ann.createGroup("More notes", List.of()).roomId();
        assertUnavailable(() -> ann.files().send(room, "note.txt", folder.resolve("note")));
        assertUnavailable(() -> ann.files().fetch(file, download));
      }

      proxy.setFault(new Fault.Busy());
      try (TestStandalone right = TestStandalone.start(config("second", s3(own, proxy.port())))) {
        proxy.setFault(new Fault.None());
        await()
            .ignoreExceptions()
            .untilAsserted(() -> right.api().as(token).files().fetch(file, download));
      }
    }
    assertThat(download).hasContent("sesame");
  }

  private static void assertUnavailable(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.status()).isEqualTo(503));
  }

  @Test
  void shouldRefuseAMissingDiskButStartAfterARestoreWithoutUploads() throws Exception {
    Path data = Files.createDirectory(folder.resolve("data"));
    Path restored = folder.resolve("restored");
    String archive = folder.resolve("backup.tar.gz").toString();
    try (Server server = TestServers.start(data)) {
      upload(TestServers.api(server));
    }
    FileTree.delete(data.resolve("files"));

    assertThatThrownBy(() -> TestServers.start(data).close()).hasMessageContaining(REFUSAL);

    CommandResult.of(embedded(data), "backup", archive).success();
    CommandResult.of(embedded(restored), "restore", archive).success();
    TestServers.start(restored).close();
    TestServers.start(restored).close();
  }

  private String upload(KodamaApi api) throws IOException {
    token = api.register("ann", "staple in the rain", null).accessToken();
    String room = api.as(token).createGroup("Notes", List.of()).roomId();
    Path note = Files.writeString(folder.resolve("note"), "sesame");
    return api.as(token).files().send(room, "note.txt", note).fileId();
  }

  private void assertServes(Path config, String file) throws IOException {
    Path download = folder.resolve(UUID.randomUUID().toString());
    try (TestStandalone server = TestStandalone.start(config)) {
      server.api().as(token).files().fetch(file, download);
    }
    assertThat(download).hasContent("sesame");
  }

  private static void assertRefused(Path config) {
    assertThatThrownBy(() -> TestStandalone.start(config).close())
        .hasMessageContainingAll(REFUSAL, "files.dir");
  }

  private Path config(String name, String more) throws IOException {
    return TestStandalone.configFile(
        folder.resolve(name),
        new DbConfig(postgres.jdbcUrl(), postgres.user(), "", 2, TIMEOUT),
        "auth.key-file: " + folder.resolve("keys.json") + "\n" + more);
  }

  private Path embedded(Path data) throws IOException {
    return Files.writeString(folder.resolve("embedded.yaml"), "data.dir: " + data);
  }

  private static String s3(UUID prefix) {
    return s3(prefix, TestS3Server.port());
  }

  private static String s3(UUID prefix, int port) {
    return "files.s3: {endpoint: 'http://127.0.0.1:%d', bucket: %s, prefix: %s/, access-key: %s, secret-key: %s}"
        .formatted(port, S3Server.BUCKET, prefix, S3Server.ACCESS_KEY, S3Server.SECRET_KEY);
  }
}
