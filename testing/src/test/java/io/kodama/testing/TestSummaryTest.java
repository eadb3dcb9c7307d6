package io.kodama.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestSummaryTest {

  private final TestSummary summary = new TestSummary();

  @TempDir private Path folder;

  @Test
  void shouldAddUpTheReportsOfSurefireAndVitest() throws IOException {
    add(
        """
        <testsuite name="RoomsIT" time="1,200.5">
          <testcase classname="RoomsIT" name="passes" time="1,000"/>
          <testcase classname="RoomsIT" name="throws"><error>disk full</error></testcase>
          <testcase classname="RoomsIT" name="a"><skipped message="not installed: redis"/></testcase>
          <testcase classname="RoomsIT" name="b"><skipped message="not installed: redis"/></testcase>
        </testsuite>
        """);
    add(
        """
        <testsuites><testsuite name="chat.test.ts" time="2">
          <testcase classname="chat.test.ts" name="fails"><failure>timeout</failure></testcase>
        </testsuite></testsuites>
        """);

    assertThat(printed())
        .containsSubsequence(
            " 1200.5 s  RoomsIT (setup 200.5 s)",
            "    2.0 s  chat.test.ts (setup 2.0 s)",
            "      2 in RoomsIT (not installed: redis)",
            "  RoomsIT throws: disk full",
            "  chat.test.ts fails: timeout",
            "1 passed, 2 failed, 2 skipped");
    assertThat(summary.succeeded(false)).isFalse();
  }

  @Test
  void shouldOmitTheHeadingOfAPlaywrightFailure() throws IOException {
    add(
        """
        <testsuite><testcase classname="chat.test.ts" name="sends"><failure>
          [browser] › chat.test.ts:22:1 › sends ──────

            Error: timeout
                at chat.test.ts:23:5
        </failure></testcase></testsuite>
        """);

    assertThat(printed()).contains("  chat.test.ts sends: Error: timeout");
  }

  @Test
  void shouldOmitTheAttachmentsOfAPlaywrightFailure() throws IOException {
    add(
        """
        <testsuite><testcase classname="chat.test.ts" name="sends"><failure>Error: timeout
        attachment #1: page (image/png) ───
        traces/page-1.png
        ───
        attachment #2: notices (text/plain) ───
        Notices on page 1: ["Offline"]
        Error Context: traces/error-context.md
        traces/trace.zip
        Usage:
        npx playwright show-trace traces/trace.zip
        </failure></testcase></testsuite>
        """);

    assertThat(printed())
        .containsSequence(
            "      Error: timeout",
            "      Notices on page 1: [\"Offline\"]",
            "      npx playwright show-trace traces/trace.zip");
  }

  @Test
  void shouldPrintTheCauseOfAFailure() throws IOException {
    add(
        """
        <testsuite><testcase classname="RoomsIT" name="throws"><error>IOException: disk full
        \tat java.base/java.nio.file.Files.write(Files.java:1)
        \tat io.kodama.RoomsIT.throws(RoomsIT.java:2)
        Caused by: ENOSPC</error></testcase></testsuite>
        """);

    assertThat(printed())
        .containsSequence(
            "  RoomsIT throws",
            "      IOException: disk full",
            "      \tat io.kodama.RoomsIT.throws(RoomsIT.java:2)",
            "      Caused by: ENOSPC")
        .contains("  RoomsIT throws: IOException: disk full Caused by: ENOSPC");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 15, 16, 100})
  void shouldNameEveryFailedSuiteAndItsCauseInTheLastLines(int suites) throws IOException {
    for (int i = 0; i < suites; i++) {
      String test =
          "<testcase classname='Suite%d' name='a'><error>cause\n%d.%s</error></testcase>"
              .formatted(i, i, "\n\tat io.kodama.Frame".repeat(50));
      add("<testsuite>" + test + test + "</testsuite>");
    }

    String end = String.join("\n", printed().reversed().subList(0, 35));

    for (int i = 0; i < suites; i++) {
      assertThat(end).containsPattern("Suite%d a( and 1 more)?: cause %d\\.".formatted(i, i));
    }
  }

  @Test
  void shouldPrintTheExcessOverACpuBudgetWithoutFailing() throws IOException {
    add("<testsuite><testcase/></testsuite>");
    addSteps("slow 0 9 10 5 12\nquick 0 2 1 1 12\nunbounded 0 9 10 5 0\n");

    assertThat(printed())
        .containsSequence(
            "      9 s     15 s CPU  slow (3 s over its CPU budget)",
            "      2 s      2 s CPU  quick",
            "      9 s     15 s CPU  unbounded");
    assertThat(summary.succeeded(true)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[WARNING] src/Room.java:[1,2] [UnusedMethod] Method 'a' is never used.",
        "[ERROR] Failed to execute goal spotless:check",
        "In scripts/test line 3:",
        ".github/workflows/ci.yml:3:1: unexpected key",
        "src/room.ts(1,2): error TS2322: wrong type",
        "app/src/room.ts:1:2 lint/style/useConst",
        "The package check failed: the service has restarted"
      })
  void shouldFindTheCauseOfAFailedStepInItsLog(String error) throws IOException {
    add("<testsuite><testcase/></testsuite>");
    Files.writeString(folder.resolve("check.log"), "progress\n" + error + "\nmore".repeat(50));
    addSteps("check 1 0 0 0 0\n");

    assertThat(printed()).contains("  check step: " + error + " more more");
    assertThat(summary.succeeded(false)).isFalse();
  }

  @Test
  void shouldListOnlyTheTwentySlowestSuites() throws IOException {
    for (int i = 1; i <= 25; i++) {
      add("<testsuite name='Suite%d' time='%d'/>".formatted(i, i));
    }

    assertThat(printed())
        .filteredOn(line -> line.contains(" s  Suite"))
        .hasSize(20)
        .startsWith("   25.0 s  Suite25 (setup 25.0 s)")
        .endsWith("    6.0 s  Suite6 (setup 6.0 s)");
  }

  @Test
  void shouldFailIfNoTestRan() {
    assertThat(summary.succeeded(false)).isFalse();
  }

  @Test
  void shouldFailOnSkippedTestsOnlyIfAsked() throws IOException {
    add("<testsuite><testcase/><testcase><skipped/></testcase></testsuite>");

    assertThat(summary.succeeded(false)).isTrue();
    assertThat(summary.succeeded(true)).isFalse();
  }

  @Test
  void shouldRejectATruncatedReport() {
    assertThatIOException().isThrownBy(() -> add("<testsuite>")).withMessageContaining("TEST.xml");
  }

  private void addSteps(String lines) throws IOException {
    Files.writeString(folder.resolve("steps.txt"), lines);
    summary.addSteps(folder);
  }

  private void add(String xml) throws IOException {
    summary.add(Files.writeString(folder.resolve("TEST.xml"), xml));
  }

  private List<String> printed() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    summary.print(new PrintStream(out, true, UTF_8));
    return out.toString(UTF_8).lines().toList();
  }
}
