package io.kodama.feature.importexport.imports.line;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first line of a LINE mobile export.
 *
 * @param name the name of the other user or of the group
 */
record Heading(String name, boolean isOfTwo) {

  private static final Pattern OF_TWO =
      Pattern.compile("\\[LINE\\] ?(?:(.+)とのトーク履歴|Chat history with (.+))");
  private static final Pattern OF_GROUP =
      Pattern.compile("\\[LINE\\] ?(?:(.+)のトーク履歴|Chat history in (.+)|(.+))");

  static Optional<Heading> of(String line) {
    if (!line.startsWith("[LINE]") || line.length() > 1_000) {
      return Optional.empty();
    }
    return name(OF_TWO.matcher(line.strip()))
        .map(name -> new Heading(name, true))
        .or(() -> name(OF_GROUP.matcher(line.strip())).map(name -> new Heading(name, false)));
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
