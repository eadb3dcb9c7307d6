package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which changes count as compatible. */
class CompatibilityListTest {

  private static final String CALL = "POST /rooms";

  @TempDir private Path folder;

  @Test
  void shouldReportRemovalsAndAllowAdditions() {
    SortedMap<String, List<String>> released =
        new TreeMap<>(Map.of("run", List.of("--port", "--demo"), "keys", List.of()));
    SortedMap<String, List<String>> current =
        new TreeMap<>(Map.of("run", List.of("--demo", "--new"), "new", List.of()));

    assertThat(CompatibilityList.violations(released, current, CompatibilityList.SAME_LINES))
        .containsExactly("keys is gone", "run: --port");
  }

  @Test
  void shouldAcceptChangeOnlyWithReason() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("list.txt"),
            """
            # ports
            one
              default 1
              now default 2
              because 1 was taken
            two
              default 1
              now default 2
            """);

    assertThat(CompatibilityList.read(file))
        .containsEntry("one", List.of("default 2"))
        .containsEntry("two", List.of("now default 2"));
  }

  @Test
  void shouldRequireOldRequestsToStayValid() {
    List<String> released = List.of("takes name?: string up to 100", "takes type: string of a|b");

    assertThat(
            violations(
                released, "takes name?: null|string up to 200", "takes type?: string of a|b|c"))
        .isEmpty();
    assertThat(violations(released, "takes name: string up to 99", "takes type: string of a"))
        .hasSize(2);
    assertThat(
            violations(
                released, "takes name?: string", "takes type: string", "takes colour: string"))
        .containsExactly("needs what nobody sent then, colour: string");
    assertThat(
            violations(List.of("takes limit?: integer, else 50"), "takes limit?: integer, else 20"))
        .hasSize(1);
  }

  @Test
  void shouldReportOnlyNewRequiredFieldsOfExistingParents() {
    List<String> released = List.of("takes rooms: array", "takes rooms[]: object");

    assertThat(
            violations(
                released,
                "takes rooms: array",
                "takes rooms[]: object",
                "takes rooms[].id: string"))
        .containsExactly("needs what nobody sent then, rooms[].id: string");
    assertThat(
            violations(
                List.of(),
                "takes buttons?: array",
                "takes buttons[]: object",
                "takes buttons[].id: string"))
        .isEmpty();
    assertThat(violations(List.of(), "takes buttons: array", "takes buttons[].id: string"))
        .containsExactly("needs what nobody sent then, buttons: array");
  }

  @Test
  void shouldRequireOldResponseFieldsToRemain() {
    List<String> released = List.of("gives name: string", "gives at?: null|string");

    assertThat(
            violations(released, "gives name: string", "gives at: string", "gives colour: string"))
        .isEmpty();
    assertThat(violations(released, "gives name?: string", "gives at?: integer|null")).hasSize(2);
    assertThat(violations(released, "gives name: null|string"))
        .containsExactly(
            "gives at?: null|string (today: not there)",
            "gives name: string (today: name: null|string)");
  }

  @Test
  void shouldReportRemovedStatusCode() {
    assertThat(violations(List.of("answers: 200, 201"), "answers: 200, 201, 202")).isEmpty();
    assertThat(violations(List.of("answers: 200, 201"), "answers: 201")).hasSize(1);
  }

  private static List<String> violations(List<String> released, String... current) {
    return new FieldCompatibility().violations(CALL, released, List.of(current));
  }
}
