package io.kodama.app;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.ProcessSession;
import io.kodama.platform.operations.ProcessSample;
import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.Release;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evidence of a process that runs the previous release. A process leaves two traces: its database
 * sessions, which outlast a pause and a Redis outage, and its samples in Redis, which outlast a
 * database failover.
 *
 * @param source the process ID or client address, for administrators
 */
public record OldProcess(Release release, String source) {

  public static List<OldProcess> fromSessions(Database database) {
    return onlyOld(
        ProcessSession.list(database).stream()
            .map(
                session ->
                    new OldProcess(
                        Release.of(session.name()),
                        "a database connection from " + session.address())));
  }

  public static List<OldProcess> fromSamples(List<ProcessSample> samples) {
    return onlyOld(
        samples.stream()
            .map(ProcessSample::identity)
            .map(process -> new OldProcess(Release.of(process.version()), process.processId())));
  }

  private static List<OldProcess> onlyOld(Stream<OldProcess> processes) {
    return processes.filter(process -> process.release != Release.CURRENT).toList();
  }

  static Release oldest(List<OldProcess> processes) {
    return processes.stream()
        .map(OldProcess::release)
        .min(Comparator.naturalOrder())
        .orElse(Release.CURRENT);
  }

  /** Names the processes and the features that wait for them. */
  public static String describe(List<OldProcess> processes) {
    ClusterVersions versions = new ClusterVersions();
    versions.setOldest(oldest(processes));
    List<String> waiting = versions.waitingFeatures(Features.GATES);
    return processes.isEmpty()
        ? "All processes run " + Release.CURRENT + " or later, and all features are on."
        : "Not upgraded yet: %s. Waiting features: %s."
            .formatted(
                processes.stream()
                    .map(old -> old.source + " (" + old.release + ")")
                    .collect(Collectors.joining(", ")),
                waiting.isEmpty() ? "none" : String.join(", ", waiting));
  }
}
