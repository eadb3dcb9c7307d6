package io.kodama.feature.importexport.imports.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.model.Shortcodes;
import io.kodama.model.TextSpans;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.slack.SlackAttachments;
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
    parts.add(convert(post.path("message").asText("")));
    for (JsonNode attached : post.path("props").path("attachments")) {
      parts.add(SlackAttachments.toMarkdown(attached, MattermostText::convert));
    }
    parts.removeIf(String::isBlank);
    return String.join("\n\n", parts);
  }

  private static String convert(String written) {
    String text = Shortcodes.replace(MentionPlaceholders.clean(written), EmojiNames::toText);
    return TextSpans.replace(text, (_, literal) -> literal, MattermostText::replaceMentions);
  }

  private static String replaceMentions(String text) {
    return MENTION
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    MentionPlaceholders.placeholder(
                        MattermostUsers.id(found.group(1)), found.group())));
  }
}
