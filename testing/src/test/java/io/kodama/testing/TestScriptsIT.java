package io.kodama.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the queue and the test selection in {@code scripts/testing}. */
class TestScriptsIT {

  @TempDir private Path folder;

  @Test
  void shouldRunTwoStepsAtOnceButNotTwoWithTheSameLock() throws Exception {
    // The first and third steps wait for each other, so the free slot must skip the second.
    List<String> output =
        run(
            """
            mkfifo pipe
            enqueue first - cluster 0 cat pipe
            enqueue second - cluster 0 has_passed first
            enqueue third - - 0 sh -c 'echo >pipe'
            enqueue last - alone 0 eval 'has_passed second && has_passed third'
            run_queue && echo passed
            """);

    assertThat(output).containsSubsequence("started  third", "started  second", "passed");
  }

  @Test
  void shouldOpenAThirdSlotAfterAStep() throws Exception {
    List<String> output =
        run(
            """
            mkfifo left right
            third_slot_after=build
            enqueue build - - 0 true
            enqueue first - - 0 cat left
            enqueue second - - 0 cat right
            enqueue third - - 0 eval 'tee left right </dev/null && has_passed build'
            run_queue && echo passed
            """);

    assertThat(output).endsWith("passed");
  }

  @Test
  void shouldSkipOnlyTheStepsThatNeedAFailedStep() throws Exception {
    List<String> output =
        run(
            """
            enqueue build - - 0 exit 3
            enqueue tests build - 0 true
            enqueue lint - alone 0 true
            run_queue || echo failed
            """);

    assertThat(output).contains("not run  tests: needs build", "failed");
    assertThat(Step.readAll(folder))
        .extracting(Step::name, Step::status)
        .containsExactly(tuple("build", 3), tuple("lint", 0));
  }

  @Test
  void shouldPrintTheErrorsOfMavenAndTheEndOfAnyOtherLog() throws Exception {
    List<String> output =
        run(
            """
            fail() { printf '%s\\n' "$@" && false; }
            enqueue java - alone 0 fail '[INFO] Scanning for projects...' '[ERROR] RoomsIT' '[INFO] Total time'
            enqueue browser - alone 0 fail '[ERROR] a bot lost its connection' '1 failed: chat.test.ts'
            run_queue || echo failed
            """);

    assertThat(output)
        .containsSubsequence("[ERROR] RoomsIT", "1 failed: chat.test.ts", "failed")
        .doesNotContain("[INFO] Total time");
  }

  @Test
  void shouldFailIfOneRepetitionFails() throws Exception {
    assertThat(run("repeat=3; suite flaky - - 0 test != flaky-2; run_queue || echo failed"))
        .endsWith("failed");
    assertThat(Step.readAll(folder)).extracting(Step::status).containsExactly(0, 1, 0);
  }

  @Test
  void shouldSelectTheJavaAndBrowserTestsOfAFeature() throws Exception {
    List<String> output =
        run(
            """
            mkdir -p server/src/test/java/linkpreviews web/e2e/test
            touch server/src/test/java/{linkpreviews/FetchIT,LinkPreviewTest,RoomsIT}.java
            touch web/e2e/test/{link-preview,rooms}.test.ts
            echo 'test.describe("link previews", () => {' >web/e2e/test/embeds.test.ts
            has_tier() { true; }
            matching_files linkpreviews
            """);

    assertThat(output)
        .containsExactlyInAnyOrder(
            "server/src/test/java/linkpreviews/FetchIT.java",
            "server/src/test/java/LinkPreviewTest.java",
            "web/e2e/test/link-preview.test.ts",
            "web/e2e/test/embeds.test.ts");
  }

  @Test
  void shouldFindThePackagesThatDifferFromUpstream() throws Exception {
    List<String> output =
        run(
            """
            export GIT_CONFIG_GLOBAL=/dev/null
            commit() { git add . && git -c user.name=Test -c user.email=test@example.com commit -qm test; }
            git init -q -b main && mkdir a b c && touch {a,b,c}/Old.java pom.xml && commit
            java_packages changed || echo no upstream
            git clone -q . clone && cd clone
            mkdir d && touch d/Committed.java && commit
            echo >a/Old.java && touch b/New.java
            java_packages changed && java_packages unchanged
            echo >pom.xml
            java_packages changed || echo new configuration
            """);

    assertThat(output)
        .containsExactly("no upstream", ".*/(a|b|d)/[^/]*", ".*/(c)/[^/]*", "new configuration");
  }

  @Test
  void shouldRunChangedBrowserTestsInSlowModeUnlessTheSystemTierHasTooMany() throws Exception {
    List<String> output =
        run(
            """
            export GIT_CONFIG_GLOBAL=/dev/null
            commit() { git add . && git -c user.name=Test -c user.email=test@example.com commit -qm test; }
            git init -q -b main && mkdir -p scripts web/e2e/test && echo : >scripts/programs && chmod +x scripts/programs
            for name in edited deleted same model; do echo $name >web/e2e/test/$name.test.ts; done && commit
            has_tier() { [ "$1" = "$tier" ]; }
            suite() { echo "$# ${*:6:3}"; }
            tier=system && queue_changed_browser_tests
            git clone -q . clone && cd clone && queue_changed_browser_tests
            (cd web/e2e/test && rm deleted.test.ts && echo | tee {edited,model,new}.test.ts >helper.ts)
            queue_changed_browser_tests
            touch web/e2e/test/{x1,x2,x3,x4}.test.ts && queue_changed_browser_tests | cut -d, -f1
            tier=default && queue_changed_browser_tests | cut -c1-2
            """);

    assertThat(output)
        .containsExactly(
            "7 e2e/test/edited.test.ts e2e/test/new.test.ts", "Slow mode is left out", "11");
  }

  @Test
  void shouldLeaveOutSystemTestsOnlyInAShortRun() throws Exception {
    String queue =
        """
        repeat=1 package=false
        has() { true; }
        suite() { [[ $* != *short-excludes* ]] || echo "$1"; }
        queue_system_tier
        """;

    assertThat(run("short=false; " + queue)).isEmpty();
    assertThat(run("short=true; " + queue))
        .containsExactly(
            "server-system", "browser-system", "java-cluster", "server-platform", "other-system");
  }

  @Test
  void shouldGiveEachRepetitionAnotherSeedUnlessOneIsNamed() throws Exception {
    assertThat(run("slow_seed slow; slow_seed slow-2; seed=42; slow_seed slow-2"))
        .containsExactly("1", "2", "42");
  }

  private List<String> run(String script) throws Exception {
    String setup = "set -euo pipefail; logs=.; for file in \"$0\"/*.sh; do . \"$file\"; done\n";
    Process bash =
        new ProcessBuilder(
                "bash", "-c", setup + script, Path.of("../scripts/testing").toRealPath().toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(bash.getInputStream().readAllBytes(), UTF_8);
    assertThat(bash.waitFor()).as(output).isZero();
    return output.lines().toList();
  }
}
