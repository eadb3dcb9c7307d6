package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the SQL statement files against the schema and against the code that references them. */
class StatementsIT {

  private static final Path FILES = Path.of("src", "main", "resources", "sql");
  private static final Path CODE =
      Path.of("src", "main", "java", "io", "kodama", "store", "postgres");

  private static List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(FILES)) {
      return files.map(file -> file.getFileName().toString().replace(".sql", "")).sorted().toList();
    }
  }

  @Test
  void shouldPrepareEveryStatement() throws IOException {
    List<String> wrong = new ArrayList<>();
    try (ChatDatabase database = TestPostgres.migrated()) {
      for (String file : files()) {
        Sql.loadAll(file)
            .forEach(
                (name, text) -> {
                  try {
                    database.autocommit(
                        "prepare " + name,
                        connection -> {
                          // To return parameter metadata, the driver has the server parse the
                          // statement.
                          try (var statement =
                              connection.prepareStatement(Sql.parse(text).text())) {
                            return statement.getParameterMetaData().getParameterCount();
                          }
                        });
                  } catch (RuntimeException e) {
                    wrong.add(file + "." + name + ": " + e.getMessage());
                  }
                });
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void shouldUseEveryStatement() throws IOException {
    StringBuilder code = new StringBuilder();
    try (Stream<Path> sources = Files.list(CODE)) {
      for (Path source : sources.toList()) {
        code.append(Files.readString(source).replaceAll("\\s+", ""));
      }
    }
    for (String file : files()) {
      assertThat(Sql.loadAll(file).keySet())
          .allMatch(name -> code.indexOf("(\"" + file + "\",\"" + name + "\")") >= 0);
    }
  }
}
