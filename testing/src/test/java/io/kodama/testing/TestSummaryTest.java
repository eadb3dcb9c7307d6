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

class TestSummaryTest {

  private final TestSummary summary = new TestSummary();

  @TempDir private Path folder;

  @Test
  void shouldAddUpTheReportsOfSurefireAndVitest() throws IOException {
    add(
        """
        <testsuite name="RoomsIT" time="1,200.5">
          <testcase classname="RoomsIT" name="passes"/>
          <testcase classname="RoomsIT" name="throws"><error/></testcase>
          <testcase classname="RoomsIT" name="a"><skipped message="not installed: redis"/></testcase>
          <testcase classname="RoomsIT" name="b"><skipped message="not installed: redis"/></testcase>
        </testsuite>
        """);
    add(
        """
        <testsuites><testsuite name="chat.test.ts" time="2">
          <testcase classname="chat.test.ts" name="fails"><failure/></testcase>
        </testsuite></testsuites>
        """);

    assertThat(printed())
        .containsSubsequence(
            " 1200.5 s  RoomsIT",
            "    2.0 s  chat.test.ts",
            "      2 in RoomsIT (not installed: redis)",
            "  RoomsIT throws",
            "  chat.test.ts fails",
            "1 passed, 2 failed, 2 skipped");
    assertThat(summary.succeeded(false)).isFalse();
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
            "      Caused by: ENOSPC");
  }

  @Test
  void shouldListOnlyTheTwentySlowestSuites() throws IOException {
    for (int i = 1; i <= 25; i++) {
      add("<testsuite name='Suite%d' time='%d'/>".formatted(i, i));
    }

    assertThat(printed())
        .filteredOn(line -> line.contains(" s  Suite"))
        .hasSize(20)
        .startsWith("   25.0 s  Suite25")
        .endsWith("    6.0 s  Suite6");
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

  private void add(String xml) throws IOException {
    summary.add(Files.writeString(folder.resolve("TEST.xml"), xml));
  }

  private List<String> printed() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    summary.print(new PrintStream(out, true, UTF_8));
    return out.toString(UTF_8).lines().toList();
  }
}
