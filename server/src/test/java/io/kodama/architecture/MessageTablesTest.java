package io.kodama.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SharedRows;
import io.kodama.schema.SchemaFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of messages lack those in Cassandra, so features use {@code StoredMessages}. */
class MessageTablesTest {

  private static final Pattern PARTIAL_DATA =
      Pattern.compile("\\b(FROM|JOIN|UPDATE|INTO|USING)\\s+(messages|reactions|remote_\\w+)\\b");

  @Test
  void shouldNotUseMessageTablesInTheStatementsOfFeatures() throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/kodama/feature"))) {
      for (Path file : files.filter(SchemaFiles::isStatementFile).toList()) {
        for (String statement : Files.readString(file).split("-- name: ", -1)) {
          if (PARTIAL_DATA.matcher(statement).find()) {
            found.add(statement.lines().findFirst().orElseThrow());
          }
        }
      }
    }

    assertThat(found)
        .as(
            "Use database.messages(), or give a reason in `message_table_statements` of shared-tests.yaml")
        .containsExactlyInAnyOrderElementsOf(SharedRows.MESSAGE_TABLE_STATEMENTS.map().keySet());
  }
}
