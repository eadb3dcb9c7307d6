package io.kodama.app.cli;

import io.kodama.app.SettingsCatalog;
import io.kodama.app.demo.DemoSettings;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.ConfigSources;
import io.kodama.platform.config.Setting;
import io.kodama.platform.outbound.OutboundProxy;
import io.kodama.platform.outbound.OutboundSettings;
import io.kodama.platform.outbound.TrustStore;
import io.kodama.platform.telemetry.LogSettings;
import io.kodama.platform.tls.TrustSettings;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Adds {@code --config FILE} and a flag for every setting to a command. */
final class ConfigFlags {

  /**
   * A flag that is listed in the help.
   *
   * @param name a short name, or the setting's key
   * @param label the placeholder for its value
   */
  private record VisibleFlag(String key, String name, String label) {}

  private static final VisibleFlag DATA_FLAG = new VisibleFlag("data.dir", "--data", "DIR");

  private static final List<VisibleFlag> COMMON_FLAGS =
      List.of(
          new VisibleFlag("http.port", "--port", "PORT"),
          new VisibleFlag("http.host", "--host", "ADDRESS"),
          DATA_FLAG,
          new VisibleFlag("roles", "--roles", "ROLE,…"));

  private ConfigFlags() {}

  /** For a command that runs a server. The help lists the most common settings. */
  static void addTo(CommandSpec spec) {
    add(spec, COMMON_FLAGS);
  }

  /** For a command that operates on an installation. The help lists the flags that select it. */
  static void addInstallationFlagsTo(CommandSpec spec) {
    add(spec, List.of(DATA_FLAG));
  }

  /**
   * For a command whose settings come from a file or the environment. The help lists no setting
   * flags.
   */
  static void addHiddenTo(CommandSpec spec) {
    add(spec, List.of());
  }

  private static void add(CommandSpec spec, List<VisibleFlag> help) {
    for (VisibleFlag visible : help) {
      SettingsCatalog.all().stream()
          .filter(setting -> setting.key().equals(visible.key()))
          .forEach(setting -> spec.addOption(option(setting, Optional.of(visible))));
    }
    spec.addOption(
        OptionSpec.builder("--config")
            .type(Path.class)
            .paramLabel("FILE")
            .description(
                "YAML configuration file. Flags override its settings. See"
                    + " docs/admin/configuration.md.")
            .build());
    for (Setting<?> setting : SettingsCatalog.all()) {
      if (help.stream().noneMatch(visible -> visible.key().equals(setting.key()))) {
        spec.addOption(option(setting, Optional.empty()));
      }
    }
  }

  private static OptionSpec option(Setting<?> setting, Optional<VisibleFlag> visible) {
    String fullName = "--" + setting.key();
    String name = visible.map(VisibleFlag::name).orElse(fullName);
    return OptionSpec.builder(
            name.equals(fullName) ? new String[] {fullName} : new String[] {name, fullName})
        .type(String.class)
        .paramLabel(visible.map(VisibleFlag::label).orElse("X"))
        .hidden(visible.isEmpty())
        .description(setting.description() + " Default: " + setting.defaultText())
        .build();
  }

  /**
   * Loads the configuration, applies the log format, the proxy and the private CAs, and logs any
   * warnings.
   */
  static Config load(ParseResult parsed, Map<String, String> environment) {
    return load(parsed, environment, Map.of(), Map.of());
  }

  /**
   * Loads the configuration with command-specific values.
   *
   * @param defaults defaults, by key
   * @param overrides overrides, by key
   */
  private static Config load(
      ParseResult parsed,
      Map<String, String> environment,
      Map<String, String> defaults,
      Map<String, String> overrides) {
    ConfigSources sources = SettingsCatalog.sources().flags(defaults);
    if (parsed.commandSpec().userObject() instanceof MoveCommand) {
      sources.sharing(_ -> true); // TargetClusterConfig applies or rejects them
    }
    Config config = add(sources, parsed, environment).flags(overrides).load();
    Logging.configure(config.logFormat());
    Logging.setLevel(config.get(LogSettings.LEVEL));
    config.get(OutboundSettings.PROXY).ifPresent(OutboundProxy::install);
    TrustStore.add(config.get(TrustSettings.GROUP));
    sources
        .warnings()
        .forEach(warning -> LoggerFactory.getLogger("io.kodama.platform.config").warn(warning));
    return config;
  }

  /**
   * Rejects the flags of settings that the command would not apply. An empty value is accepted.
   *
   * @throws ConfigException with one problem for each such flag
   */
  static void reject(ParseResult parsed, Collection<String> keys, String reason) {
    List<String> problems =
        keys.stream()
            .filter(key -> !parsed.matchedOptionValue("--" + key, "").isEmpty())
            .map(key -> "--" + key + ": " + reason)
            .toList();
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
  }

  /** Loads the configuration of a demo server. */
  static Config loadForDemo(ParseResult parsed, Map<String, String> environment) {
    Config requested = add(SettingsCatalog.sources(), parsed, environment).load();
    boolean folderNamed = parsed.hasMatchedOption("--" + DATA_FLAG.key());
    Map<String, String> overrides = DemoSettings.overrides(requested, folderNamed);
    reject(parsed, overrides.keySet(), "--demo uses its own value unless --data is set");
    return load(parsed, environment, DemoSettings.defaults(requested), overrides);
  }

  static ConfigSources add(
      ConfigSources sources, ParseResult parsed, Map<String, String> environment) {
    String defaultFile = environment.getOrDefault(ConfigSources.FILE_VARIABLE, "");
    Path file =
        parsed.matchedOptionValue("--config", defaultFile.isEmpty() ? null : Path.of(defaultFile));
    if (file != null) {
      sources.file(file);
    }
    return sources.environment(environment).commandLine(flags(parsed, _ -> true));
  }

  /** Returns the values that the command line gives for the selected settings, by key. */
  static Map<String, String> flags(ParseResult parsed, Predicate<Setting<?>> applies) {
    Map<String, String> flags = new HashMap<>();
    for (Setting<?> setting : SettingsCatalog.all()) {
      String value = parsed.matchedOptionValue("--" + setting.key(), null);
      if (value != null && applies.test(setting)) {
        flags.put(setting.key(), value);
      }
    }
    return flags;
  }
}
