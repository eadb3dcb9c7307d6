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

  private static final Path SOURCES = Path.of("src", "main", "java");

  @Test
  void shouldPrepareEveryStatement() throws Exception {
    List<String> wrong = new ArrayList<>();
    try (ChatDatabase database = TestPostgres.migrated()) {
      for (Class<?> owner : owners()) {
        Sql.loadAll(owner)
            .forEach(
                (name, text) -> {
                  try {
                    database.autocommit(
                        "prepare " + name,
                        connection -> {
                          // To return parameter metadata, the driver has the server parse the
                          // statement.
                          try (var statement =
                              connection.prepareStatement(Sql.parse(Sql.expand(text)).text())) {
                            return statement.getParameterMetaData().getParameterCount();
                          }
                        });
                  } catch (RuntimeException e) {
                    wrong.add(owner.getSimpleName() + "." + name + ": " + e.getMessage());
                  }
                });
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void shouldUseEveryStatement() throws Exception {
    StringBuilder code = new StringBuilder();
    for (Path source : files(".java")) {
      code.append(Files.readString(source).replaceAll("\\s+", ""));
    }
    for (Class<?> owner : owners()) {
      String ownCode =
          Files.readString(SOURCES.resolve(owner.getName().replace('.', '/') + ".java"))
              .replaceAll("\\s+", "");
      assertThat(Sql.loadAll(owner).keySet())
          .allMatch(
              name ->
                  ownCode.contains("Sql.of(\"%s\")".formatted(name))
                      || code.indexOf("(%s.class,\"%s\")".formatted(owner.getSimpleName(), name))
                          >= 0);
    }
  }

  /** Returns the classes that have an SQL file. The file of {@link Sql} holds only fragments. */
  private static List<Class<?>> owners() throws Exception {
    List<Class<?>> owners = new ArrayList<>();
    for (Path file : files(".sql")) {
      String name = SOURCES.relativize(file).toString().replace(".sql", "").replace('/', '.');
      owners.add(Class.forName(name));
    }
    assertThat(owners.remove(Sql.class)).isTrue();
    return owners;
  }

  private static List<Path> files(String extension) throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files.filter(file -> file.toString().endsWith(extension)).toList();
    }
  }
}
