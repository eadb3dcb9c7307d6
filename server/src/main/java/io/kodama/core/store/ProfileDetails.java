package io.kodama.core.store;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A user's job title, department and phone number.
 *
 * @param values only the fields that are set
 */
public record ProfileDetails(Map<ProfileField, Value> values) {

  public static final ProfileDetails EMPTY = new ProfileDetails(Map.of());

  /** A system that syncs fields. */
  public enum Source {
    LDAP,
    SCIM
  }

  /**
   * @param source null unless the value is synced
   */
  public record Value(String text, @Nullable Source source) {}

  public ProfileDetails {
    values = Map.copyOf(values);
  }

  /** Reads each field from another system, and returns the sanitized texts that are not empty. */
  public static Map<ProfileField, String> collect(Function<ProfileField, String> reader) {
    Map<ProfileField, String> texts = new EnumMap<>(ProfileField.class);
    for (ProfileField field : ProfileField.values()) {
      texts.put(field, field.sanitize(reader.apply(field)));
    }
    texts.values().removeIf(String::isEmpty);
    return texts;
  }

  public @Nullable String text(ProfileField field) {
    Value value = values.get(field);
    return value == null ? null : value.text();
  }

  public @Nullable Source source(ProfileField field) {
    Value value = values.get(field);
    return value == null ? null : value.source();
  }

  public List<ProfileField> syncedFields() {
    return Arrays.stream(ProfileField.values()).filter(field -> source(field) != null).toList();
  }

  /** Returns the fields whose text is different in the other details. */
  public List<ProfileField> differences(ProfileDetails other) {
    return Arrays.stream(ProfileField.values())
        .filter(field -> !Objects.equals(text(field), other.text(field)))
        .toList();
  }

  /** Applies manual changes. An empty text clears a field. A changed value is no longer synced. */
  public ProfileDetails edit(Map<ProfileField, String> changes) {
    Map<ProfileField, Value> edited = mutableValues();
    changes.forEach(
        (field, text) -> {
          if (text.isEmpty()) {
            edited.remove(field);
          } else if (!text.equals(text(field))) {
            edited.put(field, new Value(text, null));
          }
        });
    return new ProfileDetails(edited);
  }

  /** Sets only the fields that are empty. */
  public ProfileDetails fill(Map<ProfileField, String> texts) {
    Map<ProfileField, Value> filled = mutableValues();
    texts.forEach((field, text) -> filled.putIfAbsent(field, new Value(text, null)));
    return new ProfileDetails(filled);
  }

  /**
   * Applies all the values that a source has. Removes its earlier values, and keeps the fields that
   * it has never supplied.
   */
  public ProfileDetails sync(Source source, Map<ProfileField, String> texts) {
    Map<ProfileField, Value> synced = mutableValues();
    synced.values().removeIf(value -> value.source() == source);
    texts.forEach((field, text) -> synced.put(field, new Value(text, source)));
    return new ProfileDetails(synced);
  }

  private Map<ProfileField, Value> mutableValues() {
    Map<ProfileField, Value> copy = new EnumMap<>(ProfileField.class);
    copy.putAll(values);
    return copy;
  }
}
