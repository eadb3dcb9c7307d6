package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * A table's entry in a {@code tables.yaml}. {@code docs/reference/schema.md} explains the values.
 *
 * @param owner the package of that file, such as {@code feature.saved}
 * @param notExported the line of {@code omitted.txt} for the data that exports omit, or ""
 */
public record TableLifecycle(
    String table,
    String owner,
    Rule erasure,
    Rule retention,
    Rule hold,
    Rule archive,
    Rule export,
    Rule expiry,
    String notExported) {

  static final Path SOURCES = Path.of("src/main/java/io/kodama");

  /**
   * A value such as {@code job data-expiry. After 7 days.}, whose kind is {@code job} and whose
   * argument is {@code data-expiry}.
   */
  public record Rule(String text) {

    public boolean is(String... kinds) {
      return List.of(kinds).contains(word(0));
    }

    /** Returns the files of an archive that the note names. */
    List<String> files() {
      return Pattern.compile("`([\\w-]+\\.\\w+)`")
          .matcher(text)
          .results()
          .map(match -> match.group(1))
          .toList();
    }

    String argument() {
      return word(1);
    }

    private String word(int index) {
      return text.split("[. ]", -1)[index];
    }
  }

  /** Returns the declarations of all packages, by table name. */
  public static List<TableLifecycle> all() {
    return sources("tables.yaml").stream()
        .flatMap(TableLifecycle::parse)
        .sorted(Comparator.comparing(TableLifecycle::table))
        .toList();
  }

  /** Returns the names of the tables that match. */
  public static List<String> tables(Predicate<TableLifecycle> filter) {
    return all().stream().filter(filter).map(TableLifecycle::table).toList();
  }

  private static Stream<TableLifecycle> parse(Path file) {
    Map<String, Map<String, String>> tables = new Yaml().load(read(file));
    return tables.entrySet().stream()
        .map(
            table ->
                new TableLifecycle(
                    table.getKey(),
                    packageOf(file),
                    rule(table, "erasure", "none|deleted|cleared|optional|expires|kept\\. .+"),
                    rule(table, "retention", "none|deleted|cleared|kept\\. .+"),
                    holdRule(table),
                    archiveRule(table),
                    rule(table, "export", "exported|omitted|internal|partial\\. .+"),
                    rule(table, "expiry", "job [\\w-]+|follows \\w+|(limited|grows)\\. .+"),
                    table.getValue().getOrDefault("not_exported", "")));
  }

  /** A table with data about users or messages is preserved, or has a reason. */
  private static Rule holdRule(Map.Entry<String, Map<String, String>> table) {
    boolean isImpersonal = isNone(table, "erasure") && isNone(table, "retention");
    return rule(
        table, "hold", (isImpersonal ? "none|" : "") + "preserved|" + ArchiveOmission.pattern());
  }

  private static Rule archiveRule(Map.Entry<String, Map<String, String>> table) {
    return isNone(table, "erasure")
        ? new Rule("none")
        : rule(table, "archive", "included\\. In `.+|" + ArchiveOmission.pattern());
  }

  private static boolean isNone(Map.Entry<String, Map<String, String>> table, String key) {
    return rule(table, key, ".+").is("none");
  }

  private static Rule rule(
      Map.Entry<String, Map<String, String>> table, String key, String values) {
    String text = table.getValue().get(key);
    assertThat(text)
        .as("%s of %s in tables.yaml", key, table.getKey())
        .matches("(" + values + ")(\\. .+)?");
    return new Rule(text);
  }

  /** Returns the layer of a source file and the package directly below it. */
  static String packageOf(Path file) {
    Path relative = SOURCES.relativize(file);
    return relative.getName(0) + "." + relative.getName(1);
  }

  static List<Path> sources(String suffix) {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Path> statementFiles() {
    return sources(".sql").stream().filter(SchemaFiles::isStatementFile).toList();
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
