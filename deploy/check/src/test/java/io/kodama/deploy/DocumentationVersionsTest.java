package io.kodama.deploy;

import static io.kodama.deploy.RepositoryFiles.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the documentation names releases by version number, and cites no commits. */
class DocumentationVersionsTest {

  private static final Path UPGRADE = ROOT.resolve("docs/install/upgrade.md");
  private static final Pattern TABLE_ROW =
      Pattern.compile("(?m)^\\| ([\\d.]+) \\| `([0-9a-f]{7}).*");
  private static final Pattern VERSION_HEADING = Pattern.compile("\n## (\\S+) \\(");
  private static final String VAGUE_NAME =
      "(release|data\\s+format)s?\\s\\d+\\b(?!\\.\\d)"
          + "|(earlier|older)\\s+release|releases?\\s+without";

  /** The pages that cite commits: the measured one, and those of other projects. */
  private static final List<Path> PAGES_WITH_COMMITS =
      List.of(
          ROOT.resolve("docs/internals/benchmark-results.md"),
          ROOT.resolve("docs/develop/slack-apps.md"));

  /** URLs, UUIDs and the placeholder in examples of a version. */
  private static final String NOT_COMMITS =
      "https?://\\S+|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|1a2b3c4d";

  /**
   * A hash of only digits is recognized after "commit" or "at", or alone in a table's last column.
   */
  private static final Pattern COMMIT =
      Pattern.compile(
          "(?m)\\b(?=\\d*[a-f])(?=[a-f]*\\d)[0-9a-f]{7,40}\\b"
              + "|(?<=\\b[Cc]ommit\\s`?|\\b[Aa]t\\s`)\\d{7,9}\\b"
              + "|(?<=\\| `)\\d{7,9}(?=` \\|$)");

  @Test
  void shouldListEveryVersionBeforeTheCurrentOneInTheTable() {
    String changelog = RepositoryFiles.read(ROOT.resolve("CHANGELOG.md"));

    assertThat(column(1))
        .isNotEmpty()
        .isEqualTo(
            VERSION_HEADING
                .matcher(changelog)
                .results()
                .skip(1)
                .map(match -> match.group(1))
                .toList());
  }

  @Test
  void shouldNameReleasesOnlyByVersionNumber() throws IOException {
    Pattern forbidden =
        Pattern.compile("(?i)\\b(" + VAGUE_NAME + "|" + String.join("|", column(2)) + ")");
    List<String> found = new ArrayList<>();
    for (Path file : RepositoryFiles.sources()) {
      if (file.toString().endsWith(".md") || file.toString().endsWith("api.yaml")) {
        forbidden
            .matcher(withoutVersionTable(file))
            .results()
            .forEach(match -> found.add(ROOT.relativize(file) + ": " + match.group()));
      }
    }

    assertThat(found).as("names to replace with a version number, such as 0.2.0").isEmpty();
  }

  @Test
  void shouldCiteCommitsOnlyInResultsAndTableOfVersions() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : RepositoryFiles.sources()) {
      if (file.toString().endsWith(".md") && !PAGES_WITH_COMMITS.contains(file)) {
        commits(withoutVersionTable(file))
            .forEach(hash -> found.add(ROOT.relativize(file) + ": " + hash));
      }
    }

    assertThat(found).as("commit hashes to remove or to replace with a version number").isEmpty();
  }

  @Test
  void shouldDistinguishCommitsFromNumbersAndWords() {
    assertThat(commits("In a4d9c472, commit `33154627` or at `7456706`. | `0900961` |"))
        .containsExactly("a4d9c472", "33154627", "7456706", "0900961");
    assertThat(commits("`--messages 1000000` defaced 0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f"))
        .isEmpty();
  }

  private static List<String> commits(String text) {
    return COMMIT
        .matcher(text.replaceAll(NOT_COMMITS, ""))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private static String withoutVersionTable(Path file) {
    String text = RepositoryFiles.read(file);
    return file.equals(UPGRADE) ? TABLE_ROW.matcher(text).replaceAll("") : text;
  }

  private static List<String> column(int number) {
    return TABLE_ROW
        .matcher(RepositoryFiles.read(UPGRADE))
        .results()
        .map(row -> row.group(number))
        .toList();
  }
}
