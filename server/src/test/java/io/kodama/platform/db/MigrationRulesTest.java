package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.flywaydb.core.api.MigrationVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationRulesTest {
  /** The schema of 0.3.0, which was released before these rules. */
  private static final MigrationVersion LAST_EXEMPT = MigrationVersion.fromVersion("74");

  static Stream<String> scripts() {
    return MigrationScripts.read().keySet().stream()
        .filter(
            name ->
                MigrationVersion.fromVersion(name.substring(1, name.indexOf("__")))
                        .compareTo(LAST_EXEMPT)
                    > 0);
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void shouldNotBlockWrites(String name) throws IOException {
    Path script = Path.of("src/main/resources/db/migration", name);
    Path options = script.resolveSibling(name + ".conf");
    boolean isOnline = Files.exists(options);
    if (isOnline) {
      assertThat(options).hasContent("executeInTransaction=false");
    }

    assertThat(MigrationRules.violations(Files.readString(script), isOnline))
        .as("%s can block writes or cannot resume. See docs/contribute/migrations.md.", name)
        .isEmpty();
  }

  @Test
  void shouldNotReuseTheNameOfABackfillOrIndex() {
    String all = String.join("\n", MigrationScripts.read().values());

    assertThat(MigrationRules.find("CALL backfill\\(\\s*'([^']*)'", all))
        .isNotEmpty()
        .doesNotHaveDuplicates();
    assertThat(MigrationRules.find("INDEX CONCURRENTLY IF NOT EXISTS (\\w+)", all))
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(MigrationRules.find("INDEX (\\w+) ON", all));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE INDEX i ON messages (seq)",
        "create index i on messages (seq)",
        "CREATE INDEX CONCURRENTLY i ON messages (seq)",
        "DROP INDEX i",
        "REINDEX TABLE messages",
        "UPDATE messages SET content = '--'",
        "DELETE FROM messages",
        "CREATE TABLE t (a int); INSERT INTO t SELECT seq FROM messages",
        "CREATE TABLE t AS SELECT * FROM messages",
        "DO $$ BEGIN UPDATE messages SET seq = 1; END $$",
        "ALTER TABLE messages ADD COLUMN a uuid DEFAULT gen_random_uuid()",
        "ALTER TABLE messages ADD COLUMN a bigserial",
        "ALTER TABLE messages ADD COLUMN a int UNIQUE",
        "ALTER TABLE messages ADD COLUMN a int, ALTER COLUMN seq TYPE numeric",
        "ALTER TABLE messages ALTER COLUMN seq SET NOT NULL",
        "ALTER TABLE messages ADD CONSTRAINT c CHECK (seq > 0)",
        "ALTER TABLE messages ADD COLUMN a int; CALL backfill('a', 'messages', 'true', '')"
      })
  void shouldRejectInBothKindsOfMigration(String script) {
    assertThat(MigrationRules.violations(script, false)).isNotEmpty();
    assertThat(MigrationRules.violations(script, true)).isNotEmpty();
  }
}
