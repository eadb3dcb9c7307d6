package io.kodama.local;

import picocli.CommandLine;

/**
 * Lets {@code ./kodama} validate a command line before installing its dependencies, so that a help
 * request or a typo does not change the machine.
 */
public final class ParseOnlyMode {

  /** The exit status if only help was requested. */
  private static final int HELP_EXIT_STATUS = 10;

  private ParseOnlyMode() {}

  /**
   * If {@code kodama.first-look} is set, makes the command line parse its arguments without running
   * anything.
   */
  public static void applyTo(CommandLine line) {
    if (Boolean.getBoolean("kodama.first-look")) {
      line.setExecutionStrategy(
          parsed -> CommandLine.printHelpIfRequested(parsed) ? HELP_EXIT_STATUS : 0);
    }
  }
}
