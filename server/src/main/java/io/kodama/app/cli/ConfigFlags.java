package io.kodama.app.cli;

import io.kodama.app.demo.DemoSettings;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ConfigSources;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.Settings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private record Shown(String key, String name, String label) {}

  private static final Shown DATA = new Shown("data.dir", "--data", "DIR");

  private static final List<Shown> USUAL =
      List.of(
          new Shown("http.port", "--port", "PORT"),
          new Shown("http.host", "--host", "ADDRESS"),
          DATA,
          new Shown("roles", "--roles", "ROLE,…"));

  private ConfigFlags() {}

  /** For a command that runs a server. The help lists the most common settings. */
  static void addTo(CommandSpec spec) {
    add(spec, USUAL);
  }

  /** For a command that operates on an installation. The help lists the flags that select it. */
  static void addPlaceTo(CommandSpec spec) {
    add(spec, List.of(DATA));
  }

  /**
   * For a command whose settings come from a file or the environment. The help lists no setting
   * flags.
   */
  static void addHiddenTo(CommandSpec spec) {
    add(spec, List.of());
  }

  private static void add(CommandSpec spec, List<Shown> help) {
    for (Shown shown : help) {
      Settings.all().stream()
          .filter(setting -> setting.key().equals(shown.key()))
          .forEach(setting -> spec.addOption(option(setting, Optional.of(shown))));
    }
    spec.addOption(
        OptionSpec.builder("--config")
            .type(Path.class)
            .paramLabel("FILE")
            .description("Settings in YAML, see docs/configuration.md; flags win over it.")
            .build());
    for (Setting<?> setting : Settings.all()) {
      if (help.stream().noneMatch(shown -> shown.key().equals(setting.key()))) {
        spec.addOption(option(setting, Optional.empty()));
      }
    }
  }

  private static OptionSpec option(Setting<?> setting, Optional<Shown> shown) {
    String own = "--" + setting.key();
    String name = shown.map(Shown::name).orElse(own);
    return OptionSpec.builder(name.equals(own) ? new String[] {own} : new String[] {name, own})
        .type(String.class)
        .paramLabel(shown.map(Shown::label).orElse("X"))
        .hidden(shown.isEmpty())
        .description(setting.reason() + " Default: " + setting.defaultText())
        .build();
  }

  /** Loads the configuration and logs any warnings. */
  static Config load(ParseResult parsed, Map<String, String> environment) {
    return load(parsed, environment, Map.of(), Map.of());
  }

  /**
   * Loads the configuration with command-specific values.
   *
   * @param unlessSet defaults, by key
   * @param always overrides, by key
   */
  private static Config load(
      ParseResult parsed,
      Map<String, String> environment,
      Map<String, String> unlessSet,
      Map<String, String> always) {
    ConfigSources sources = new ConfigSources().flags(unlessSet);
    Config config = add(sources, parsed, environment).flags(always).load();
    Logging.configure(config.logFormat());
    sources
        .warnings()
        .forEach(warning -> LoggerFactory.getLogger("io.kodama.platform.config").warn(warning));
    return config;
  }

  /** Loads the configuration of a demo server. */
  static Config loadForDemo(ParseResult parsed, Map<String, String> environment) {
    Config asked = add(new ConfigSources(), parsed, environment).load();
    boolean folderNamed = parsed.hasMatchedOption("--" + DATA.key());
    return load(
        parsed,
        environment,
        DemoSettings.unlessSet(asked),
        DemoSettings.always(asked, folderNamed));
  }

  private static ConfigSources add(
      ConfigSources sources, ParseResult parsed, Map<String, String> environment) {
    String usual = environment.getOrDefault(ConfigSources.FILE_VARIABLE, "");
    Path file = parsed.matchedOptionValue("--config", usual.isEmpty() ? null : Path.of(usual));
    if (file != null) {
      sources.file(file);
    }
    return sources.environment(environment).commandLine(flags(parsed));
  }

  private static Map<String, String> flags(ParseResult parsed) {
    Map<String, String> flags = new HashMap<>();
    for (Setting<?> setting : Settings.all()) {
      String value = parsed.matchedOptionValue("--" + setting.key(), null);
      if (value != null) {
        flags.put(setting.key(), value);
      }
    }
    return flags;
  }
}
