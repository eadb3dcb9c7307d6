package io.kodama.app.cli;

import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.store.Actor;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.LogFormat;
import io.kodama.platform.config.PasswordRedactor;
import io.kodama.platform.mail.MimeProperties;
import io.kodama.platform.runtime.CarrierThreads;
import io.kodama.platform.runtime.HostResolver;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.Version;
import io.kodama.platform.version.UpgradePendingException;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The command line. Exits with 0 on success, with 1 and a message that states the problem and its
 * fix on failure, and with 2 on a usage error.
 */
@Command(
    name = "kodama",
    description = "Kodama is a self-hosted real-time chat server.",
    mixinStandardHelpOptions = true,
    versionProvider = Main.ProductVersion.class)
public final class Main implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Main.class);

  private static final List<Class<?>> COMMANDS =
      List.of(
          RunCommand.class,
          MigrateCommand.class,
          CheckConfigCommand.class,
          DoctorCommand.class,
          ApiKeyCommand.class,
          KeysCommand.class,
          UserCommand.class,
          LdapCommand.class,
          SearchCommand.class,
          IdentityCommand.class,
          TeamCommand.class,
          ConfigCommand.class,
          ReportCommand.class,
          InviteCommand.class,
          GroupCommand.class,
          FilesCommand.class,
          HistoryCommand.class,
          MoveCommand.class,
          ImportCommand.class,
          ExportCommand.class,
          BackupCommand.class,
          RestoreCommand.class);

  @Spec private @Nullable CommandSpec spec;

  private Main() {}

  /** Provides the output of {@code --version}. */
  static final class ProductVersion implements IVersionProvider {

    @Override
    public String[] getVersion() {
      return new String[] {"kodama " + Version.text() + " (commit " + Version.commit() + ")"};
    }
  }

  public static void main(String[] args) {
    CarrierThreads.configure(System.getProperties());
    MimeProperties.configure(System.getProperties());
    HostResolver.shortenCacheTtls();
    Logging.configure(LogFormat.TEXT); // until the configuration is loaded
    System.exit(commandLine(commandsFor(args)).execute(args));
  }

  /**
   * Returns the command that the arguments name, or else all commands. Each command has a flag for
   * every setting, so building all of them delays the startup.
   */
  static List<Class<?>> commandsFor(String... args) {
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(
                type -> args.length > 0 && type.getAnnotation(Command.class).name().equals(args[0]))
            .toList();
    return named.isEmpty() ? COMMANDS : named;
  }

  /** Builds the command line. Public so that tests can capture its output. */
  public static CommandLine commandLine() {
    return commandLine(COMMANDS);
  }

  static CommandLine commandLine(List<Class<?>> commands) {
    CommandLine line = new CommandLine(new Main());
    commands.forEach(line::addSubcommand);
    for (CommandLine command : line.getSubcommands().values()) {
      HelpOption.addTo(command.getCommandSpec());
      if (command.getCommand() instanceof RunCommand) {
        ConfigFlags.addTo(command.getCommandSpec());
      }
      if (command.getCommand() instanceof BackupCommand
          || command.getCommand() instanceof DoctorCommand
          || command.getCommand() instanceof MoveCommand
          || command.getCommand() instanceof ImportCommand
          || command.getCommand() instanceof ExportCommand
          || command.getCommand() instanceof RestoreCommand) {
        ConfigFlags.addInstallationFlagsTo(command.getCommandSpec());
      }
      if (command.getCommand() instanceof MigrateCommand) {
        ConfigFlags.addHiddenTo(command.getCommandSpec());
      }
      for (CommandLine subcommand : command.getSubcommands().values()) {
        HelpOption.addTo(subcommand.getCommandSpec());
        ConfigFlags.addInstallationFlagsTo(subcommand.getCommandSpec());
      }
    }
    line.setCaseInsensitiveEnumValuesAllowed(true);
    IParameterExceptionHandler usage = line.getParameterExceptionHandler();
    line.setParameterExceptionHandler(
        (failure, args) -> usage.handleParseException(withoutPasswords(failure, args), args));
    line.setExecutionStrategy(Main::execute);
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> reportFailure(failure, command.getErr()));
    return line;
  }

  /** A usage error quotes the arguments, or their values after {@code =}. */
  private static ParameterException withoutPasswords(ParameterException failure, String[] args) {
    String message = String.valueOf(failure.getMessage());
    for (String argument : args) {
      for (String quoted : List.of(argument, argument.substring(argument.indexOf('=') + 1))) {
        message = message.replace(quoted, PasswordRedactor.redact(quoted));
      }
    }
    return message.equals(failure.getMessage())
        ? failure
        : new ParameterException(failure.getCommandLine(), message);
  }

  /** Picocli would keep only the last value of a repeated {@code KEY=VALUE}. */
  private static void requireDistinctKeys(CommandLine line) {
    Set<String> keys = new HashSet<>();
    for (ArgSpec argument : line.getCommandSpec().args()) {
      if (argument.typeInfo().isMap()) {
        for (String entry : argument.originalStringValues()) {
          String key = entry.split("=", 2)[0];
          if (!keys.add(key)) {
            throw new ParameterException(line, key + " is given more than once.");
          }
        }
      }
    }
  }

  private static int execute(CommandLine.ParseResult parsed) {
    requireDistinctKeys(parsed.asCommandLineList().getLast());
    CommandSpec command = parsed.asCommandLineList().getLast().getCommandSpec();
    Audited audited = command.userObject().getClass().getAnnotation(Audited.class);
    Supplier<Integer> run = () -> new CommandLine.RunLast().execute(parsed);
    return audited == null
        ? run.get()
        : new AuditScope(
                command.qualifiedName(), AuditDeclaration.of(audited.value()), () -> Actor.OPERATOR)
            .call(run);
  }

  private static int reportFailure(Exception failure, PrintWriter err) {
    List<String> messages =
        switch (failure) {
          case StartupException known -> List.of(String.valueOf(known.getMessage()));
          case UpgradePendingException pending -> List.of(String.valueOf(pending.getMessage()));
          case ConfigException settings -> settings.problems();
          default -> List.of();
        };
    if (Logging.isJson()) {
      messages.forEach(LOG::error);
    } else {
      messages.forEach(err::println);
    }
    if (messages.isEmpty()) {
      LOG.atError().setCause(failure).log("Unexpected error");
    }
    err.flush();
    return 1;
  }

  @Override
  public void run() {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    throw new ParameterException(line, "Missing command.");
  }
}
