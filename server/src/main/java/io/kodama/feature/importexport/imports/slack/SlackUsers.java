package io.kodama.feature.importexport.imports.slack;

import static io.kodama.feature.importexport.imports.slack.SlackFields.name;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.store.ProfileDetails;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceUser;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The users and bots of an export, including authors that it does not list. Not thread-safe. */
final class SlackUsers {

  private static final String UNKNOWN = "unknown";
  private static final String SLACKBOT = "USLACKBOT";

  /** As in "added an integration to this channel: {@code <https://…/services/B1|github>}". */
  private static final Pattern BOT_LINK = Pattern.compile("/services/(\\w{1,32})\\|([^<>]{1,80})>");

  private final Sink sink;
  private final Map<String, String> usernames = new HashMap<>();
  private final Set<String> guests = new HashSet<>();
  private final Map<String, String> usersByBot = new HashMap<>();
  private final Map<String, String> botNames = new HashMap<>();

  /** Bots that wrote a message without a name in it. A later record may name them. */
  private final Set<String> namelessBots = new LinkedHashSet<>();

  /** The same for authors that no user list has. */
  private final Set<String> namelessUsers = new LinkedHashSet<>();

  SlackUsers(Sink sink) {
    this.sink = sink;
  }

  static String id(String slackId) {
    return "slack:" + slackId;
  }

  /** Notes a guest, who then stays a guest even if another list of the export disagrees. */
  void noteGuest(JsonNode user) {
    if (isGuest(user)) {
      guests.add(name(user.path("id")));
      SlackFields.checkCount(guests.size(), "guests");
    }
  }

  /** Multi-channel guests, single-channel guests and users of other organizations. */
  private static boolean isGuest(JsonNode user) {
    return user.path("is_restricted").asBoolean()
        || user.path("is_ultra_restricted").asBoolean()
        || user.path("is_stranger").asBoolean()
        || user.path("is_external").asBoolean();
  }

  /** Reads an entry of a user list. The first entry for an ID wins. */
  void add(JsonNode user, String place) {
    String id = name(user.path("id"));
    if (id.isEmpty()) {
      sink.skipped(SkipReason.NOBODY, place);
      return;
    }
    JsonNode profile = user.path("profile");
    String username = name(user.path("name"), user.path("id"));
    String name =
        name(profile.path("real_name"), user.path("real_name"), profile.path("display_name"));
    String email = name(profile.path("email"));
    boolean isBot =
        user.path("is_bot").asBoolean()
            || user.path("is_workflow_bot").asBoolean()
            || id.equals(SLACKBOT);
    sink.user(
        new SourceUser(
                id(id),
                username,
                name.isEmpty() ? username : name,
                email.isEmpty() ? null : email,
                !user.path("deleted").asBoolean())
            .withDetails(
                ProfileDetails.collect(
                    field ->
                        switch (field) {
                          case JOB_TITLE -> profile.path("title").asText("");
                          case DEPARTMENT -> "";
                          case PHONE -> profile.path("phone").asText("");
                        }))
            .withType(
                isBot
                    ? SourceUser.Type.BOT
                    : isGuest(user) || guests.contains(id)
                        ? SourceUser.Type.GUEST
                        : SourceUser.Type.MEMBER));
    String bot = name(profile.path("bot_id"));
    if (usernames.putIfAbsent(id, username) == null && !bot.isEmpty()) {
      usersByBot.put(bot, id);
    }
  }

  Optional<String> username(String id) {
    return Optional.ofNullable(usernames.get(id));
  }

  /** Learns the name of a bot from a message or from a notice such as {@code bot_add}. */
  void noteBotName(JsonNode message) {
    String bot = name(message.path("bot_id"));
    String subtype = message.path("subtype").asText("");
    String profile = name(message.path("bot_profile").path("name"));
    if (!profile.isEmpty()) {
      botNames.put(bot, profile);
    } else if (subtype.equals("bot_message")) {
      String username = name(message.path("username"));
      if (!username.isEmpty()) {
        botNames.putIfAbsent(bot, username);
      }
    } else if (subtype.startsWith("bot_")) {
      Matcher link = BOT_LINK.matcher(message.path("text").asText(""));
      if (link.find()) {
        botNames.put(link.group(1), link.group(2));
      }
    }
    SlackFields.checkCount(botNames.size() + namelessBots.size(), "bots");
  }

  /** Returns the ID of a message's author, and passes an unlisted author to the sink. */
  String author(JsonNode message) {
    String bot = name(message.path("bot_id"));
    String user =
        name(
            message.path("comment").path("user"),
            message.path("user"),
            message.path("bot_profile").path("user_id"));
    if (user.isEmpty()) {
      user =
          bot.isEmpty()
              ? name(message.path("file").path("user"))
              : usersByBot.getOrDefault(bot, "");
    }
    if (!user.isEmpty()) {
      if (!usernames.containsKey(user)) {
        String author = user;
        unlisted(user, message).ifPresentOrElse(sink::user, () -> namelessUsers.add(author));
        SlackFields.checkCount(namelessUsers.size(), "unlisted authors");
      }
      return id(user);
    }
    String name = name(message.path("username"), message.path("bot_profile").path("name"));
    if (name.isEmpty() && !bot.isEmpty()) {
      namelessBots.add(bot);
      return id(bot + "/" + bot);
    }
    SourceUser author =
        name.isEmpty() ? SourceUser.unknown(id("/" + UNKNOWN)) : bot(bot + "/" + name, name);
    sink.user(author);
    return author.id();
  }

  /** Returns empty if the message does not name its author. Another message may. */
  private static Optional<SourceUser> unlisted(String id, JsonNode message) {
    if (id.equals(SLACKBOT)) {
      return Optional.of(
          new SourceUser(id(id), "slackbot", "Slackbot", null).withType(SourceUser.Type.BOT));
    }
    JsonNode profile = message.path("user_profile");
    String app = name(message.path("bot_profile").path("name"));
    if (profile.isEmpty() && !app.isEmpty()) {
      return Optional.of(bot(id, app));
    }
    String username =
        name(profile.path("name"), profile.path("real_name"), profile.path("display_name"));
    String name =
        name(profile.path("real_name"), profile.path("display_name"), profile.path("name"));
    return username.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SourceUser(id(id), username, name, null, false)
                .withType(isGuest(profile) ? SourceUser.Type.GUEST : SourceUser.Type.MEMBER));
  }

  private static SourceUser bot(String id, String name) {
    return new SourceUser(id(id), name, name, null).withType(SourceUser.Type.BOT);
  }

  /** Passes the authors without a name to the sink. Call after the last message. */
  void finish() {
    namelessUsers.forEach(user -> sink.user(SourceUser.unknown(id(user))));
    for (String bot : namelessBots) {
      sink.user(bot(bot + "/" + bot, botNames.getOrDefault(bot, bot)));
    }
  }
}
