package io.kodama.feature.importexport.imports.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.NamedPeople;
import io.kodama.model.Shortcodes;
import io.kodama.model.TextSpans;
import io.kodama.platform.slack.Attached;
import io.kodama.platform.slack.EmojiNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the text of a Mattermost post. It is already Markdown; only mentions and emoji
 * shortcodes are converted.
 */
final class MattermostText {

  private static final Pattern MENTION =
      Pattern.compile("(?<![\\p{L}\\p{N}@./_-])@([a-z0-9](?:[a-z0-9._-]*[a-z0-9])?)");

  private MattermostText() {}

  static String of(JsonNode post) {
    List<String> parts = new ArrayList<>();
    parts.add(marked(post.path("message").asText("")));
    for (JsonNode attached : post.path("props").path("attachments")) {
      parts.add(Attached.toMarkdown(attached, MattermostText::marked));
    }
    parts.removeIf(String::isBlank);
    return String.join("\n\n", parts);
  }

  private static String marked(String written) {
    String text = Shortcodes.replace(NamedPeople.clean(written), EmojiNames::inText);
    return TextSpans.replace(text, (_, literal) -> literal, MattermostText::names);
  }

  private static String names(String text) {
    return MENTION
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    NamedPeople.name(MattermostSource.person(found.group(1)), found.group())));
  }
}
