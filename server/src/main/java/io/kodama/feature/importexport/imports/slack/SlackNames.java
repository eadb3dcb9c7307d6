package io.kodama.feature.importexport.imports.slack;

import io.kodama.feature.importexport.imports.NamedPeople;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.slack.Names;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Resolves mentions with the lists of an export.
 *
 * @param isMessage whether a mentioned user is marked for {@link NamedPeople}, which replaces the
 *     Slack username with the Kodama username
 */
record SlackNames(SlackPeople people, SlackRooms rooms, boolean isMessage) implements Names {

  @Override
  public String user(String id, @Nullable String label) {
    String name = people.username(id).or(() -> Optional.ofNullable(label)).orElse(id);
    String written = name.startsWith("@") ? name : "@" + name;
    return isMessage ? NamedPeople.name(SlackPeople.id(id), written) : written;
  }

  @Override
  public String channel(String id, @Nullable String label) {
    return "#" + rooms.nameOf(id).or(() -> Optional.ofNullable(label)).orElse(id);
  }

  @Override
  public String emoji(String name) {
    return EmojiNames.inText(name);
  }
}
