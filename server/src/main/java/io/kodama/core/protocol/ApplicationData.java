package io.kodama.core.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.model.MessageText;
import io.kodama.platform.runtime.Json;
import org.jspecify.annotations.Nullable;

/** Validates the {@code data} field, a JSON object that the server stores but never interprets. */
public final class ApplicationData {
  /** The maximum size without white space, in bytes of UTF-8. */
  private static final int MAX_BYTES = 4096;

  /** Leaves room for the levels of a response within the limits of JSON parsers. */
  private static final int MAX_DEPTH = 16;

  private ApplicationData() {}

  /** Returns the error message for a field with invalid data. */
  public static String requirement(String field) {
    return "%s must be a JSON object of at most %d bytes and %d levels, without NUL characters, lone surrogates or infinite numbers"
        .formatted(field, MAX_BYTES, MAX_DEPTH);
  }

  public static boolean isValid(JsonNode data) {
    return data.isObject()
        && isStorable(data, MAX_DEPTH)
        && data.toString().getBytes(UTF_8).length <= MAX_BYTES;
  }

  /** Returns the stored form of valid data, which is null for an empty object. */
  public static @Nullable String toStored(JsonNode data) {
    return data.isEmpty() ? null : data.toString();
  }

  /**
   * Compares valid data with stored data. The order of keys and the form of numbers are ignored.
   */
  public static boolean isSame(JsonNode data, @Nullable String stored) {
    try {
      return stored == null
          ? data.isEmpty()
          : data.equals(ApplicationData::compareScalars, Json.JSON.readTree(stored));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("stored data is not JSON", e);
    }
  }

  private static int compareScalars(JsonNode one, JsonNode other) {
    if (one.isNumber() && other.isNumber()) {
      return one.decimalValue().compareTo(other.decimalValue());
    }
    return one.equals(other) ? 0 : 1;
  }

  private static boolean isStorable(JsonNode value, int levels) {
    if (value.isContainerNode()) {
      return levels > 0
          && value.propertyStream().allMatch(field -> isText(field.getKey()))
          && value.valueStream().allMatch(child -> isStorable(child, levels - 1));
    }
    return value.isDouble() ? Double.isFinite(value.doubleValue()) : isText(value.asText());
  }

  private static boolean isText(String text) {
    return MessageText.checkLong(text) != MessageText.Check.NOT_TEXT;
  }
}
