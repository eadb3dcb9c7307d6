package io.kodama;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * The sections of {@code shared-tests.yaml}, with which each feature's test package supplies its
 * rows to the tests of the whole server. {@code docs/contribute/shared-tests.md} explains them.
 */
public enum SharedRows {
  AUTHORIZATION,
  GROUP_AUTHORIZATION,
  CHANNEL_AUTHORIZATION,
  DIRECT_AUTHORIZATION,
  GUEST_AUTHORIZATION,
  USER_MANAGER_OPERATIONS,
  AUTHORIZATION_PARAMETERS,
  ROOM_REQUEST_BODIES,
  RESOURCES,
  VALID_REQUESTS,
  REQUEST_TYPES,
  UPDATES_WITHOUT_RESOURCE,
  ROOM_POLICY_EXEMPTIONS,
  AUDITED_ELSEWHERE,
  UNGATED_ROUTES,
  LIST_PARAMETERS,
  LIST_PASSES,
  EMPTY_LISTS,
  FIXED_TABLES,
  LIST_ORDERS,
  MESSAGE_TABLE_STATEMENTS,
  ROOM_RULE_READERS,
  UNCHECKED_ROOM_WRITERS,
  LIBRARY_USERS,
  VIEWER_CREATORS,
  CALLER_CREATORS,
  UNSCANNED_FILE_READERS;

  private static final Path SOURCES = Path.of("src/test/java");
  private static final Map<SharedRows, List<Object>> VALUES = load();

  /** Returns the lines of this section in all files, without comments. */
  public List<String> lines() {
    return sections()
        .flatMap(text -> ((String) text).lines())
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  /** Returns the entries of this section in all files. No two files may have the same key. */
  public Map<String, String> map() {
    return sections()
        .flatMap(entries -> ((Map<?, ?>) entries).entrySet().stream())
        .collect(
            Collectors.toMap(
                entry -> entry.getKey().toString(), entry -> entry.getValue().toString()));
  }

  private Stream<Object> sections() {
    return VALUES.getOrDefault(this, List.of()).stream();
  }

  /** Returns the files of the test packages whose names end with a text, the core's first. */
  public static List<Path> files(String suffix) {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates each feature's implementations of a type, whose names end with the type's name. */
  public static <T> Stream<T> implementations(Class<T> type) {
    return files(type.getSimpleName() + ".java").stream()
        .map(file -> SOURCES.relativize(file).toString().replace(File.separatorChar, '.'))
        .filter(name -> name.startsWith("io.kodama.feature."))
        .map(
            name ->
                ReflectionSupport.tryToLoadClass(name.replaceFirst("\\.java$", ""))
                    .getOrThrow(IllegalStateException::new))
        .map(found -> ReflectionSupport.newInstance(found.asSubclass(type)));
  }

  private static Map<SharedRows, List<Object>> load() {
    Map<SharedRows, List<Object>> all = new HashMap<>();
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    for (Path file : files("shared-tests.yaml")) {
      try {
        Map<String, Object> sections = new Yaml(options).load(Files.readString(file));
        sections.forEach(
            (name, value) ->
                all.computeIfAbsent(valueOf(name.toUpperCase(Locale.ROOT)), _ -> new ArrayList<>())
                    .add(value));
      } catch (IOException | RuntimeException e) {
        throw new AssertionError("Cannot read " + file, e);
      }
    }
    return all;
  }
}
