package io.kodama.bench.scenario;

import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.ResourceUsage;
import io.kodama.local.ClusterComponent;
import io.kodama.local.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Measures the startup time and the idle memory of an embedded server with an empty database. */
public final class IdleScenario implements Scenario {

  private static final int RESTARTS = 3;
  private static final int DEFAULT_SECONDS = 60;

  /** Creates a class archive at the first shutdown, as {@code ./kodama run} does. */
  @Override
  public ServerProgram program(Path jar, Path folder) {
    return new ServerProgram(
        List.of(
            "-XX:+AutoCreateSharedArchive",
            "-XX:SharedArchiveFile=" + folder.resolve("kodama.jsa"),
            "-jar",
            jar.toAbsolutePath().toString()));
  }

  @Override
  public ScenarioResult run(ScenarioContext run) {
    if (run.target().servers().size() != 1) {
      throw new ScenarioException("The idle scenario requires --embedded.");
    }
    ClusterComponent server = run.target().servers().getFirst();
    double[] startups = new double[RESTARTS];
    for (int i = 0; i < RESTARTS; i++) {
      run.reportProgress("restarting the server");
      server.stop();
      long start = System.nanoTime();
      server.launch();
      server.awaitReady();
      startups[i] = (System.nanoTime() - start) / 1e9;
    }
    Arrays.sort(startups);
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    run.reportProgress("idling for %d s".formatted(seconds));
    ScenarioContext.pause(Duration.ofSeconds(seconds));
    ResourceUsage usage = run.target().resourceUsage();
    return new ScenarioResult(
        List.of(
            ResultMetric.minimized("startup", "startup", startups[RESTARTS / 2], "s"),
            ResultMetric.minimized(
                "memory",
                "memory with PostgreSQL after %d s".formatted(seconds),
                usage.server().plus(usage.postgres()).pssBytes() / 1e6,
                "MB")),
        List.of(),
        List.of(),
        run.reconcile(),
        List.of());
  }

  @Override
  public List<String> methodNotes() {
    return List.of(
        "Startup is the median of %d restarts, from launch to readiness.".formatted(RESTARTS),
        "Memory is the proportional set size (PSS) of the server and PostgreSQL.");
  }
}
