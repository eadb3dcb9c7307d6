package io.kodama.feature.importexport.imports.own;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.store.Profile.WorkingHours;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.Right;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.importexport.imports.ImportBundle;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceUser;
import io.kodama.feature.integrations.bots.BotFeatures;
import io.kodama.feature.integrations.bots.BotFields;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.integrations.bots.BotProtocol;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.model.ReactionText;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the {@code person} lines of a Kodama export, within the limits of the API. */
final class KodamaUserParser {

  private static final int MAX_COMMANDS = 50;
  private static final long MAX_MILLIS = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

  private KodamaUserParser() {}

  static SourceUser read(JsonNode person, ImportBundle bundle, Sink sink) {
    String username = person.path("username").asText("");
    String email = person.path("email").asText("");
    boolean isBot = person.path("bot").asBoolean();
    ProfileStore.Update profile = null;
    BotStore.Update bot = null;
    try {
      bot = isBot && person.has("rights") ? bot(person) : null;
      profile = profile(person);
    } catch (IllegalArgumentException | DateTimeException e) {
      sink.skipped(ImportReport.Kind.OTHER, SkipReason.BROKEN, "the profile of " + username);
    }
    Optional<String> small = bundle.find(person.path("picture").path("small").asText(""));
    Optional<String> large = bundle.find(person.path("picture").path("large").asText(""));
    SourceUser.Avatar picture = null;
    if (small.isPresent() && large.isPresent()) {
      picture = new SourceUser.Avatar(small.get(), large.get());
    } else if (person.has("picture")) {
      sink.skipped(
          ImportReport.Kind.OTHER, SkipReason.FILE_GONE, "the profile picture of " + username);
    }
    boolean isActive = person.path("active").asBoolean();
    Instant expiresAt = null;
    try {
      expiresAt =
          KodamaExportFields.number(person.path("expires_at"), 0, MAX_MILLIS)
              .map(Instant::ofEpochMilli)
              .orElse(null);
    } catch (IllegalArgumentException e) {
      // An unreadable end date must not grant unlimited access.
      isActive = false;
      sink.skipped(
          ImportReport.Kind.OTHER,
          SkipReason.BROKEN,
          "the end date of the deactivated user " + username);
    }
    return new SourceUser(
        KodamaExportFields.id(person.path("id")),
        username,
        person.path("name").asText(username),
        email.isEmpty() ? null : email,
        isActive,
        isBot
            ? SourceUser.Type.BOT
            : person.path("guest").asBoolean() ? SourceUser.Type.GUEST : SourceUser.Type.MEMBER,
        new SourceUser.KodamaFields(
            person.path("admin").asBoolean(),
            person.path("user_manager").asBoolean(),
            person.path("created").asLong(),
            expiresAt,
            profile,
            picture,
            bot),
        ProfileDetails.collect(field -> person.path(field.key()).asText("")));
  }

  private static ProfileStore.@Nullable Update profile(JsonNode person) {
    String reading = KodamaExportFields.line(person.path("reading"), 64);
    Status status = person.hasNonNull("status") ? status(person.path("status")) : null;
    WorkingHours hours =
        person.hasNonNull("working_hours") ? hours(person.path("working_hours")) : null;
    return reading == null && status == null && hours == null
        ? null
        : new ProfileStore.Update(null, reading, status, hours);
  }

  private static Status status(JsonNode status) {
    String emoji = KodamaExportFields.line(status.path("emoji"), ReactionText.MAX_CODE_POINTS);
    long until = KodamaExportFields.number(status.path("until"), 0, 1L << 45).orElse(0L);
    return new Status(
        emoji,
        KodamaExportFields.line(status.path("text"), 100),
        until == 0 ? null : Instant.ofEpochMilli(until));
  }

  private static WorkingHours hours(JsonNode hours) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    hours.path("days").forEach(day -> days.add(DayOfWeek.of(day.asInt())));
    return new WorkingHours(
        days,
        LocalTime.parse(hours.path("from").asText()),
        LocalTime.parse(hours.path("to").asText()),
        ZoneId.of(hours.path("time_zone").asText()));
  }

  private static BotStore.Update bot(JsonNode person) {
    Set<Right> rights = EnumSet.noneOf(Right.class);
    person
        .path("rights")
        .forEach(right -> KodamaExportFields.enumValue(right, Right.class).ifPresent(rights::add));
    rights.retainAll(EnumSet.of(Right.READ, Right.WRITE));
    List<BotStore.Command> commands = new ArrayList<>();
    for (JsonNode command : person.path("commands")) {
      String name = KodamaExportFields.line(command.path("name"), 32);
      if (name == null || commands.size() == MAX_COMMANDS) {
        throw new IllegalArgumentException("invalid commands");
      }
      commands.add(
          new BotStore.Command(
              name,
              KodamaExportFields.line(command.path("hint"), 100),
              KodamaExportFields.line(command.path("description"), 200)));
    }
    Set<BotGrant> grants = EnumSet.noneOf(BotGrant.class);
    for (JsonNode grant : person.path("grants")) {
      KodamaExportFields.enumValue(grant, BotGrant.class).ifPresent(grants::add);
    }
    BotProtocol protocol =
        KodamaExportFields.enumValue(person.path("protocol"), BotProtocol.class)
            .orElse(BotProtocol.KODAMA);
    return new BotStore.Update(null, null, rights, commands, grants, protocol, features(person));
  }

  private static BotFeatures features(JsonNode person) {
    if (!person.hasNonNull("features")) {
      return BotFeatures.DEFAULT;
    }
    try {
      return BotFields.features(BotFeatures.fromJson(person.path("features").toString()));
    } catch (ApiException e) {
      throw new IllegalArgumentException(e.detail(), e);
    }
  }
}
