package io.kodama.verify.run;

import io.kodama.verify.check.Evidence;
import io.kodama.verify.check.Verdict;
import io.kodama.verify.fault.FaultKind;
import io.kodama.verify.fault.Outcome;
import io.kodama.verify.fault.Outcomes;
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
final class Report {

  private final Plan plan;
  private final Result result;

  Report(Plan plan, Result result) {
    this.plan = plan;
    this.result = result;
  }

  /** Writes the files and returns the verdicts as text. */
  List<String> write(Path log, String command, String machine) throws IOException {
    List<String> verdicts = new ArrayList<>(Evidence.text(result.verdicts(), log));
    verdicts.add(result.line(plan.seed()));
    Files.write(plan.out().resolve("verdicts.txt"), verdicts);
    Files.writeString(
        plan.out().resolve("reliability.md"),
        template()
            .replace("@COMMAND@", command)
            .replace("@MACHINE@", machine)
            .replace("@TOTALS@", result.line(plan.seed()))
            .replace("@HELD_BACK@", "%,d".formatted(result.heldBack()))
            .replace("@PROMISES@", promises())
            .replace("@FAULTS@", faults()));
    return verdicts;
  }

  private static String template() throws IOException {
    try (InputStream in = Report.class.getResourceAsStream("reliability.md.template")) {
      if (in == null) {
        throw new IOException("the template of reliability.md is not in the jar");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String promises() {
    StringBuilder table =
        new StringBuilder(
            """
            | promise | outcome | checked | note |
            |---|---|---:|---|
            """);
    for (Verdict verdict : result.verdicts()) {
      table.append(
          "| %s | %s | %,d | %s |%n"
              .formatted(
                  verdict.promise(),
                  verdict.held() ? "held" : "**broken %,d times**".formatted(verdict.broken()),
                  verdict.checked(),
                  verdict.note()));
    }
    return table.toString();
  }

  private String faults() {
    StringBuilder table =
        new StringBuilder(
            """
            | fault | what | done | recovery, by itself | among others, worst | what was killed took itself | goal |
            |---|---|---:|---:|---:|---:|---|
            """);
    for (FaultKind kind : plan.faults()) {
      List<Outcome> outcomes =
          result.outcomes().stream().filter(outcome -> outcome.kind() == kind).toList();
      table.append(Outcomes.of(kind, outcomes, result.outcomes()).row()).append('\n');
    }
    return table.toString();
  }
}
