package io.kodama.feature.slack.messages;

import io.kodama.core.api.CoreStores;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.UserDirectoryStore;
import io.kodama.model.Mentions;
import io.kodama.model.UserId;
import io.kodama.platform.slack.MarkdownConverter;
import io.kodama.platform.slack.MarkdownConverter.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Escapes the text of a slash command as Slack does for {@code should_escape}. Thread-safe and
 * blocking.
 *
 * @param viewer only the users and channels that this user may see are resolved
 */
public record MrkdwnWriter(CoreStores stores, UserId viewer) {
  /** Converts a text to mrkdwn, with the IDs of the users and public channels that it names. */
  public String escapeNames(String text) {
    List<Token> tokens =
        new ArrayList<>(
            ChannelReferences.load(stores.database(), viewer, Stream.of(text)).tokens(text));
    List<Mentions.Candidate> candidates = Mentions.findCandidates(text);
    List<String> names =
        candidates.stream()
            .flatMap(candidate -> candidate.names().stream())
            .map(Mentions.Name::text)
            .toList();
    Map<String, UserId> users =
        names.isEmpty()
            ? Map.of()
            : new UserDirectoryStore(stores.database()).findByNames(viewer, names);
    for (Mentions.Candidate candidate : candidates) {
      for (Mentions.Name name : candidate.names()) {
        UserId user = users.get(name.text());
        if (user != null) {
          tokens.add(
              new Token(
                  text.offsetByCodePoints(0, candidate.from()),
                  text.offsetByCodePoints(0, name.to()),
                  "<@%s|%s>".formatted(SlackIds.user(user), name.text())));
          break;
        }
      }
    }
    return MarkdownConverter.toMrkdwn(text, tokens);
  }
}
