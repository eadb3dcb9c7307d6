package io.kodama.verify.run;

import io.kodama.verify.check.Verdict;
import io.kodama.verify.check.VerdictFormatter;
import io.kodama.verify.fault.FaultKind;
import io.kodama.verify.fault.FaultResult;
import io.kodama.verify.fault.FaultSummary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the result files: {@code verdicts.txt} with the evidence, and {@code reliability.md},
 * which is a template filled with the run's tables.
 */
final class RunReport {

  private final RunConfig plan;
  private final RunResult result;

  RunReport(RunConfig plan, RunResult result) {
    this.plan = plan;
    this.result = result;
  }

  /** Writes the files and returns the verdicts as text. */
  List<String> write(Path log, String command, String machine) throws IOException {
    List<String> verdicts = new ArrayList<>(VerdictFormatter.format(result.verdicts(), log));
    verdicts.add(result.summary(plan.seed()));
    Files.write(plan.out().resolve("verdicts.txt"), verdicts);
    Files.writeString(
        plan.out().resolve("reliability.md"),
        template()
            .replace("@COMMAND@", command)
            .replace("@MACHINE@", machine)
            .replace("@TOTALS@", result.summary(plan.seed()))
            .replace("@HELD_BACK@", "%,d".formatted(result.skipped()))
            .replace("@GUARANTEES@", guaranteeTable())
            .replace("@FAULTS@", faultTable()));
    return verdicts;
  }

  private static String template() throws IOException {
    try (InputStream in = RunReport.class.getResourceAsStream("reliability.md.template")) {
      if (in == null) {
        throw new IOException("The template of reliability.md is missing from the JAR");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String guaranteeTable() {
    StringBuilder table =
        new StringBuilder(
            """
            | guarantee | outcome | checked | note |
            |---|---|---:|---|
            """);
    for (Verdict verdict : result.verdicts()) {
      table.append(
          "| %s | %s | %,d | %s |%n"
              .formatted(
                  verdict.guarantee(),
                  verdict.passed()
                      ? "held"
                      : "**broken %,d times**".formatted(verdict.violations()),
                  verdict.checked(),
                  verdict.note()));
    }
    return table.toString();
  }

  private String faultTable() {
    StringBuilder table =
        new StringBuilder(
            """
            | fault | description | injected | recovery, isolated | recovery, overlapping (worst) | restart time | goal |
            |---|---|---:|---:|---:|---:|---|
            """);
    for (FaultKind kind : plan.faults()) {
      List<FaultResult> outcomes =
          result.outcomes().stream().filter(outcome -> outcome.kind() == kind).toList();
      table.append(FaultSummary.of(kind, outcomes, result.outcomes()).row()).append('\n');
    }
    return table.toString();
  }
}
