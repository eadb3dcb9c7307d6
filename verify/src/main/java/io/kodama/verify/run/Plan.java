package io.kodama.verify.run;

import io.kodama.local.ServerProgram;
import io.kodama.verify.fault.FaultKind;
import java.nio.file.Path;
import java.util.List;

/**
 * What a run is to be.
 *
 * @param seconds for how long people talk and trouble comes
 * @param rate messages a second
 * @param users at least 8
 * @param cassandraNodes 1 or 3; 0 where PostgreSQL keeps all messages
 * @param faults the kinds that may come
 * @param out where logs and results go
 */
public record Plan(
    ServerProgram program,
    int seconds,
    double rate,
    int users,
    long seed,
    int cassandraNodes,
    List<FaultKind> faults,
    Path out) {

  public Plan {
    faults = List.copyOf(faults);
  }
}
