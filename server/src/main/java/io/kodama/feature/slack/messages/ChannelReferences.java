package io.kodama.feature.slack.messages;

import io.kodama.feature.slack.api.ChannelNameStore;
import io.kodama.feature.slack.api.ChannelNameStore.Channel;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.slack.MarkdownConverter;
import io.kodama.platform.slack.MarkdownConverter.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds {@code #name} and the web app's channel links in texts, and writes them as {@code
 * <#C…|name>}.
 */
final class ChannelReferences {
  static final ChannelReferences NONE = new ChannelReferences(List.of());

  /** Further references in a text stay as typed. */
  private static final int MAX_PER_TEXT = 50;

  /** A name has a letter, so that the number of an issue causes no query. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?<![\\\\!])\\[#[^\\[\\]\n]{1,200}+]\\(https?://[^\\s()]{1,300}/r/(?<id>\\d{1,19})\\)"
              + "|(?<![\\w&#/\\\\])[#＃](?=[\\d_-]*+\\p{L})(?<name>(?<ascii>[\\w-]*+)[\\p{L}\\p{M}\\p{N}_-]*+)");

  private final Map<RoomId, Channel> byId = new HashMap<>();
  private final Map<String, Channel> byName = new HashMap<>();

  /** A name refers to the first of these channels that has it. */
  ChannelReferences(List<Channel> channels) {
    for (Channel channel : channels) {
      byId.put(channel.id(), channel);
      byName.putIfAbsent(ChannelNameStore.normalize(channel.name()), channel);
    }
  }

  /** Reads the public channels that the texts refer to. Runs one query if there is a reference. */
  static ChannelReferences load(Database database, UserId viewer, Stream<String> texts) {
    List<MatchResult> found = texts.flatMap(ChannelReferences::find).toList();
    if (found.isEmpty()) {
      return NONE;
    }
    return new ChannelReferences(
        new ChannelNameStore(database)
            .listReferenced(
                viewer,
                found.stream().flatMap(match -> idOf(match).stream()).distinct().toList(),
                found.stream()
                    .flatMap(ChannelReferences::namesOf)
                    .map(ChannelNameStore::normalize)
                    .distinct()
                    .toList()));
  }

  /** Returns the replacements in order. They can lie inside code or a URL. */
  List<Token> tokens(String text) {
    return byId.isEmpty()
        ? List.of()
        : find(text).flatMap(match -> resolve(match).stream()).toList();
  }

  private Optional<Token> resolve(MatchResult match) {
    for (String name : namesOf(match).toList()) {
      Channel channel = byName.get(ChannelNameStore.normalize(name));
      if (channel != null) {
        return Optional.of(token(match.start(), match.start("name") + name.length(), channel));
      }
    }
    return idOf(match).map(byId::get).map(channel -> token(match.start(), match.end(), channel));
  }

  private static Token token(int from, int to, Channel channel) {
    return new Token(
        from,
        to,
        "<#%s|%s>"
            .formatted(
                SlackIds.channel(channel.id(), RoomType.CHANNEL),
                MarkdownConverter.escape(channel.name())));
  }

  private static Stream<MatchResult> find(String text) {
    return text.indexOf('#') < 0 && text.indexOf('＃') < 0
        ? Stream.empty()
        : REFERENCE.matcher(text).results().limit(MAX_PER_TEXT);
  }

  private static Optional<RoomId> idOf(MatchResult match) {
    String id = match.group("id");
    return id == null ? Optional.empty() : Ids.parse(id).map(RoomId::new);
  }

  /** Japanese text can follow an ASCII name without a space. */
  private static Stream<String> namesOf(MatchResult match) {
    return Stream.of(match.group("name"), match.group("ascii")).filter(Objects::nonNull);
  }
}
