package io.kodama.feature.slack.messages;

import io.kodama.core.api.CoreStores;
import io.kodama.core.user.UserStore;
import io.kodama.feature.groups.Group;
import io.kodama.feature.groups.GroupStore;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.Mentions;
import io.kodama.model.Room;
import io.kodama.model.RoomType;
import io.kodama.model.Shortcodes;
import io.kodama.model.TextSpans;
import io.kodama.platform.slack.EmojiNames;
import io.kodama.platform.slack.SlackMentionResolver;
import io.kodama.platform.slack.SlackMessageConverter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves the Slack IDs in one message to the names that Kodama's mentions use. Single use. */
final class IdMentionResolver implements SlackMentionResolver {
  /** Further IDs in a message are treated as unknown. */
  private static final int MAX_LOOKUPS = 500;

  /** A noncharacter that encloses each mention until {@link #finish} is called. */
  private static final String EDGE = "\uFDD5";

  private static final Pattern JOINED_EDGE =
      Pattern.compile("(?<=[A-Za-z0-9])\uFDD5++(?=[A-Za-z0-9@])");

  private static final Pattern MENTION = Pattern.compile("<[@#!][^<>\n]++>");

  private final CoreStores stores;
  private final SlackAudience audience;
  private final Map<String, Optional<String>> names = new HashMap<>();

  IdMentionResolver(CoreStores stores, SlackAudience audience) {
    this.stores = stores;
    this.audience = audience;
  }

  /** Adds a space where a mention would run into a word. */
  @Override
  public String finish(String markdown) {
    return JOINED_EDGE.matcher(markdown).replaceAll(" ").replace(EDGE, "");
  }

  @Override
  public String user(String id, @Nullable String label) {
    return mention(
        lookUp(
            id,
            label,
            () ->
                SlackIds.parseUser(id)
                    .flatMap(stores.users()::find)
                    .filter(user -> !user.isDeleted())
                    .map(UserStore.User::username)));
  }

  @Override
  public String channel(String id, @Nullable String label) {
    return "#"
        + lookUp(
            id,
            label,
            () ->
                SlackIds.parseChannel(id)
                    .flatMap(stores.rooms()::find)
                    .filter(this::isVisible)
                    .map(room -> mayName(room) ? room.name() : id));
  }

  private boolean isVisible(Room room) {
    return room.type() == RoomType.CHANNEL
        || stores.rooms().findMembership(room.roomId(), audience.bot()).isPresent();
  }

  private boolean mayName(Room room) {
    return room.type() == RoomType.CHANNEL || audience.isWithin(room.roomId(), stores.rooms());
  }

  @Override
  public String group(String id, @Nullable String label) {
    GroupStore groups = new GroupStore(stores.database());
    return mention(
        lookUp(
            id, label, () -> SlackIds.parseUserGroup(id).flatMap(groups::find).map(Group::handle)));
  }

  @Override
  public String broadcast(String keyword) {
    return mention(keyword.equals("here") ? keyword : Mentions.ALL);
  }

  @Override
  public String emoji(String name) {
    return EmojiNames.toText(name);
  }

  @Override
  public String markdown(String text) {
    return TextSpans.replace(
        Shortcodes.replace(text, this::emoji),
        (_, literal) -> literal,
        prose ->
            MENTION
                .matcher(prose)
                .replaceAll(
                    found ->
                        Matcher.quoteReplacement(
                            SlackMessageConverter.toPlainText(found.group(), this))));
  }

  /** Keeps {@link #markdown} from resolving what only looks like a mention. */
  static String protect(String text) {
    return text.replace("<", "<" + EDGE);
  }

  private static String mention(String name) {
    return EDGE + (name.startsWith("@") ? "" : "@") + name + EDGE;
  }

  private String lookUp(String id, @Nullable String label, Supplier<Optional<String>> query) {
    return names
        .computeIfAbsent(id, _ -> names.size() < MAX_LOOKUPS ? query.get() : Optional.empty())
        .orElse(label == null ? id : label);
  }
}
