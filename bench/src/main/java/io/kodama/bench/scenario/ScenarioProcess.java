package io.kodama.bench.scenario;

import io.kodama.local.Subprocess;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a scenario in a new JVM, so that the load generator is equally cold in every run. */
public final class ScenarioProcess {

  private ScenarioProcess() {}

  /** Blocks until the scenario has ended, and returns its exit status. */
  public static int run(List<String> arguments, Path serverJar, Path out, Path log) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.kodama.bench.Main"));
    command.addAll(arguments);
    command.addAll(List.of("--server-jar=" + serverJar, "--out=" + out));
    return Subprocess.run(new ProcessBuilder(command), log);
  }
}
