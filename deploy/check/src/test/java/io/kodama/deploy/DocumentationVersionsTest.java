package io.kodama.deploy;

import static io.kodama.deploy.RepositoryFiles.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the documentation names releases by version number, except in one table. */
class DocumentationVersionsTest {

  private static final Path UPGRADE = ROOT.resolve("docs/install/upgrade.md");
  private static final Pattern TABLE_ROW =
      Pattern.compile("(?m)^\\| ([\\d.]+) \\| `([0-9a-f]{7}).*");
  private static final Pattern VERSION_HEADING = Pattern.compile("\n## (\\S+) \\(");
  private static final String VAGUE_NAME =
      "(release|data\\s+format)s?\\s\\d+\\b(?!\\.\\d)"
          + "|(earlier|older)\\s+release|releases?\\s+without";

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
        String text = RepositoryFiles.read(file);
        forbidden
            .matcher(file.equals(UPGRADE) ? TABLE_ROW.matcher(text).replaceAll("") : text)
            .results()
            .forEach(match -> found.add(ROOT.relativize(file) + ": " + match.group()));
      }
    }

    assertThat(found).as("names to replace with a version number, such as 0.2.0").isEmpty();
  }

  private static List<String> column(int number) {
    return TABLE_ROW
        .matcher(RepositoryFiles.read(UPGRADE))
        .results()
        .map(row -> row.group(number))
        .toList();
  }
}
