package io.kodama.feature.integrations.bots;

import static io.kodama.feature.integrations.bots.BotGrant.JOIN_CHANNELS;
import static io.kodama.feature.integrations.bots.BotGrant.LIST_CHANNELS;
import static io.kodama.feature.integrations.bots.BotGrant.LIST_USERS;
import static io.kodama.feature.integrations.bots.BotGrant.PIN;
import static io.kodama.feature.integrations.bots.BotGrant.POST_PUBLIC;
import static io.kodama.feature.integrations.bots.BotGrant.ROOMS;
import static io.kodama.feature.integrations.bots.BotGrant.START_DIRECT;
import static io.kodama.feature.integrations.bots.BotGrant.USERS;

import io.kodama.core.store.Right;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The supported scopes and events of Slack, with the least rights that each needs. */
public final class SlackScopes {
  private static final Map<String, List<Enum<?>>> SCOPES =
      index(
          needs("team:read"),
          needs("channels:history groups:history im:history mpim:history", Right.READ),
          needs("metadata.message:read", Right.READ),
          needs("app_mentions:read emoji:read files:read pins:read reactions:read", Right.READ),
          needs("assistant:write chat:write commands files:write reactions:write", Right.WRITE),
          needs("chat:write.public", Right.WRITE, POST_PUBLIC),
          needs("im:write mpim:write", Right.WRITE, START_DIRECT),
          needs("pins:write", Right.WRITE, PIN),
          needs("channels:read groups:read im:read mpim:read", LIST_CHANNELS),
          needs("channels:join", JOIN_CHANNELS),
          needs("channels:manage channels:write.invites channels:write.topic", ROOMS),
          needs("groups:write groups:write.invites groups:write.topic", ROOMS),
          needs("users:read users.profile:read usergroups:read dnd:read", LIST_USERS),
          needs("users:read.email", USERS));

  private static final Map<String, List<Enum<?>>> EVENTS =
      index(
          needs("app_home_opened assistant_thread_started"),
          needs("app_mention message.channels message.groups message.im message.mpim", Right.READ),
          needs("reaction_added reaction_removed pin_added pin_removed", Right.READ),
          needs(
              "member_joined_channel member_left_channel channel_rename group_rename", Right.READ),
          needs("channel_created channel_archive channel_unarchive channel_deleted", LIST_CHANNELS),
          needs("group_archive group_unarchive group_deleted", LIST_CHANNELS),
          needs("channel_left group_left"),
          needs("team_join user_change", USERS));

  private record Requirement(String names, List<Enum<?>> rights) {}

  private SlackScopes() {}

  /** Returns the value of {@code X-OAuth-Scopes}: all scopes that these rights cover. */
  public static String header(Set<Right> rights, Set<BotGrant> grants) {
    Predicate<Enum<?>> held =
        right ->
            right instanceof BotGrant grant ? grant.isCoveredBy(grants) : rights.contains(right);
    return SCOPES.entrySet().stream()
        .filter(scope -> scope.getValue().stream().allMatch(held))
        .map(Map.Entry::getKey)
        .collect(Collectors.joining(","));
  }

  /** Returns empty if the scope is unsupported. */
  static Optional<List<Enum<?>>> rightsForScope(String scope) {
    return Optional.ofNullable(SCOPES.get(scope));
  }

  /** Returns empty if the event is unsupported. */
  static Optional<List<Enum<?>>> rightsForEvent(String event) {
    return Optional.ofNullable(EVENTS.get(event));
  }

  private static Requirement needs(String names, Enum<?>... rights) {
    return new Requirement(names, List.of(rights));
  }

  private static Map<String, List<Enum<?>>> index(Requirement... requirements) {
    Map<String, List<Enum<?>>> byName = new TreeMap<>();
    for (Requirement one : requirements) {
      Stream.of(one.names().split(" ")).forEach(name -> byName.put(name, one.rights()));
    }
    return byName;
  }
}
