package io.kodama.platform.db;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An SQL statement with named parameters, loaded from a resource file. Each statement in a file
 * starts with a line {@code -- name: …}. Other comments are not sent to the database.
 *
 * @param text the statement with JDBC placeholders
 * @param places the 1-based indexes of each parameter, which may occur more than once
 */
public record Sql(String text, Map<String, List<Integer>> places) {

  private static final String NAME_PREFIX = "-- name: ";

  private static final Map<String, String> FRAGMENTS = loadAll("fragments");

  /** Matches {@code :name}, but not the cast {@code ::type}. */
  private static final Pattern PARAMETER = Pattern.compile("(?<!:):([a-z_]+)");

  /**
   * Loads a statement.
   *
   * @throws IllegalStateException if it does not exist; statements are constants, so this happens
   *     at startup
   */
  public static Sql of(String file, String name) {
    String text = loadAll(file).get(name);
    if (text == null) {
      throw new IllegalStateException("no statement " + name + " in sql/" + file + ".sql");
    }
    return parse(expand(text));
  }

  /** Combines statements so that they are sent in one round trip. */
  public static Sql combine(Sql... statements) {
    Map<String, List<Integer>> parameterIndexes = new LinkedHashMap<>();
    int before = 0;
    for (Sql statement : statements) {
      int offset = before;
      statement.places.forEach(
          (name, indexes) ->
              indexes.forEach(
                  index ->
                      parameterIndexes
                          .computeIfAbsent(name, _ -> new ArrayList<>())
                          .add(offset + index)));
      before += statement.places.values().stream().mapToInt(List::size).sum();
    }
    return new Sql(
        Arrays.stream(statements).map(Sql::text).collect(Collectors.joining(";\n")),
        parameterIndexes);
  }

  /** Returns the statements of a file by name, with their named parameters. */
  static Map<String, String> loadAll(String file) {
    Map<String, String> statements = new LinkedHashMap<>();
    String name = "";
    for (String line : read("/sql/" + file + ".sql").lines().toList()) {
      if (line.startsWith(NAME_PREFIX)) {
        name = line.substring(NAME_PREFIX.length());
        if (statements.put(name, "") != null) {
          throw new IllegalStateException("two statements " + name + " in sql/" + file + ".sql");
        }
      } else if (!line.isBlank() && !line.startsWith("--")) {
        statements.merge(name, line, (above, next) -> above.isEmpty() ? next : above + "\n" + next);
      }
    }

    return statements;
  }

  public
  /** Replaces each <code>{name}</code> with that column list from {@code fragments.sql}. */
  static String expand(String text) {
    for (Map.Entry<String, String> fragment : FRAGMENTS.entrySet()) {
      text = text.replace("{" + fragment.getKey() + "}", fragment.getValue());
    }
    return text;
  }

  public static Sql parse(String text) {
    Map<String, List<Integer>> parameterIndexes = new LinkedHashMap<>();
    Matcher parameters = PARAMETER.matcher(text);
    for (int index = 1; parameters.find(); index++) {
      parameterIndexes.computeIfAbsent(parameters.group(1), _ -> new ArrayList<>(1)).add(index);
    }
    return new Sql(parameters.replaceAll("?"), parameterIndexes);
  }

  private static String read(String path) {
    try (InputStream in = Sql.class.getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalStateException("no file " + path);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(path, e);
    }
  }

  public Query on(Connection connection) throws SQLException {
    return new Query(this, connection.prepareStatement(text));
  }
}
