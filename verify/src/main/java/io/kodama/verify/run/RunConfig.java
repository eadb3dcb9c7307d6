package io.kodama.verify.run;

import io.kodama.local.ServerProgram;
import io.kodama.verify.fault.FaultKind;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a run.
 *
 * @param seconds how long to generate load and inject faults
 * @param rate messages per second
 * @param users at least 8
 * @param cassandraNodes 1 or 3; 0 if PostgreSQL stores all messages
 * @param faults the kinds of fault to inject
 * @param out the directory for logs and results
 * @param checkUrl the backend that checks the messages of most groups; null for none
 */
public record RunConfig(
    ServerProgram program,
    int seconds,
    double rate,
    int users,
    long seed,
    int cassandraNodes,
    List<FaultKind> faults,
    Path out,
    @Nullable String checkUrl) {

  public RunConfig(
      ServerProgram program,
      int seconds,
      double rate,
      int users,
      long seed,
      int cassandraNodes,
      List<FaultKind> faults,
      Path out) {
    this(program, seconds, rate, users, seed, cassandraNodes, faults, out, null);
  }

  public RunConfig {
    faults = List.copyOf(faults);
  }

  RunConfig withCheck(String url) {
    return new RunConfig(program, seconds, rate, users, seed, cassandraNodes, faults, out, url);
  }
}
