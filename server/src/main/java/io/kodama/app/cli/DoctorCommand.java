package io.kodama.app.cli;

import io.kodama.app.SettingsCatalog;
import io.kodama.app.doctor.Diagnosis;
import io.kodama.app.doctor.Doctor;
import io.kodama.app.doctor.SupportBundle;
import io.kodama.core.audit.Exemption;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.SystemdService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the health checks, and optionally writes a support bundle. */
@Command(
    name = "doctor",
    description =
        "Check the installation and print the remedy for each problem. Exits with 1 if there is a problem.")
@NotAudited(Exemption.READ_ONLY)
final class DoctorCommand implements Callable<Integer> {

  private static final DateTimeFormatter BUNDLE_NAME =
      DateTimeFormatter.ofPattern("'kodama-support-'yyyyMMdd-HHmmss'.zip'")
          .withZone(ZoneOffset.UTC);

  @Option(
      names = "--bundle",
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "Also write a ZIP archive for support, without secrets or message text. Default: kodama-support-TIME.zip")
  private @Nullable String bundle;

  @Option(
      names = "--log",
      paramLabel = "FILE",
      description =
          "Server log to redact and add to the bundle. Default: the journal of the Debian package")
  private @Nullable Path log;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws StartupException {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    if (log != null && bundle == null) {
      throw new CommandLine.ParameterException(line, "--log requires --bundle.");
    }
    InstantSource clock = InstantSource.system();
    Diagnosis diagnosis = new Diagnosis();
    Optional<Config> config = loadConfig(line, diagnosis);
    config.ifPresent(loaded -> new Doctor(loaded, clock, diagnosis).run());
    Consumer<String> out = InstallationCommand.linePrinter(line.getOut());
    out.accept(diagnosis.report(true));
    if (bundle != null) {
      Path file =
          Path.of(bundle.isEmpty() ? BUNDLE_NAME.format(clock.instant()) : bundle).toAbsolutePath();
      write(new SupportBundle(diagnosis), config, file);
      out.accept("Wrote the support bundle " + file);
    }
    return diagnosis.hasProblems() ? 1 : 0;
  }

  private static Optional<Config> loadConfig(CommandLine line, Diagnosis diagnosis) {
    diagnosis.attach(
        "settings.txt",
        ConfigFlags.add(SettingsCatalog.sources(), line.getParseResult(), System.getenv())
            .redacted());
    try {
      return Optional.of(ConfigFlags.load(line.getParseResult(), System.getenv()));
    } catch (ConfigException e) {
      diagnosis.problem(
          "settings",
          "The configuration is invalid.",
          String.join("\n", e.problems()),
          "Correct it, and run this command again.");
      return Optional.empty();
    }
  }

  private void write(SupportBundle archive, Optional<Config> config, Path file)
      throws StartupException {
    try {
      if (log != null) {
        archive.addServerLog(log);
      } else {
        SystemdService.ofPackage().ifPresent(archive::addJournal);
      }
      if (config.isPresent()) {
        archive.addPostgresLog(config.get().dataDir());
      }
      archive.write(file);
    } catch (IOException e) {
      throw new StartupException(
          "Failed to write the support bundle (%s: %s). --bundle must name a new file in a writable directory, and --log a readable file."
              .formatted(e.getClass().getSimpleName(), e.getMessage()),
          e);
    }
  }
}
