package io.kodama.local;

import picocli.CommandLine;

/**
 * Lets {@code ./kodama} validate a command line before installing its dependencies, so that a help
 * request or a typo does not change the machine.
 */
public final class FirstLook {

  /** The exit status if only help was requested. */
  private static final int HELP = 10;

  private FirstLook() {}

  /**
   * If {@code kodama.first-look} is set, makes the command line parse its arguments without running
   * anything.
   */
  public static void applyTo(CommandLine line) {
    if (Boolean.getBoolean("kodama.first-look")) {
      line.setExecutionStrategy(parsed -> CommandLine.printHelpIfRequested(parsed) ? HELP : 0);
    }
  }
}
