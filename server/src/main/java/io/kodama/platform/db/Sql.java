package io.kodama.platform.db;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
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
 * @param name identifies the statement in error messages
 * @param text the statement with JDBC placeholders
 * @param indexes the 1-based indexes of each parameter, which may occur more than once
 */
public record Sql(String name, String text, Map<String, List<Integer>> indexes) {

  static final String SEPARATOR = ";\n";

  private static final String NAME_PREFIX = "-- name: ";

  /** The statements of each file, so that a file is read only once. */
  private static final ClassValue<Map<String, String>> FILES =
      new ClassValue<>() {
        @Override
        protected Map<String, String> computeValue(Class<?> owner) {
          return loadAll(owner);
        }
      };

  private static final Map<String, String> FRAGMENTS = loadAll(Sql.class);

  /** Matches {@code :name}, but not the cast {@code ::type}. */
  private static final Pattern PARAMETER = Pattern.compile("(?<!:):([a-z_]+)");

  private static final StackWalker CALLERS =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  /**
   * Loads a statement of the calling class from the file that is next to it and has its name, such
   * as {@code UserStore.sql}.
   *
   * @throws IllegalStateException if it does not exist; statements are constants, so this happens
   *     at startup
   */
  public static Sql of(String name) {
    return of(CALLERS.getCallerClass().getNestHost(), name);
  }

  /** Loads a statement from the file of another class. */
  public static Sql of(Class<?> owner, String name) {
    String text = FILES.get(owner).get(name);
    if (text == null) {
      throw new IllegalStateException("statement " + name + " not found in " + fileName(owner));
    }
    return parse(owner.getSimpleName() + "." + name, expand(text));
  }

  /** Combines statements so that they are sent in one round trip. */
  public static Sql combine(Sql... statements) {
    Map<String, List<Integer>> parameterIndexes = new LinkedHashMap<>();
    int before = 0;
    for (Sql statement : statements) {
      int offset = before;
      statement.indexes.forEach(
          (name, indexes) ->
              indexes.forEach(
                  index ->
                      parameterIndexes
                          .computeIfAbsent(name, _ -> new ArrayList<>())
                          .add(offset + index)));
      before += statement.indexes.values().stream().mapToInt(List::size).sum();
    }
    return new Sql(
        Arrays.stream(statements).map(Sql::name).collect(Collectors.joining(", ")),
        Arrays.stream(statements).map(Sql::text).collect(Collectors.joining(SEPARATOR)),
        parameterIndexes);
  }

  /** Returns the statements of a file by name, with their named parameters. */
  static Map<String, String> loadAll(Class<?> owner) {
    Map<String, String> statements = new LinkedHashMap<>();
    String name = "";
    for (String line : read(owner).lines().toList()) {
      if (line.startsWith(NAME_PREFIX)) {
        name = line.substring(NAME_PREFIX.length());
        if (statements.put(name, "") != null) {
          throw new IllegalStateException("duplicate statement " + name + " in " + fileName(owner));
        }
      } else if (!line.isBlank() && !line.startsWith("--")) {
        statements.merge(name, line, (above, next) -> above.isEmpty() ? next : above + "\n" + next);
      }
    }

    return statements;
  }

  /** Replaces each <code>{name}</code> with that column list from {@code Sql.sql}. */
  static String expand(String text) {
    for (Map.Entry<String, String> fragment : FRAGMENTS.entrySet()) {
      text = text.replace("{" + fragment.getKey() + "}", fragment.getValue());
    }
    return text;
  }

  public static Sql parse(String text) {
    return parse("statement", text);
  }

  private static Sql parse(String name, String text) {
    Map<String, List<Integer>> parameterIndexes = new LinkedHashMap<>();
    Matcher parameters = PARAMETER.matcher(text);
    for (int index = 1; parameters.find(); index++) {
      parameterIndexes.computeIfAbsent(parameters.group(1), _ -> new ArrayList<>(1)).add(index);
    }
    return new Sql(name, parameters.replaceAll("?"), parameterIndexes);
  }

  private static String fileName(Class<?> owner) {
    return owner.getSimpleName() + ".sql";
  }

  private static String read(Class<?> owner) {
    String path = fileName(owner);
    try (InputStream in = owner.getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalStateException("missing resource " + path);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(path, e);
    }
  }

  public Query on(Connection connection) {
    return new Query(this, connection);
  }

  PreparedStatement prepare(Connection connection) throws SQLException {
    return connection.prepareStatement(ReadBudget.limit(text));
  }
}
