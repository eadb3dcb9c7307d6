package io.kodama.bench.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the sweep's tables with the references, and with the server's Slack methods and MCP
 * tools.
 */
class OperationTablesTest {

  private final List<String> operations = new ArrayList<>();
  private final List<String> excluded =
      Resources.read("excluded.txt")
          .lines()
          .filter(line -> line.startsWith(" "))
          .map(String::strip)
          .toList();

  OperationTablesTest() throws IOException {
    String path = "";
    String paths = section("openapi.yaml", "\npaths:", "\n[a-z]");
    // A deprecated alias starts by merging its operation.
    for (MatchResult key :
        find(paths, "^  (/\\S*):|^    (get|head|post|put|patch|delete):(?!\n +<<:)")) {
      if (key.group(1) != null) {
        path = key.group(1);
      } else {
        operations.add(key.group(2).toUpperCase(Locale.ROOT) + " " + path);
      }
    }
    add(
        "ws",
        section("asyncapi.yaml", "\n    hello:\n", "\n    welcome:"),
        "type: \\{const: (\\w+)}");
    add(
        "slack",
        sources("slack"),
        "(?:SlackMethod(?:\\.of)?|\\bmethod(?:\\.equals)?|listing)\\(\\s*\"([\\w.]+)\"");
    add("mcp", sources("mcp"), "Tool\\(\\s*\"(\\w+)\"");
    add(
        "cli",
        section("reference/cli.md", "## kodama\n", "\\z"),
        "^Usage: kodama ([a-z -]+) \\[-h](?! \\[COMMAND)");
  }

  private static String section(String page, String start, String endPattern) throws IOException {
    String text = Files.readString(Path.of("../docs", page));
    assertThat(text).contains(start);
    return text.substring(text.indexOf(start) + start.length()).split(endPattern, 2)[0];
  }

  private static String sources(String feature) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files =
        Files.walk(Path.of("../server/src/main/java/io/kodama/feature", feature))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }

  private static List<MatchResult> find(String text, String pattern) {
    List<MatchResult> found =
        Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).results().toList();
    assertThat(found).as(pattern).isNotEmpty();
    return found;
  }

  private void add(String verb, String text, String pattern) {
    find(text, pattern).forEach(name -> operations.add(verb + " " + name.group(1)));
  }

  /** Of two matching paths, the server chooses the one with fewer parameters. */
  private Stream<String> operationOf(Step step) {
    String call =
        step.through() == Interface.CLI
            ? "cli " + step.operation() + " " + step.argument()
            : step.verb() + " " + step.operation().replaceAll("^~|\\?.*", "");
    return operations.stream()
        .filter(each -> call.matches(each.replaceAll("\\{\\w+}", "[^/]+") + "( .*)?"))
        .min(Comparator.comparingLong(each -> each.chars().filter(c -> c == '{').count()))
        .stream();
  }

  private List<String> timed() {
    return Script.all().stream()
        .flatMap(script -> script.steps().stream())
        .flatMap(this::operationOf)
        .toList();
  }

  @Test
  void shouldTimeOrExcludeEveryOperation() {
    List<String> timed = timed();

    assertThat(operations.stream().filter(each -> !timed.contains(each)))
        .as("add a step to a table in bench's sweep resources, or a reason to excluded.txt")
        .containsExactlyInAnyOrderElementsOf(excluded);
  }

  /** Fails if the patterns above stop finding some of the operations. */
  @Test
  void shouldKnowEveryTimedMethodAndTool() {
    assertThat(Script.all().stream().flatMap(script -> script.steps().stream()))
        .filteredOn(step -> step.through() == Interface.SLACK || step.through() == Interface.MCP)
        .allMatch(step -> operations.contains(step.verb() + " " + step.operation()));
  }
}
