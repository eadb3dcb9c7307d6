package io.kodama.bench.publish;

import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.target.MachineTicks;
import io.kodama.local.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;

/**
 * The checks that keep unreliable figures out of the manual. Each throws {@link ScenarioException}.
 */
final class PublishChecks {
  static final String DESTINATION = "docs/internals/";

  private static final double MAX_BUSY_SHARE = 0.1;
  private static final int MAX_SAMPLES = 20;
  private static final Duration SAMPLE_TIME = Duration.ofSeconds(3);

  private PublishChecks() {}

  /** Requires that the working tree equals a commit, except for the generated files. */
  static void requireCleanTree(Repository repository, String commit) throws IOException {
    if (!repository.resolve("HEAD").equals(commit)) {
      throw new ScenarioException(
          "HEAD moved during the run. To resume, check out " + commit + ".");
    }
    String changes =
        repository.changesExcept(DESTINATION + ResultsPage.FILE, DESTINATION + ResultsPage.CHARTS);
    if (!changes.isEmpty()) {
      throw new ScenarioException(
          "The working tree has changes. Commit or stash them:\n" + changes);
    }
  }

  /** Waits for an idle machine. Samples CPU time, because the load average lags by minutes. */
  static void awaitIdle() {
    awaitIdle(
        () -> {
          MachineTicks before = MachineTicks.read();
          ScenarioContext.pause(SAMPLE_TIME);
          return MachineTicks.read().busySince(before);
        });
  }

  static void awaitIdle(DoubleSupplier busyShare) {
    if (DoubleStream.generate(busyShare)
        .limit(MAX_SAMPLES)
        .noneMatch(busy -> busy <= MAX_BUSY_SHARE)) {
      throw new ScenarioException(
          "The machine stays more than %.0f%% busy. Stop other programs, and run the command again."
              .formatted(100 * MAX_BUSY_SHARE));
    }
  }

  /**
   * Returns the real path of an output directory, which need not exist and must not be in the
   * manual.
   */
  static Path outsideManual(Repository repository, Path out) throws IOException {
    Path real = realPath(out.toAbsolutePath().normalize());
    if (real.startsWith(realPath(repository.root().resolve("docs")))) {
      throw new ScenarioException(
          "--out must be outside docs/, which receives only complete results.");
    }
    return real;
  }

  private static Path realPath(Path path) throws IOException {
    Path parent = path.getParent();
    return parent == null || Files.exists(path)
        ? path.toRealPath()
        : realPath(parent).resolve(path.getFileName());
  }
}
