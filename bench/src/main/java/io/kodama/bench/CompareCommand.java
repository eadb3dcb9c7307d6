package io.kodama.bench;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.report.ResultComparison;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints two benchmark results side by side. */
@Command(
    name = "compare",
    description = "Compare two benchmark results side by side.",
    mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "A",
      description = "Path to result.json, or to the directory that contains it.")
  private Path before = Path.of("");

  @Parameters(index = "1", paramLabel = "B")
  private Path after = Path.of("");

  @Override
  public Integer call() throws IOException {
    ResultComparison comparison =
        new ResultComparison(BenchmarkResult.read(before), BenchmarkResult.read(after));
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.print(comparison.toText());
    out.flush();
    return 0;
  }
}
