package io.kodama.core.store.cassandra;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Loads the statements of {@code cql/messages.cql} for one keyspace. Each statement starts with a
 * {@code -- name: …} line. Other comments are stripped.
 */
final class CqlTemplates {

  private static final Pattern TABLE_ID = Pattern.compile("\\{id of ([a-z_]+)}");
  private static final String FILE = "/cql/messages.cql";
  private static final String NAME = "-- name: ";

  private final Map<String, String> statements = new HashMap<>();

  /**
   * @param keyspace the configured name: letters, digits and underscores
   */
  CqlTemplates(String keyspace) {
    String name = "";
    for (String line : read().lines().toList()) {
      if (line.startsWith(NAME)) {
        name = line.substring(NAME.length());
      } else if (!line.isBlank() && !line.startsWith("--")) {
        statements.merge(name, substitute(keyspace, line), (above, next) -> above + "\n" + next);
      }
    }
  }

  private static String substitute(String keyspace, String line) {
    return TABLE_ID
        .matcher(line.replace("{keyspace}", keyspace))
        .replaceAll(table -> tableId(keyspace + "." + table.group(1)));
  }

  private static String tableId(String name) {
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /**
   * @throws IllegalStateException if there is no statement with that name
   */
  String statement(String name) {
    String text = statements.get(name);
    if (text == null) {
      throw new IllegalStateException("statement " + name + " not found in " + FILE);
    }
    return text;
  }

  private static String read() {
    try (InputStream in = CqlTemplates.class.getResourceAsStream(FILE)) {
      if (in == null) {
        throw new IllegalStateException("missing resource " + FILE);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(FILE, e);
    }
  }
}
