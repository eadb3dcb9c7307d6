package io.kodama.app.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Adds {@code --help} to commands that have no {@code --version} option. */
final class HelpOption {

  static void addTo(CommandSpec spec) {
    spec.addMixin("help", CommandSpec.forAnnotatedObject(new HelpOption()));
  }

  @Option(
      names = {"-h", "--help"},
      order = 2,
      usageHelp = true,
      description = "Show this help message and exit.")
  boolean requested;
}
