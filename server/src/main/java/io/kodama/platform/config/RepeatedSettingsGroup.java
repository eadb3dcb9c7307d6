package io.kodama.platform.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A group that occurs once for each id that the operator chooses, as in {@code
 * openid.company.issuer}. Its value is a list ordered by id. Its settings have no flags.
 */
public final class RepeatedSettingsGroup<V> extends SettingsGroup<List<V>> {

  private final Pattern keys;
  private final Pattern variables;
  private final Function<String, SettingsGroup<V>> factory;

  /**
   * @param prefix the word before the id in each key
   * @param factory declares the settings for an id
   */
  public RepeatedSettingsGroup(String prefix, Function<String, SettingsGroup<V>> factory) {
    this(
        Pattern.compile(prefix + "\\.([a-z0-9]{1,20})\\..+"),
        Pattern.compile("KODAMA_" + prefix.toUpperCase(Locale.ROOT) + "_([A-Z0-9]{1,20})_.+"),
        factory);
  }

  private RepeatedSettingsGroup(
      Pattern keys, Pattern variables, Function<String, SettingsGroup<V>> factory) {
    super(
        values ->
            values.keys().stream()
                .flatMap(key -> id(keys, key).stream())
                .distinct()
                .sorted()
                .map(id -> factory.apply(id).read(values))
                .toList());
    this.keys = keys;
    this.variables = variables;
    this.factory = factory;
  }

  @Override
  public RepeatedSettingsGroup<V> runtime() {
    super.runtime();
    return this;
  }

  @Override
  public List<SettingsGroup<?>> instances(Set<String> given) {
    return given.stream()
        .flatMap(key -> id(keys, key).stream())
        .distinct()
        .sorted()
        .<SettingsGroup<?>>map(factory)
        .toList();
  }

  public List<Setting<?>> settingsOf(String id) {
    return factory.apply(id).settings();
  }

  /** Returns the settings of the id in a key, or none if the key is not in this group. */
  List<Setting<?>> settingsForKey(String key) {
    return id(keys, key).map(this::settingsOf).orElse(List.of());
  }

  List<Setting<?>> settingsForVariable(String variable) {
    return id(variables, variable).map(this::settingsOf).orElse(List.of());
  }

  private static Optional<String> id(Pattern pattern, String name) {
    Matcher matcher = pattern.matcher(name);
    return matcher.matches()
        ? Optional.of(matcher.group(1).toLowerCase(Locale.ROOT))
        : Optional.empty();
  }
}
