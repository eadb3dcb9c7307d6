package io.kodama.feature.importexport.imports.slack;

import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.slack.SlackMentionResolver;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Resolves mentions with the lists of an export.
 *
 * @param isMessage whether a mentioned user is marked for {@link MentionPlaceholders}, which
 *     replaces the Slack username with the Kodama username
 */
record SlackExportMentionResolver(SlackUsers users, SlackRooms rooms, boolean isMessage)
    implements SlackMentionResolver {

  @Override
  public String user(String id, @Nullable String label) {
    String name = users.username(id).or(() -> Optional.ofNullable(label)).orElse(id);
    String written = name.startsWith("@") ? name : "@" + name;
    return isMessage ? MentionPlaceholders.placeholder(SlackUsers.id(id), written) : written;
  }

  @Override
  public String channel(String id, @Nullable String label) {
    return "#" + rooms.nameOf(id).or(() -> Optional.ofNullable(label)).orElse(id);
  }

  @Override
  public String emoji(String name) {
    return EmojiNames.toText(name);
  }
}
