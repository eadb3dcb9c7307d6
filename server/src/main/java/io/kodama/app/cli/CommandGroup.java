package io.kodama.app.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only has subcommands. Running it alone is a usage error that lists them. */
abstract class CommandGroup implements Runnable {

  @Spec private @Nullable CommandSpec spec;

  @Override
  public final void run() {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    List<String> names = new ArrayList<>(line.getSubcommands().keySet());
    String last = names.removeLast();
    String choices = names.isEmpty() ? last : String.join(", ", names) + " or " + last;
    throw new ParameterException(line, "Missing subcommand: " + choices + ".");
  }
}
