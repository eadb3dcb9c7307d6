package io.kodama.feature.integrations.bots;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiException;
import io.kodama.model.CodePoints;
import io.kodama.model.VisibleText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A value in a manifest. Accessors throw an {@link ApiException} with the path if it has the wrong
 * type.
 *
 * @param path such as {@code features.shortcuts[0].name}
 */
record ManifestField(String path, JsonNode node) {
  /** Slack's limit for its longest list, the scopes. */
  private static final int MAX_ITEMS = 255;

  private static final Pattern WHITESPACE = Pattern.compile("[\\s\\v]+");

  boolean isPresent() {
    return !node.isMissingNode() && !node.isNull();
  }

  /** Whether the value turns something on. */
  boolean isSet() {
    return node.isContainerNode()
        ? !node.isEmpty()
        : !text().isEmpty() && !text().equalsIgnoreCase("false");
  }

  ManifestField get(String name) {
    if (isPresent() && !node.isObject()) {
      throw invalid("must be an object");
    }
    return new ManifestField(path.isEmpty() ? name : path + "." + name, node.path(name));
  }

  List<ManifestField> fieldsExcept(String... known) {
    return node.propertyStream()
        .map(Map.Entry::getKey)
        .filter(name -> !List.of(known).contains(name))
        .limit(MAX_ITEMS)
        .map(this::get)
        .toList();
  }

  List<ManifestField> items() {
    if ((isPresent() && !node.isArray()) || node.size() > MAX_ITEMS) {
      throw invalid("must be a list of at most %d items".formatted(MAX_ITEMS));
    }
    return IntStream.range(0, node.size())
        .mapToObj(i -> new ManifestField(path + "[" + i + "]", node.path(i)))
        .filter(ManifestField::isPresent)
        .toList();
  }

  List<String> texts() {
    return items().stream().map(ManifestField::requiredText).distinct().toList();
  }

  /** Returns an empty string for an absent value. */
  String text() {
    if (node.isContainerNode()) {
      throw invalid("must be text. Put it in quotes");
    }
    return node.asText("").strip();
  }

  String requiredText() {
    if (text().isEmpty()) {
      throw invalid("is required");
    }
    return text();
  }

  /**
   * Returns the text as one shortened line, or null. YAML reads an unquoted hint such as {@code
   * [name]} as a list.
   */
  @Nullable String line(int maxLength) {
    String text = node.isArray() ? texts().toString() : text();
    return text.isEmpty()
        ? null
        : CodePoints.truncate(
            VisibleText.normalizeName(WHITESPACE.matcher(text).replaceAll(" ")), maxLength);
  }

  boolean flag(boolean ifAbsent) {
    return switch (text().toLowerCase(Locale.ROOT)) {
      case "" -> ifAbsent;
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw invalid("must be true or false");
    };
  }

  ApiException invalid(String problem) {
    return ApiException.invalid("In the manifest, %s %s.".formatted(path, problem));
  }
}
