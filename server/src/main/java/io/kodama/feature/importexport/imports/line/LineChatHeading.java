package io.kodama.feature.importexport.imports.line;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first line of a LINE mobile export.
 *
 * @param name the name of the other user or of the group
 */
record LineChatHeading(String name, boolean isDirect) {

  private static final Pattern DIRECT_HEADING =
      Pattern.compile("\\[LINE\\] ?(?:(.+)とのトーク履歴|Chat history with (.+))");
  private static final Pattern GROUP_HEADING =
      Pattern.compile("\\[LINE\\] ?(?:(.+)のトーク履歴|Chat history in (.+)|(.+))");

  static Optional<LineChatHeading> parse(String line) {
    if (!line.startsWith("[LINE]") || line.length() > 1_000) {
      return Optional.empty();
    }
    return name(DIRECT_HEADING.matcher(line.strip()))
        .map(name -> new LineChatHeading(name, true))
        .or(
            () ->
                name(GROUP_HEADING.matcher(line.strip()))
                    .map(name -> new LineChatHeading(name, false)));
  }

  private static Optional<String> name(Matcher matcher) {
    if (!matcher.matches()) {
      return Optional.empty();
    }
    for (int group = 1; group <= matcher.groupCount(); group++) {
      if (matcher.group(group) != null) {
        return Optional.of(matcher.group(group));
      }
    }
    return Optional.empty();
  }
}
