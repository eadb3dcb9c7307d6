package io.kodama.verify.run;

import io.kodama.local.ServerProgram;
import io.kodama.verify.fault.FaultKind;
import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of a run.
 *
 * @param seconds how long to generate load and inject faults
 * @param rate messages per second
 * @param users at least 8
 * @param cassandraNodes 1 or 3; 0 if PostgreSQL stores all messages
 * @param faults the kinds of fault to inject
 * @param out the directory for logs and results
 */
public record RunConfig(
    ServerProgram program,
    int seconds,
    double rate,
    int users,
    long seed,
    int cassandraNodes,
    List<FaultKind> faults,
    Path out) {

  public RunConfig {
    faults = List.copyOf(faults);
  }
}
