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
class ReleaseListTest {

  private static final String CALL = "POST /rooms";

  @TempDir private Path folder;

  @Test
  void shouldFindWhatIsGoneAndMindNothingNew() {
    SortedMap<String, List<String>> then =
        new TreeMap<>(Map.of("run", List.of("--port", "--demo"), "keys", List.of()));
    SortedMap<String, List<String>> now =
        new TreeMap<>(Map.of("run", List.of("--demo", "--new"), "new", List.of()));

    assertThat(ReleaseList.faults(then, now, ReleaseList.SAME_LINES))
        .containsExactly("keys is gone", "run: --port");
  }

  @Test
  void shouldTakeAChangeOnlyWithItsReason() throws IOException {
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

    assertThat(ReleaseList.read(file))
        .containsEntry("one", List.of("default 2"))
        .containsEntry("two", List.of("now default 2"));
  }

  @Test
  void shouldLetClientsSendWhatTheySent() {
    List<String> then = List.of("takes name?: string up to 100", "takes type: string of a|b");

    assertThat(faults(then, "takes name?: null|string up to 200", "takes type?: string of a|b|c"))
        .isEmpty();
    assertThat(faults(then, "takes name: string up to 99", "takes type: string of a")).hasSize(2);
    assertThat(faults(then, "takes name?: string", "takes type: string", "takes colour: string"))
        .containsExactly("needs what nobody sent then, colour: string");
    assertThat(faults(List.of("takes limit?: integer, else 50"), "takes limit?: integer, else 20"))
        .hasSize(1);
  }

  @Test
  void shouldMindOnlyWhatHasToBeSentAlsoWithinOtherFields() {
    List<String> then = List.of("takes rooms: array", "takes rooms[]: object");

    assertThat(
            faults(then, "takes rooms: array", "takes rooms[]: object", "takes rooms[].id: string"))
        .containsExactly("needs what nobody sent then, rooms[].id: string");
    assertThat(
            faults(
                List.of(),
                "takes buttons?: array",
                "takes buttons[]: object",
                "takes buttons[].id: string"))
        .isEmpty();
    assertThat(faults(List.of(), "takes buttons: array", "takes buttons[].id: string"))
        .containsExactly("needs what nobody sent then, buttons: array");
  }

  @Test
  void shouldLetClientsFindWhatTheyFound() {
    List<String> then = List.of("gives name: string", "gives at?: null|string");

    assertThat(faults(then, "gives name: string", "gives at: string", "gives colour: string"))
        .isEmpty();
    assertThat(faults(then, "gives name?: string", "gives at?: integer|null")).hasSize(2);
    assertThat(faults(then, "gives name: null|string"))
        .containsExactly(
            "gives at?: null|string (today: not there)",
            "gives name: string (today: name: null|string)");
  }

  @Test
  void shouldFindAnAnswerThatIsNoLongerGiven() {
    assertThat(faults(List.of("answers: 200, 201"), "answers: 200, 201, 202")).isEmpty();
    assertThat(faults(List.of("answers: 200, 201"), "answers: 201")).hasSize(1);
  }

  private static List<String> faults(List<String> then, String... now) {
    return new FieldLines().faults(CALL, then, List.of(now));
  }
}
