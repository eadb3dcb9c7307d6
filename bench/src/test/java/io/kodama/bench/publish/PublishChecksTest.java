package io.kodama.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.local.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublishChecksTest {
  @TempDir Path root;

  @Test
  void shouldWaitForLoadToSettle() {
    Iterator<Double> samples = List.of(1.0, 0.4, 0.02).iterator();

    PublishChecks.awaitIdle(samples::next);

    assertThat(samples).isExhausted();
  }

  @Test
  void shouldRejectBusyMachine() {
    assertThatThrownBy(() -> PublishChecks.awaitIdle(() -> 0.2)).hasMessageContaining("busy");
  }

  @Test
  void shouldRejectOutputInManual() throws IOException {
    Repository repository = new Repository(root);
    Files.createSymbolicLink(root.resolve("link"), Files.createDirectory(root.resolve("docs")));

    for (String out : List.of("docs", "docs/new/folder", "other/../docs", "link/new")) {
      assertThatThrownBy(() -> PublishChecks.outsideManual(repository, root.resolve(out)))
          .hasMessageContaining("outside docs/");
    }
    assertThat(PublishChecks.outsideManual(repository, root.resolve("docs2"))).hasFileName("docs2");
  }

  @Test
  void shouldAllowOnlyGeneratedFilesToDifferFromCommit() throws IOException {
    git("init");
    git(
        "-c user.name=Test -c user.email=test@example.com commit --no-gpg-sign --allow-empty -m first");
    Repository repository = new Repository(root);
    String commit = repository.resolve("HEAD");
    Path charts =
        Files.createDirectories(root.resolve(PublishChecks.DESTINATION + ResultsPage.CHARTS));
    Files.createFile(charts.resolve("chart.svg"));
    Files.createFile(charts.resolveSibling(ResultsPage.FILE));
    PublishChecks.requireCleanTree(repository, commit);

    assertThatThrownBy(() -> PublishChecks.requireCleanTree(repository, "other"))
        .hasMessageContaining("HEAD moved");
    Files.createFile(root.resolve("New.java"));
    assertThatThrownBy(() -> PublishChecks.requireCleanTree(repository, commit))
        .hasMessageContaining("New.java");
  }

  private void git(String arguments) throws IOException {
    Process git =
        new ProcessBuilder(("git " + arguments).split(" ")).directory(root.toFile()).start();
    assertThat(git.onExit().join().exitValue()).isZero();
  }
}
