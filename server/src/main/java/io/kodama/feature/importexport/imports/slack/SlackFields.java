package io.kodama.feature.importexport.imports.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.ImportLimitException;
import io.kodama.feature.importexport.imports.MentionPlaceholders;

/** Bounds the values that are kept in memory or repeated in many messages. */
final class SlackFields {

  /** In characters. Slack's IDs and names are shorter. */
  private static final int MAX_NAME_LENGTH = 255;

  private static final int MAX_ENTRIES = 500_000;

  private SlackFields() {}

  /** Returns the first ID or name that is not blank, cut to 255 characters; otherwise "". */
  static String name(JsonNode... candidates) {
    for (JsonNode candidate : candidates) {
      String text = candidate.asText("").strip();
      if (!text.isEmpty()) {
        return MentionPlaceholders.clean(
            text.substring(0, Math.min(text.length(), MAX_NAME_LENGTH)));
      }
    }
    return "";
  }

  /** Ends the import if too many values of one kind are kept in memory. */
  static void checkCount(int count, String what) {
    if (count > MAX_ENTRIES) {
      throw new ImportLimitException(
          "The export has more than %,d %s. Split it and import each part."
              .formatted(MAX_ENTRIES, what));
    }
  }
}
