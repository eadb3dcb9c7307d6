package io.kodama.local;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Entry point of {@code ./kodama cluster}. Exits with 0 on success, 1 with an error message on
 * failure, and 2 on a usage error.
 */
@Command(name = "kodama", subcommands = ClusterCommand.class, mixinStandardHelpOptions = true)
public final class Main {

  private Main() {}

  public static void main(String[] args) {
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
    ParseOnlyMode.applyTo(line);
    System.exit(line.execute(args));
  }
}
