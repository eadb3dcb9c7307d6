package io.kodama.verify;

import io.kodama.local.LocalClusterException;
import io.kodama.local.ParseOnlyMode;
import io.kodama.verify.drill.DrillCommand;
import io.kodama.verify.run.VerifyCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Entry point of the {@code verify} and {@code drill} commands. Exits with 0 if all checks passed,
 * 1 if a check failed or the run could not complete, and 2 on a usage error.
 */
@Command(
    name = "kodama",
    subcommands = {VerifyCommand.class, DrillCommand.class},
    mixinStandardHelpOptions = true)
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    CommandLine line = commandLine();
    ParseOnlyMode.applyTo(line);
    System.exit(line.execute(args));
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new Main());
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          if (failure instanceof LocalClusterException) {
            command.getErr().println(failure.getMessage());
          } else {
            failure.printStackTrace(command.getErr());
          }
          return 1;
        });
    return line;
  }
}
