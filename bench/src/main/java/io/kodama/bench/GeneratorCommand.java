package io.kodama.bench;

import io.kodama.bench.scenario.LocalUserGroup;
import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.scenario.UserGroupConfig;
import io.kodama.bench.scenario.UserGroupHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Runs a child generator process that holds a share of the connections, because the open file limit
 * may be too low for one process. Reads commands from standard input and exits at end of input.
 */
@Command(name = "generator", hidden = true)
final class GeneratorCommand implements Callable<Integer> {

  @Override
  public Integer call() throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String line = in.readLine();
    if (line == null) {
      return 1;
    }
    UserGroupConfig plan = UserGroupConfig.parse(line);
    try (ScenarioContext run = plan.createContext()) {
      Runnable end = () -> Runtime.getRuntime().halt(0);
      new UserGroupHost(new LocalUserGroup(run, plan.users()), in, System.out, end).serve();
    }
    return 0;
  }
}
