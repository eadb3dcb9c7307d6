package io.kodama.bench.publish;

import com.sun.management.OperatingSystemMXBean;
import io.kodama.bench.scenario.ScenarioException;
import io.kodama.bench.scenario.ScenarioProcess;
import io.kodama.bench.target.MachineInfo;
import io.kodama.local.Repository;
import io.kodama.local.Subprocess;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs the parts that have no result yet, and updates the manual when all have one. */
@Command(
    name = "publish",
    description = "Measure the published benchmarks, and write their page and charts.",
    footer = {
      "",
      "Needs Linux, a clean checkout and an idle machine. Run it again to resume.",
      "When all parts are complete, it replaces docs/internals/benchmark-results.md."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpWidth = 100)
public final class PublishCommand implements Callable<Integer> {

  /** The working tree's server. The launcher builds it and sets the property. */
  private final Path jar =
      Path.of(System.getProperty("kodama.server.jar", "server/target/kodama.jar")).toAbsolutePath();

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--parts",
      split = ",",
      paramLabel = "PART",
      completionCandidates = PartNames.class,
      description =
          "Measure only these parts, even if they are complete: ${COMPLETION-CANDIDATES}.")
  private final List<String> selected = new ArrayList<>();

  @Option(
      names = "--smoke",
      description = "Test the command with tiny loads, in any working tree. Writes only to --out.")
  private boolean smoke;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Directory for the reports and a preview of the page. Default: bench-results/publish-COMMIT.")
  private @Nullable Path out;

  static final class PartNames implements Iterable<String> {
    static final List<String> ALL = PublishedPart.ALL.stream().map(PublishedPart::name).toList();

    @Override
    public Iterator<String> iterator() {
      return ALL.iterator();
    }
  }

  @Override
  public Integer call() throws IOException {
    if (!PartNames.ALL.containsAll(selected)) {
      throw new ParameterException(
          line(), "--parts accepts only " + String.join(",", PartNames.ALL) + ".");
    }
    if (smoke && out == null) {
      throw new ParameterException(line(), "--smoke requires --out.");
    }
    Repository repository = Repository.containing(Objects.requireNonNull(jar.getParent()));
    String commit = repository.resolve("HEAD");
    String shortCommit = commit.substring(0, 8);
    Path folder =
        PublishChecks.outsideManual(
            repository,
            out == null ? repository.root().resolve("bench-results/publish-" + shortCommit) : out);
    PartResults results = new PartResults(folder, conditions(shortCommit));
    List<PublishedPart> parts =
        PublishedPart.ALL.stream().map(part -> smoke ? part.smoke() : part).toList();

    requireCleanTree(repository, commit);
    boolean failed = false;
    List<String> remaining = new ArrayList<>();
    for (PublishedPart part : parts) {
      if (selected.isEmpty() ? !results.has(part) : selected.contains(part.name())) {
        measure(part, results, repository, commit);
        failed |= !results.has(part);
      }
      if (!results.has(part)) {
        remaining.add(part.name());
      }
      results.page(parts).write(folder);
    }

    if (remaining.isEmpty() && !smoke) {
      Path page = results.page(parts).write(repository.root().resolve(PublishChecks.DESTINATION));
      line().getOut().println("Published " + page);
    } else {
      line()
          .getOut()
          .printf(
              "The manual is unchanged. Remaining parts: %s. Preview: %s%n",
              remaining.isEmpty() ? "none" : String.join(",", remaining),
              folder.resolve(ResultsPage.FILE));
    }
    return failed ? 1 : 0;
  }

  /** Reports a failed part and returns. A busy machine or a changed tree ends the whole run. */
  private void measure(
      PublishedPart part, PartResults results, Repository repository, String commit)
      throws IOException {
    PrintWriter progress = line().getErr();
    progress.println(part.name() + ": ./kodama bench " + part.arguments());
    if (!smoke) {
      PublishChecks.awaitIdle();
    }
    Path folder = results.reset(part);
    Path log = folder.resolve("output.log");
    long start = System.nanoTime();
    int status = ScenarioProcess.run(part.argumentList(), jar, folder, log);
    requireCleanTree(repository, commit);
    if (status != 0) {
      progress.println(part.name() + " FAILED. " + Subprocess.describeLog(log));
      return;
    }
    try {
      results.accept(part);
      progress.printf("%s completed in %.0f s%n", part.name(), (System.nanoTime() - start) / 1e9);
    } catch (ScenarioException e) {
      progress.println(part.name() + " FAILED. " + e.getMessage());
    }
  }

  private void requireCleanTree(Repository repository, String commit) throws IOException {
    if (!smoke) {
      PublishChecks.requireCleanTree(repository, commit);
    }
  }

  private String conditions(String commit) {
    MachineInfo machine = MachineInfo.capture();
    double bytes =
        (double)
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    String options = System.getenv().getOrDefault("KODAMA_JAVA_OPTS", "");
    return (smoke ? "**Smoke test. These figures are not measurements.**\n\n" : "")
        + "- Commit: `%s`\n- Machine: %s, %d cores, %.0f GiB, %s, %s"
            .formatted(
                commit,
                machine.cpu(),
                machine.cores(),
                bytes / (1 << 30),
                machine.os(),
                machine.java())
        + (options.isBlank() ? "" : "\n- `KODAMA_JAVA_OPTS`: `" + options + "`");
  }

  private CommandLine line() {
    return Objects.requireNonNull(spec).commandLine();
  }
}
