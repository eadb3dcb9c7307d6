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
 * A statement out of the file of its subject, with parameters that have names. In a file each
 * statement begins with a line {@code -- name: …}; other comments explain, and are not sent.
 *
 * @param text as JDBC has it
 * @param places where each parameter stands, from 1; more than once when it is used again
 */
public record Sql(String text, Map<String, List<Integer>> places) {

  private static final String NAME = "-- name: ";

  private static final Map<String, String> FRAGMENTS = all("fragments");

  /** {@code :name}, but not the type in {@code ::type}. */
  private static final Pattern PARAMETER = Pattern.compile("(?<!:):([a-z_]+)");

  /**
   * @throws IllegalStateException when there is none, which is seen at the start: statements are
   *     constants
   */
  public static Sql of(String file, String name) {
    String text = all(file).get(name);
    if (text == null) {
      throw new IllegalStateException("no statement " + name + " in sql/" + file + ".sql");
    }
    return parse(expand(text));
  }

  /** Several statements that are sent together. */
  public static Sql together(Sql... statements) {
    Map<String, List<Integer>> places = new LinkedHashMap<>();
    int before = 0;
    for (Sql statement : statements) {
      int offset = before;
      statement.places.forEach(
          (name, at) ->
              at.forEach(
                  place ->
                      places.computeIfAbsent(name, _ -> new ArrayList<>()).add(offset + place)));
      before += statement.places.values().stream().mapToInt(List::size).sum();
    }
    return new Sql(
        Arrays.stream(statements).map(Sql::text).collect(Collectors.joining(";\n")), places);
  }

  /** What stands in a file, by name, with named parameters. */
  static Map<String, String> all(String file) {
    Map<String, String> statements = new LinkedHashMap<>();
    String name = "";
    for (String line : read("/sql/" + file + ".sql").lines().toList()) {
      if (line.startsWith(NAME)) {
        name = line.substring(NAME.length());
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
    Map<String, List<Integer>> places = new LinkedHashMap<>();
    Matcher parameters = PARAMETER.matcher(text);
    for (int place = 1; parameters.find(); place++) {
      places.computeIfAbsent(parameters.group(1), _ -> new ArrayList<>(1)).add(place);
    }
    return new Sql(parameters.replaceAll("?"), places);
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
