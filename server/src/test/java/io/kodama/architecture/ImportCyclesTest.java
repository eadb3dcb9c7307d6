package io.kodama.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the import statements. {@link ArchitectureTest} reads class files, which lack the imports
 * that only Javadoc uses.
 */
class ImportCyclesTest {

  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?:static )?(io\\.kodama[a-z0-9.]*)\\.[A-Z]");

  @Test
  void shouldHaveNoImportCycleBetweenPackages() throws IOException {
    Map<String, Set<String>> imports = new HashMap<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String source = Files.readString(file);
        String from = PACKAGE.matcher(source).results().findFirst().orElseThrow().group(1);
        IMPORT
            .matcher(source)
            .results()
            .map(match -> match.group(1))
            .filter(to -> !to.equals(from))
            .forEach(imports.computeIfAbsent(from, _ -> new HashSet<>())::add);
      }
    }

    assertThat(findCycle(imports)).as("In Javadoc, use {@code} instead of an import").isEmpty();
  }

  @Test
  void shouldReportOnlyTheMembersOfACycle() {
    assertThat(findCycle(Map.of("a", Set.of("b"), "b", Set.of("c", "d"), "c", Set.of("b"))))
        .containsExactlyInAnyOrder("b", "c");
  }

  private static List<String> findCycle(Map<String, Set<String>> imports) {
    return findCycle(imports, imports.keySet(), new ArrayList<>(), new HashSet<>());
  }

  private static List<String> findCycle(
      Map<String, Set<String>> imports, Set<String> next, List<String> path, Set<String> visited) {
    for (String name : next) {
      if (path.contains(name)) {
        return path.subList(path.indexOf(name), path.size());
      }
      if (visited.add(name)) {
        path.add(name);
        List<String> cycle =
            findCycle(imports, imports.getOrDefault(name, Set.of()), path, visited);
        if (!cycle.isEmpty()) {
          return cycle;
        }
        path.removeLast();
      }
    }
    return List.of();
  }
}
