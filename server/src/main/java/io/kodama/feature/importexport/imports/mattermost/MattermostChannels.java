package io.kodama.feature.importexport.imports.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.MemoryBudget;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.feature.importexport.personal.PersonalState.SidebarLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the channels of all teams and the direct channels. Memberships are listed with the
 * users, so rooms are passed to the sink only after the whole export is read. Not thread-safe.
 */
final class MattermostChannels {

  private record Channel(
      String team,
      String name,
      boolean isPublic,
      boolean isArchived,
      String header,
      String purpose) {}

  private final Map<String, String> teams = new HashMap<>();
  private final Map<String, Channel> channels = new LinkedHashMap<>();
  private final Map<String, Set<String>> members = new HashMap<>();
  private final Map<String, Set<String>> directChannels = new LinkedHashMap<>();
  private final Map<String, Set<String>> admins = new HashMap<>();
  private final Map<String, String> headers = new HashMap<>();
  private final Map<String, List<String>> favorites = new LinkedHashMap<>();
  private final MemoryBudget budget = new MemoryBudget("channels and memberships");

  /** Returns the source id of a channel, or of the channel that contains a post. */
  static String id(JsonNode value) {
    String name = value.path("channel").asText(value.path("name").asText(""));
    return id(value.path("team").asText(""), name);
  }

  private static String id(String team, String channel) {
    return "mattermost:" + team + "/" + channel;
  }

  void addTeam(JsonNode team) {
    String name = team.path("name").asText("");
    String displayName = team.path("display_name").asText(name);
    budget.charge(name, displayName);
    teams.put(name, displayName);
  }

  /** An export can refer to a team that has no line of its own. */
  private void noteTeam(String name) {
    if (teams.putIfAbsent(name, name) == null) {
      budget.charge(name, name);
    }
  }

  void add(JsonNode channel) {
    String name = channel.path("name").asText("");
    String displayName = channel.path("display_name").asText("");
    String header = channel.path("header").asText("");
    String purpose = channel.path("purpose").asText("");
    budget.charge(id(channel), name, displayName, header, purpose);
    noteTeam(channel.path("team").asText(""));
    channels.put(
        id(channel),
        new Channel(
            channel.path("team").asText(""),
            displayName.isBlank() ? name : displayName,
            channel.path("type").asText("").equals("O"),
            channel.path("deleted_at").asLong() > 0,
            header,
            purpose));
  }

  void addMember(JsonNode user) {
    String userId = MattermostUsers.id(user.path("username").asText(""));
    for (JsonNode team : user.path("teams")) {
      noteTeam(team.path("name").asText(""));
      for (JsonNode channel : team.path("channels")) {
        String id = id(team.path("name").asText(""), channel.path("name").asText(""));
        if (!members.containsKey(id)) {
          budget.charge(id, id);
        }
        budget.charge(userId);
        members.computeIfAbsent(id, any -> new LinkedHashSet<>()).add(userId);
        if (channel.path("favorite").asBoolean()) {
          addFavorite(userId, id);
        }
        if (MattermostUsers.hasRole(channel, "channel_admin")) {
          admins.computeIfAbsent(id, any -> new LinkedHashSet<>()).add(userId);
        }
      }
    }
  }

  /**
   * Adds a direct channel and returns its id, which does not depend on the order of its members.
   */
  String addDirect(JsonNode value) {
    Set<String> usernames = new TreeSet<>();
    for (String field : List.of("members", "channel_members", "participants")) {
      for (JsonNode member : value.path(field)) {
        usernames.add(member.path("username").asText(member.asText("")));
      }
    }
    String id = "mattermost:@" + String.join("+", usernames);
    for (JsonNode username : value.path("favorited_by")) {
      addFavorite(MattermostUsers.id(username.asText("")), id);
    }
    if (value.hasNonNull("header")) {
      budget.charge(id, value.path("header").asText());
      headers.put(id, value.path("header").asText());
    }
    if (directChannels.putIfAbsent(id, usernames) == null) {
      budget.charge(id);
      usernames.forEach(budget::charge);
    }
    return id;
  }

  private void addFavorite(String user, String room) {
    budget.charge(user, room);
    favorites.computeIfAbsent(user, _ -> new ArrayList<>()).add(room);
  }

  void emitRooms(Sink sink) {
    favorites.forEach((user, rooms) -> sink.personal(new SidebarLayout(user, List.of(), rooms)));
    // A public channel is open only to the members of its team.
    boolean isPartitioned = teams.size() > 1;
    if (isPartitioned) {
      sink.note("The export has several teams, so new channels are imported as private.");
    }
    Map<String, Integer> uses = new HashMap<>();
    channels.values().forEach(channel -> uses.merge(channel.name(), 1, Integer::sum));
    channels.forEach(
        (id, channel) -> {
          String team = teams.getOrDefault(channel.team(), channel.team());
          boolean isUnique = uses.getOrDefault(channel.name(), 1) == 1;
          sink.room(
              new SourceRoom(
                      id,
                      channel.isPublic() && !isPartitioned
                          ? SourceRoom.Kind.CHANNEL
                          : SourceRoom.Kind.GROUP,
                      isUnique ? channel.name() : "%s (%s)".formatted(channel.name(), team),
                      List.copyOf(members.getOrDefault(id, Set.of())),
                      null,
                      channel.isArchived())
                  .withDescription(channel.header(), channel.purpose())
                  .withAdmins(admins.getOrDefault(id, Set.of())));
        });
    directChannels.forEach(
        (id, usernames) -> {
          List<String> ids = new ArrayList<>();
          usernames.forEach(username -> ids.add(MattermostUsers.id(username)));
          SourceRoom.Kind kind =
              usernames.size() == 2 ? SourceRoom.Kind.DIRECT : SourceRoom.Kind.GROUP;
          sink.room(
              new SourceRoom(id, kind, null, ids, null, false)
                  .withDescription(headers.getOrDefault(id, "")));
        });
  }
}
