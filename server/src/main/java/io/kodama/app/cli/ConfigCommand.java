package io.kodama.app.cli;

import io.kodama.app.Installation;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.PasswordRedactor;
import io.kodama.platform.config.RuntimeConfig;
import io.kodama.platform.config.SettingFile;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.StrictText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and changes the runtime settings, whether or not the server is running. */
@Command(
    name = "config",
    description = "Manage runtime settings: policies, email, single sign-on and LDAP.",
    subcommands = {ConfigCommand.Show.class, ConfigCommand.Store.class, ConfigCommand.Unset.class})
final class ConfigCommand extends CommandGroup {

  private static boolean isUnder(String key, String prefix) {
    return key.equals(prefix) || key.startsWith(prefix + ".");
  }

  private static void print(RuntimeSettings settings, Predicate<String> keys, PrintWriter out) {
    for (RuntimeConfig.Entry entry : settings.current().entries()) {
      if (keys.test(entry.setting().key())) {
        String value =
            entry.setting().secret() && entry.isSet()
                ? "(secret)"
                : withoutPassword(entry.value()).replaceAll("\\R", " ");
        out.println(entry.setting().key() + "=" + value + "\t" + state(entry));
      }
    }
  }

  private static String withoutPassword(String value) {
    return value.contains("://") ? PasswordRedactor.redact(value) : value;
  }

  private static String state(RuntimeConfig.Entry entry) {
    if (entry.problem() != null) {
      return "not in effect";
    }
    if (entry.locked()) {
      return "locked";
    }
    return entry.isSet() ? "stored" : "default";
  }

  @Command(
      name = "list",
      description = "Print the runtime settings as KEY=VALUE with their state. Secrets are hidden.",
      sortOptions = false)
  @NotAudited(Exemption.READ_ONLY)
  static final class Show extends InstallationCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "PREFIX",
        description = "A key, or a section such as mail.")
    private String prefix = "";

    @Override
    int execute(Installation installation, Config config, PrintWriter out) {
      print(installation.settings(), key -> prefix.isEmpty() || isUnder(key, prefix), out);
      installation
          .settings()
          .current()
          .problems()
          .forEach(problem -> printToStderr("warning: " + problem));
      return 0;
    }
  }

  @Command(
      name = "set",
      description = {
        "Store all given values, or none if one is invalid.",
        "Running servers apply them within seconds. There is no lockout check."
      },
      sortOptions = false)
  @Audited(Action.SETTINGS_CHANGED)
  static final class Store extends InstallationCommand {
    @Parameters(
        arity = "0..*",
        paramLabel = "KEY=VALUE",
        description = "See docs/reference/settings.md.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Option(
        names = "--from-file",
        order = 1,
        paramLabel = "KEY=FILE",
        description =
            "Read a value from a file, or from standard input for -. Required for secrets.")
    private Map<String, Path> files = new LinkedHashMap<>();

    @Override
    int execute(Installation installation, Config config, PrintWriter out) throws StartupException {
      Map<String, String> changes = new HashMap<>(values);
      files.forEach(
          (key, file) -> changes.put(key, read(key, file).replaceFirst("[\\r\\n]+\\z", "")));
      if (changes.isEmpty()) {
        throw new StartupException("Specify KEY=VALUE or --from-file KEY=FILE.");
      }
      RuntimeSettings settings = installation.settings();
      rejectFlags(
          settings.current().entries().stream().map(entry -> entry.setting().key()).toList());
      for (RuntimeConfig.Entry entry : settings.current().with(changes).entries()) {
        String key = entry.setting().key();
        if (entry.setting().secret() && !values.getOrDefault(key, "").isEmpty()) {
          throw new StartupException(
              "Nothing was changed. A secret on the command line is visible to every user of the machine. Use --from-file %s=FILE."
                  .formatted(key));
        }
      }
      settings.updateAsOperator(changes);
      print(settings, changes::containsKey, out);
      return 0;
    }

    private static String read(String key, Path file) {
      try {
        return StrictText.decode(
            file.toString().equals("-") ? System.in.readAllBytes() : SettingFile.read(key, file));
      } catch (IOException | IllegalArgumentException e) {
        throw new ConfigException(key + ": " + e.getMessage(), e);
      }
    }
  }

  @Command(
      name = "unset",
      description = "Remove stored values, which restores their defaults.",
      sortOptions = false)
  @Audited(Action.SETTINGS_CHANGED)
  static final class Unset extends InstallationCommand {
    @Parameters(
        arity = "1..*",
        paramLabel = "KEY",
        description = "A key, or a section such as sign-in or openid.company.")
    private List<String> prefixes = new ArrayList<>();

    @Override
    int execute(Installation installation, Config config, PrintWriter out) {
      RuntimeSettings settings = installation.settings();
      Map<String, @Nullable String> removals = new TreeMap<>();
      for (String prefix : prefixes) {
        List<String> keys =
            settings.current().stored().keySet().stream()
                .filter(key -> isUnder(key, prefix))
                .toList();
        keys.forEach(key -> removals.put(key, null));
        if (keys.isEmpty()
            && settings.current().entries().stream()
                .noneMatch(entry -> entry.setting().key().startsWith(prefix + "."))) {
          removals.put(prefix, null); // The update rejects an unknown or locked key.
        }
      }
      settings.updateAsOperator(removals);
      print(settings, key -> prefixes.stream().anyMatch(prefix -> isUnder(key, prefix)), out);
      return 0;
    }
  }
}
