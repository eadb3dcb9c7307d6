package io.kodama.core.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.docs.GeneratedPage;
import io.kodama.docs.ServerConstants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The manual and the web app list exactly the actions of the server. */
class AuditReferenceTest {

  private static final Path ADMIN = Path.of("../web/app/src/features/admin");
  private static final List<String> ACTIONS =
      ServerConstants.ofType(AuditAction.class).stream()
          .distinct()
          .map(AuditAction::id)
          .sorted()
          .toList();

  @Test
  void shouldListEveryActionInTheWebApp() throws IOException {
    String source =
        """
        // Generated from the server. Update with: ./kodama test reference -Dkodama.docs.write=true

        /** The known audit log actions. A newer server may report others. */
        export const ACTIONS = [
        %s] as const;
        """
            .formatted(
                ACTIONS.stream().map("  \"%s\",\n"::formatted).collect(Collectors.joining()));

    assertThat(ACTIONS).doesNotHaveDuplicates();
    GeneratedPage.assertWholeFileCurrent(ADMIN.resolve("audit/actions.ts"), source);
  }

  @Test
  void shouldListEveryActionWithBothLabelsInTheManual() throws IOException {
    StringBuilder table = new StringBuilder("\n| Action | English | Japanese |\n|---|---|---|\n");
    for (String action : ACTIONS) {
      table.append(
          "| `%s` | %s | %s |\n"
              .formatted(action, label(action, "en.json"), label(action, "ja.json")));
    }

    GeneratedPage.assertCurrent("audit-actions.md", table.toString());
  }

  private static String label(String action, String file) throws IOException {
    Matcher label =
        Pattern.compile("\"audit\\." + action + "\":\\s+\"(.+)\"")
            .matcher(Files.readString(Path.of("../locales/catalogs", file)));
    assertThat(label.find()).as("%s has the text audit.%s", file, action).isTrue();
    return label.group(1);
  }
}
