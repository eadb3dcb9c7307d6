package io.kodama.platform.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects settings from, in increasing precedence, the defaults, a YAML file, the environment and
 * flags. An unknown key in the file or among the flags is an error. An unknown {@code KODAMA_}
 * variable is only a warning, because the environment is shared, and is ignored if empty. A secret
 * can also be read from a file named by its variable with the suffix {@code _FILE}, as is common in
 * containers.
 *
 * <p>Errors are collected until {@link #load}, so that all are reported together.
 */
public final class ConfigSources {

  /** The variable that names the configuration file if no flag does. */
  public static final String FILE_VARIABLE = "KODAMA_CONFIG";

  /** Names a folder in which embedded servers share the extracted PostgreSQL programs. */
  public static final String POSTGRES_CACHE_VARIABLE = "KODAMA_POSTGRES_CACHE";

  /** Variables that are valid although they name no setting. */
  private static final Set<String> OTHER_VARIABLES =
      Set.of("KODAMA_JAVA_OPTS", FILE_VARIABLE, POSTGRES_CACHE_VARIABLE);

  /** The removed keys and variables, each with its replacement. Setting one is an error. */
  private static final Map<String, String> REPLACED =
      Map.of(
          "push.private-networks", "outbound.allowed-networks",
          "KODAMA_PUSH_PRIVATE_NETWORKS", "KODAMA_OUTBOUND_ALLOWED_NETWORKS");

  private static final String FILE_SUFFIX = "_FILE";

  /**
   * Trailing line breaks come from Windows files or YAML block scalars and are never part of a
   * value.
   */
  private static final Pattern LINE_END = Pattern.compile("[\\r\\n]+$");

  private record RawValue(String text, String source, @Nullable SecretFile file) {}

  private final List<SettingsSection> sections;
  private final Map<String, Setting<?>> known = new LinkedHashMap<>();
  private final Map<String, RawValue> rawValues = new HashMap<>();
  private final List<String> problems = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private Predicate<String> sharedKeys = _ -> false;

  /**
   * @param sections all settings, including those of this package
   */
  public ConfigSources(List<SettingsSection> sections) {
    this.sections = List.copyOf(sections);
    for (SettingsSection section : sections) {
      section.settings().forEach(setting -> known.put(setting.key(), setting));
    }
  }

  /**
   * Adds the settings of a YAML file. A section may be repeated. For a repeated setting, the last
   * value wins.
   */
  public ConfigSources file(Path file) {
    ConfigFile read;
    try {
      read = ConfigFile.read(file);
    } catch (ConfigException e) {
      problems.addAll(e.problems());
      return this;
    }
    problems.addAll(read.problems());
    Map<String, ConfigFile.Line> before = new HashMap<>();
    for (ConfigFile.Line line : read.lines()) {
      ConfigFile.Line earlier = line.set() ? before.put(line.key(), line) : null;
      if (earlier != null && !earlier.text().equals(line.text())) {
        warnings.add(
            "%s is set twice in %s, on lines %d and %d; the last value is used"
                .formatted(line.key(), file, earlier.location().line(), line.location().line()));
      }
      add(line);
    }
    if (read.problems().isEmpty() && before.isEmpty()) {
      warnings.add(file + " contains no settings; the defaults are used");
    }
    return this;
  }

  /** Registers the settings of a repeated group for an id that has appeared. */
  private void registerRepeated(Function<RepeatedSettingsGroup<?>, List<Setting<?>>> settings) {
    for (SettingsSection section : sections) {
      if (section instanceof RepeatedSettingsGroup<?> group) {
        settings.apply(group).forEach(setting -> known.putIfAbsent(setting.key(), setting));
      }
    }
  }

  private void add(ConfigFile.Line line) {
    String source = line.location().toString();
    registerRepeated(group -> group.settingsForKey(line.key()));
    Setting<?> setting = known.get(line.key());
    if (line.set()) {
      put(line.key(), line.text(), source);
    } else if (setting != null && !line.text().isEmpty() && setting.accepts(line.text())) {
      warnings.add(
          "%s: %s means 'not set' in YAML; put it in quotes to use it as the value (%s)"
              .formatted(line.key(), line.text(), source));
    } else if (setting == null && known.keySet().stream().noneMatch(isUnder(line.key()))) {
      warnings.add(unknownSetting(line.key(), source));
    }
  }

  private static Predicate<String> isUnder(String section) {
    return key -> key.startsWith(section + ".");
  }

  /** Adds settings from environment variables. */
  public ConfigSources environment(Map<String, String> environment) {
    environment
        .keySet()
        .forEach(name -> registerRepeated(group -> group.settingsForVariable(name)));
    Map<String, Setting<?>> byVariable =
        known.values().stream().collect(Collectors.toMap(Setting::variable, s -> s));
    new TreeMap<>(environment)
        .forEach(
            (name, value) -> {
              Setting<?> setting = byVariable.get(name);
              Setting<?> secret = secretOf(name, byVariable);
              if (setting != null) {
                put(setting.key(), value, name);
              } else if (secret != null
                  && !environment.getOrDefault(secret.variable(), "").isEmpty()) {
                warnings.add(name + " is ignored because " + secret.variable() + " is also set");
              } else if (secret != null && (secret.secret() || !value.isEmpty())) {
                readSecretFile(value, name)
                    .ifPresent(
                        file -> rawValues.put(secret.key(), new RawValue(file.text(), name, file)));
              } else if (REPLACED.containsKey(name) && !value.isEmpty()) {
                problems.add(unknownSetting(name, "the environment"));
              } else if (name.startsWith("KODAMA_")
                  && !value.isEmpty()
                  && !OTHER_VARIABLES.contains(name)) {
                warnings.add(
                    name
                        + " is set in the environment, but there is no such setting"
                        + NameSuggester.didYouMean(name, byVariable.keySet()));
              }
            });
    return this;
  }

  private static @Nullable Setting<?> secretOf(
      String variable, Map<String, Setting<?>> byVariable) {
    if (!variable.endsWith(FILE_SUFFIX)) {
      return null;
    }
    Setting<?> setting =
        byVariable.get(variable.substring(0, variable.length() - FILE_SUFFIX.length()));
    return setting != null && (setting.secret() || ServiceSettings.ROTATED.contains(setting))
        ? setting
        : null;
  }

  private Optional<SecretFile> readSecretFile(String file, String variable) {
    try {
      return Optional.of(new SecretFile(variable, Path.of(file)));
    } catch (ConfigException e) {
      problems.addAll(e.problems());
    } catch (InvalidPathException e) {
      problems.add("%s: '%s' is not a valid path".formatted(variable, file));
    } catch (IllegalArgumentException e) {
      problems.add("%s: %s: %s".formatted(variable, file, e.getMessage()));
    }
    return Optional.empty();
  }

  /**
   * Adds command-line flags by key. Rejects secrets, because every user of a machine can read its
   * command lines.
   */
  public ConfigSources commandLine(Map<String, String> flags) {
    flags.forEach(
        (key, value) -> {
          Setting<?> setting = known.get(key);
          if (setting != null && setting.secret() && revealsSecret(value)) {
            problems.add(
                "%s: a secret on the command line is visible to every user of the machine; set %s, or set %s_FILE to a file that contains it"
                    .formatted(key, setting.variable(), setting.variable()));
          } else {
            if (setting != null
                && ServiceSettings.ROTATED.contains(setting)
                && !PasswordRedactor.redact(value).equals(value)) {
              warnings.add(
                  "%s: credentials on the command line are visible to every user of the machine; set %s or %s_FILE instead"
                      .formatted(key, setting.variable(), setting.variable()));
            }
            put(key, value, "--" + key);
          }
        });
    return this;
  }

  /** A URL without a password is not a secret. */
  private static boolean revealsSecret(String value) {
    return !value.isEmpty() && (!value.contains("://") || value.contains("@"));
  }

  /** Adds flags by key, without checking for secrets. */
  public ConfigSources flags(Map<String, String> flags) {
    flags.forEach((key, value) -> put(key, value, "--" + key));
    return this;
  }

  /**
   * Accepts the addresses of some services although this installation does not use them, for a
   * command that applies them to a second installation.
   */
  public ConfigSources sharing(Predicate<String> keys) {
    sharedKeys = keys;
    return this;
  }

  /**
   * Lists the settings that are set. Shows only numbers, durations, flags and choices, because any
   * text can contain a secret.
   */
  public List<String> redacted() {
    List<String> lines = new ArrayList<>();
    known.forEach(
        (key, setting) -> {
          RawValue value = rawValues.get(key);
          if (value != null) {
            boolean shown =
                !setting.secret()
                    && setting.accepts(value.text())
                    && hasNoText(setting.parse(value.text(), value.source()));
            lines.add(key + ": " + (shown ? value.text() : "(set)"));
          }
        });
    return lines;
  }

  private static boolean hasNoText(Object value) {
    return switch (value) {
      case Number _, Boolean _, Duration _, Enum<?> _ -> true;
      case Optional<?> optional -> optional.stream().allMatch(ConfigSources::hasNoText);
      case List<?> list -> list.stream().allMatch(ConfigSources::hasNoText);
      default -> false;
    };
  }

  /** Returns the warnings for the operator. The list is complete after {@link #load}. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Parses and validates all settings.
   *
   * @throws ConfigException listing every problem, one per line
   */
  public Config load() {
    return load(config -> List.of());
  }

  /**
   * Loads the configuration with an additional check, for example of referenced files.
   *
   * @param validator returns further problems, each starting with a key and a colon
   */
  public Config load(Function<Config, List<String>> validator) {
    return values()
        .build(
            all -> {
              Config built = Config.of(all, sections);
              Stream.concat(unusedServices(built.composition()), validator.apply(built).stream())
                  .forEach(problem -> all.reject(problem + sourceSuffix(problem)));
              return built;
            });
  }

  /**
   * Loads only the server-wide team settings, for a server that is configured elsewhere.
   *
   * @throws ConfigException listing every problem, one per line
   */
  public TeamOverrides loadTeam() {
    return values().build(TeamSettings::read);
  }

  private SettingValues values() {
    SettingValues values =
        new SettingValues(
            problems,
            rawValues.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().text())));
    for (Setting<?> setting : known.values()) {
      RawValue value = rawValues.get(setting.key());
      if (value == null) {
        values.put(setting, setting.defaultText(), "the default");
      } else {
        values.put(setting, value.text(), value.source());
        if (value.file() != null) {
          values.putFile(setting, value.file());
        }
      }
    }
    return values;
  }

  private String sourceSuffix(String problem) {
    RawValue value = rawValues.get(problem.substring(0, problem.indexOf(':')));
    return value == null ? "" : " (" + value.source() + ")";
  }

  private Stream<String> unusedServices(Composition composition) {
    return sections.stream()
        .flatMap(section -> section.clusterOnlySettings().stream())
        .map(Setting::key)
        .filter(key -> !uses(composition, key) && !sharedKeys.test(key) && isSet(key))
        .map(
            key ->
                "%s: %s server does not use this service; remove the setting, or set composition to %s"
                    .formatted(
                        key,
                        composition == Composition.EMBEDDED ? "an embedded" : "a standalone",
                        uses(Composition.STANDALONE, key) ? "standalone or cluster" : "cluster"));
  }

  private static boolean uses(Composition composition, String service) {
    return switch (composition) {
      case EMBEDDED -> false;
      case STANDALONE -> service.equals(ServiceSettings.DB_URL.key());
      case CLUSTER -> true;
    };
  }

  private boolean isSet(String key) {
    RawValue value = rawValues.get(key);
    return value != null && !value.text().isEmpty();
  }

  private void put(String key, String value, String source) {
    if (known.containsKey(key)) {
      rawValues.put(key, new RawValue(LINE_END.matcher(value).replaceFirst(""), source, null));
    } else {
      problems.add(unknownSetting(key, source));
    }
  }

  private String unknownSetting(String key, String source) {
    if (REPLACED.containsKey(key)) {
      return "%s: this setting was removed (%s); rename it to %s"
          .formatted(key, source, REPLACED.get(key));
    }
    // YAML reads a URL as part of a key after a missing space, or after a comma inside braces.
    String shown = PasswordRedactor.redact(key).replaceFirst("^[^:]*@", "***@");
    return "%s: unknown setting (%s)%s"
        .formatted(shown, source, NameSuggester.didYouMean(key, known.keySet()));
  }
}
