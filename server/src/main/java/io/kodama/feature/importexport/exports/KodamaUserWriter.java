package io.kodama.feature.importexport.exports;

import static io.kodama.feature.importexport.exports.JsonLinesWriter.epochMillis;

import io.kodama.core.store.Profile;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.importexport.exports.ExportStore.Account;
import io.kodama.feature.integrations.bots.BotFeatures;
import io.kodama.feature.integrations.bots.BotProtocol;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.model.UserId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Writes the {@code person} lines of the Kodama format. */
final class KodamaUserWriter {

  private final ExportArchive archive;
  private final ProfileStore profiles;
  private final ExportScope scope;
  private final Map<UserId, Bot> bots = new HashMap<>();

  KodamaUserWriter(ExportArchive archive, ExportDependencies ports, ExportScope scope) {
    this.archive = archive;
    this.profiles = ports.profiles();
    this.scope = scope;
    if (scope != ExportScope.MEMBER) {
      ports.bots().list().forEach(bot -> bots.put(bot.userId(), bot));
    }
  }

  void write(ExportedUsers users, JsonLinesWriter lines) throws IOException {
    Map<UserId, Profile> profilesById = users.profiles();
    for (Account account : users.all()) {
      Map<String, Object> line = new LinkedHashMap<>();
      line.put("id", account.userId().toString());
      line.put("username", account.username());
      line.put("name", account.displayName());
      line.put("active", account.active());
      line.put("guest", account.access().guest());
      Instant expiresAt = account.access().expiresAt();
      if (expiresAt != null) {
        line.put("expires_at", expiresAt.toEpochMilli());
      }
      if (scope != ExportScope.MEMBER) {
        line.put("email", account.email());
        line.put("admin", account.admin());
        if (account.userManager()) {
          line.put("user_manager", true);
        }
        line.put("created", epochMillis(account.createdAt()));
      }
      addProfile(
          line, account.userId(), profilesById.getOrDefault(account.userId(), Profile.EMPTY));
      Bot bot = bots.get(account.userId());
      if (bot != null) {
        line.put("rights", names(bot.rights()));
        if (!bot.grants().isEmpty()) {
          line.put("grants", names(bot.grants()));
        }
        if (bot.protocol() == BotProtocol.SLACK) {
          line.put("protocol", "slack");
        }
        line.put("commands", bot.commands());
        if (!bot.features().equals(BotFeatures.DEFAULT)) {
          // Like the bot's own URL, the others can contain secrets.
          line.put("features", bot.features().toJson().without("request_urls"));
        }
      }
      lines.write("person", line);
    }
  }

  private static List<String> names(Set<? extends Enum<?>> values) {
    return values.stream().sorted().map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
  }

  private void addProfile(Map<String, Object> line, UserId user, Profile profile) {
    line.put("bot", profile.bot());
    line.put("reading", profile.reading());
    for (ProfileField field : ProfileField.values()) {
      String text = profile.details().text(field);
      // A guest can also export a room.
      if (text != null && (field != ProfileField.PHONE || scope != ExportScope.MEMBER)) {
        line.put(field.key(), text);
      }
    }
    Profile.Status status = profile.status();
    if (status != null) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("emoji", status.emoji());
      fields.put("text", status.text());
      fields.put("until", epochMillis(status.until()));
      line.put("status", fields);
    }
    Profile.WorkingHours hours = profile.workingHours();
    if (hours != null) {
      line.put(
          "working_hours",
          Map.of(
              "days", hours.days().stream().map(DayOfWeek::getValue).sorted().toList(),
              "from", hours.from().toString(),
              "to", hours.to().toString(),
              "time_zone", hours.zone().getId()));
    }
    String avatarId = profile.pictureId();
    if (avatarId != null) {
      line.put(
          "picture",
          Map.of(
              "small",
              scheduleAvatar(user, avatarId, false),
              "large",
              scheduleAvatar(user, avatarId, true)));
    }
  }

  private String scheduleAvatar(UserId user, String id, boolean isLarge) {
    return archive.schedule(
        "people/%s-%s.jpg".formatted(user, isLarge ? "large" : "small"),
        () -> profiles.findAvatar(id, isLarge).map(ByteArrayInputStream::new));
  }
}
