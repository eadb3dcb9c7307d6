package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.NewPost;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostSearch;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.UnusableDataDirectoryException;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages each file of a used data directory. The server must start with all data, or name the file
 * and a remedy, which the test then applies.
 */
@Tag("system")
class DamagedDataDirectoryIT {

  private static final String PASSWORD = "staple in the rain";
  private static final String MESSAGE = "irreplaceable";

  /** The data itself, and the binaries, which PostgresBinariesIT damages. */
  private static final Pattern EXCLUDED =
      Pattern.compile("files/../.*|postgres/programs-.*|postgres/data/(?!base/5/PG_VERSION).*/.*");

  private static final Pattern COPY_COMMAND = Pattern.compile("run: cp -p '(.*)' '(.*)'$");

  @TempDir private static Path data;
  private static Config config;
  private static String upload;

  @TempDir private Path scratch;

  private enum Damage {
    REMOVED,
    EMPTIED,
    HALVED
  }

  @BeforeAll
  static void useServer() throws Exception {
    config = TestServers.config(TestServers.initDataDirectory(data), Map.of("gateway.drain", "0s"));
    try (Server server = Server.start(config)) {
      KodamaApi open = TestServers.api(server);
      KodamaApi ann = open.as(open.register("ann", PASSWORD, null).accessToken());
      String room = ann.createChannel("general").roomId();
      upload = ann.files().send(room, "plan.bin", new byte[] {1, 2, 3}).fileId();
      ann.send(NewPost.to(room, MESSAGE).withFiles(List.of(upload)));
      awaitSearchResult(ann);
    }
  }

  @TestFactory
  List<DynamicTest> shouldKeepAllDataWhenOneFileIsDamaged() throws IOException {
    FileTree.copy(data.resolve("search"), scratch.resolve("search"));
    List<DynamicTest> tests = new ArrayList<>();
    for (Path file : filesIn(data)) {
      String name = data.relativize(file).toString();
      if (!EXCLUDED.matcher(name).matches()) {
        for (Damage damage :
            Files.size(file) == 0 ? List.of(Damage.REMOVED) : List.of(Damage.values())) {
          tests.add(DynamicTest.dynamicTest(name + " " + damage, () -> startDamaged(file, damage)));
        }
      }
    }
    assertThat(tests)
        .extracting(DynamicTest::getDisplayName)
        .contains(
            "postgres/initialised REMOVED", "postgres/data/PG_VERSION HALVED", "keys.json EMPTIED");
    return tests;
  }

  private void startDamaged(Path file, Damage damage) throws Exception {
    // A rebuilt index has other file names.
    FileTree.delete(data.resolve("search"));
    FileTree.copy(scratch.resolve("search"), data.resolve("search"));
    byte[] original = Files.readAllBytes(file);
    switch (damage) {
      case REMOVED -> Files.delete(file);
      case EMPTIED -> Files.write(file, new byte[0]);
      case HALVED -> Files.write(file, Arrays.copyOf(original, original.length / 2));
    }
    try {
      assertStarts(file);
    } catch (StartupException | UnusableDataDirectoryException e) {
      assertThat(e).hasMessageContaining(data.relativize(file).toString());
      Matcher copy = COPY_COMMAND.matcher(String.valueOf(e.getMessage()));
      if (copy.find()) {
        Files.copy(
            Path.of(copy.group(1)), Path.of(copy.group(2)), StandardCopyOption.REPLACE_EXISTING);
      } else {
        assertThat(e).hasMessageContaining("Delete the file");
        Files.delete(file);
      }
      assertStarts(file);
    }
    assertThat(data.resolve("postgres/initialised")).exists();
    if (!file.endsWith("password")) { // the database now has a new one
      Files.write(file, original);
    }
  }

  /** Starts only the database for its own files, because that is much faster. */
  private void assertStarts(Path damaged) throws Exception {
    if (!damaged.startsWith(data.resolve("postgres"))) {
      assertServesAllData();
      return;
    }
    assertThat(DataDirectoryCheck.run(config)).isTrue();
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(data);
        Connection database =
            DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password())) {
      List<String> messages =
          Sql.parse("SELECT content FROM messages").on(database).all(row -> row.getString(1));
      assertThat(messages).containsExactly(MESSAGE);
    }
  }

  private void assertServesAllData() throws Exception {
    try (Server server = Server.start(config)) {
      KodamaApi open = TestServers.api(server);
      KodamaApi ann = open.as(open.login("ann", PASSWORD).accessToken());
      awaitSearchResult(ann);
      Path download = scratch.resolve(UUID.randomUUID().toString());
      ann.files().fetch(upload, download);
      assertThat(download).hasBinaryContent(new byte[] {1, 2, 3});
    }
  }

  private static void awaitSearchResult(KodamaApi user) {
    await().until(() -> user.posts().search(PostSearch.of(MESSAGE)).messages().size() == 1);
  }

  @Test
  void shouldNotReplaceMissingOrEmptyDatabase() throws Exception {
    for (String name : List.of("postgres", "postgres/data")) {
      Path away = Files.move(data.resolve(name), scratch.resolve("away"));
      assertRejected(config);
      Files.createDirectory(data.resolve(name));
      assertRejected(config);
      Files.move(away, data.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
    assertServesAllData();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "files/0a/10",
        "backups/kodama-1.tar.gz",
        "postgres/initialised",
        "postgres.unfinished/password",
        "search/a/lucene-5-0/segments_1"
      })
  void shouldNotCreateDatabaseNextTo(String name) throws IOException {
    Files.createDirectories(scratch.resolve(name).getParent());
    Files.createFile(scratch.resolve(name));

    assertRejected(TestServers.config(scratch, Map.of()));
  }

  @Test
  void shouldAcceptSuppliedKeysAndInterruptedFirstStart() throws Exception {
    Files.createFile(scratch.resolve("keys.json"));
    assertThat(DataDirectoryCheck.run(TestServers.config(scratch, Map.of()))).isFalse();

    Files.createFile(Files.createDirectory(scratch.resolve("postgres")).resolve("lock"));

    assertThat(DataDirectoryCheck.run(TestServers.config(scratch, Map.of()))).isFalse();
  }

  private static void assertRejected(Config lost) throws IOException {
    List<Path> before = filesIn(lost.dataDir());
    String[] expected = {"postgres/data is missing or empty", "kodama restore"};

    assertThatThrownBy(() -> Server.start(lost).close()).hasMessageContainingAll(expected);
    assertThatThrownBy(() -> Installation.open(lost).close()).hasMessageContainingAll(expected);
    assertThat(filesIn(lost.dataDir())).isEqualTo(before);
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> walk = Files.walk(folder)) {
      return walk.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
