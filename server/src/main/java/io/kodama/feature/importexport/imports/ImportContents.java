package io.kodama.feature.importexport.imports;

import io.kodama.core.intake.GatedDrafts;
import io.kodama.feature.importexport.access.AccessRule;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.personal.PersonalState;
import io.kodama.platform.config.TeamOverrides;
import io.kodama.platform.version.GatedFeature;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects an export before anything is stored: messages in the spool, everything else in memory.
 * The first record with an id wins. Not thread-safe.
 */
final class ImportContents implements ImportSource.Sink {

  /** In characters. Ids are keys of a database index. */
  private static final int MAX_ID_LENGTH = 800;

  private static final long MAX_TIME_MILLIS = Instant.parse("9999-12-31T00:00:00Z").toEpochMilli();

  /** A custom emoji, and the id of the user who added it. */
  record CustomEmoji(SourceFile image, @Nullable String addedBy) {}

  private final Map<String, SourceUser> users = new LinkedHashMap<>();
  private final Map<String, SourceRoom> rooms = new LinkedHashMap<>();
  private final Map<String, CustomEmoji> emoji = new LinkedHashMap<>();
  private final List<PersonalState> personalState = new ArrayList<>();
  private final List<AccessRule> accessRules = new ArrayList<>();
  private final Set<String> authors = new LinkedHashSet<>();
  private final Set<String> roomsWithMessages = new LinkedHashSet<>();
  private final MemoryBudget budget = new MemoryBudget("users, rooms and emoji");
  private final ImportDependencies ports;
  private final MessageSpool spool;
  private final ImportReport report;
  private final Runnable onMessage;
  private TeamOverrides settings = TeamOverrides.NONE;
  private List<String> blockedWords = List.of();
  private boolean hasUnreadableMessages;

  ImportContents(
      ImportDependencies ports, MessageSpool spool, ImportReport report, Runnable onMessage) {
    this.ports = ports;
    this.spool = spool;
    this.report = report;
    this.onMessage = onMessage;
  }

  private static boolean isValidId(String id) {
    return id.length() <= MAX_ID_LENGTH && id.indexOf('\0') < 0;
  }

  /** Returns whether the database can store this time. */
  static boolean isValidTime(long millis) {
    return millis > 0 && millis < MAX_TIME_MILLIS;
  }

  @Override
  public void user(SourceUser person) {
    if (!isValidId(person.id())) {
      skipped(Kind.PEOPLE, SkipReason.BROKEN, "user " + person.username());
    } else if (users.putIfAbsent(person.id(), person) == null) {
      budget.charge(person.id(), person.username(), person.name(), person.email());
      budget.charge(person.own() == null ? null : person.own().toString());
    }
  }

  @Override
  public void room(SourceRoom room) {
    if (!isValidId(room.id())) {
      skipped(Kind.ROOMS, SkipReason.BROKEN, "room " + room.name());
    } else if (rooms.putIfAbsent(room.id(), room) == null) {
      budget.charge(room.id(), room.name(), room.creator());
      room.description().forEach(budget::charge);
      room.members().forEach(budget::charge);
    }
  }

  @Override
  public void emoji(SourceFile image) {
    emoji(image, null);
  }

  @Override
  public void emoji(SourceFile image, @Nullable String addedBy) {
    if (emoji.putIfAbsent(image.name(), new CustomEmoji(image, addedBy)) == null) {
      budget.charge(image.name(), image.path(), image.url(), addedBy);
    } else {
      skipped(Kind.EMOJI, SkipReason.DUPLICATE, ":" + image.name() + ":");
    }
  }

  @Override
  public void settings(TeamOverrides chosen) {
    settings = chosen;
  }

  @Override
  public void blockedWords(List<String> words) {
    blockedWords = words;
  }

  @Override
  public void personal(PersonalState item) {
    budget.charge(item.toString());
    personalState.add(item);
  }

  @Override
  public void accessRule(AccessRule rule) {
    budget.charge(rule.toString());
    accessRules.add(rule);
  }

  @Override
  public void message(SourceMessage message) throws IOException {
    if (!isValidId(message.room()) || !isValidId(message.author()) || !isValidId(message.id())) {
      skipped(Kind.MESSAGES, SkipReason.BROKEN, "message " + message.id());
    } else if (!isValidTime(message.atMillis())) {
      skipped(Kind.MESSAGES, SkipReason.NO_TIME, "message " + message.id());
    } else {
      if (authors.add(message.author())) {
        budget.charge(message.author(), message.author());
      }
      if (roomsWithMessages.add(message.room())) {
        budget.charge(message.room(), message.room());
      }
      requireGate(message.extras().note() != null, GatedDrafts.NOTES);
      requireGate(message.extras().request() != null, GatedDrafts.REQUESTS);
      spool.add(message);
      onMessage.run();
    }
  }

  private void requireGate(boolean isNeeded, GatedFeature gate) {
    if (isNeeded && !ports.imports().database().versions().allows(gate)) {
      throw new ImportLimitException(
          "The export has tasks, approvals or notes. Import it after all servers are upgraded.");
    }
  }

  @Override
  public Optional<InputStream> download(SourceFile file) throws IOException {
    return ports.files().isAvailable(file)
        ? Optional.of(ports.files().download(file))
        : Optional.empty();
  }

  @Override
  public void note(String text) {
    report.note(text);
  }

  @Override
  public void skipped(Kind kind, SkipReason reason, String place) {
    hasUnreadableMessages |= kind == Kind.MESSAGES && reason.isUnreadable();
    report.skipped(kind, reason, place);
  }

  /**
   * Completes the collection. Adds the authors and rooms that only messages refer to; such a room
   * is private to its authors.
   */
  void finish(ImportSource source) throws NothingToImportException {
    boolean isEmpty =
        users.isEmpty()
            && emoji.isEmpty()
            && rooms.values().stream().allMatch(room -> room.kind() != SourceRoom.Kind.CHANNEL);
    if (spool.size() == 0 && (isEmpty || hasUnreadableMessages)) {
      throw new NothingToImportException(
          "Nothing was imported: %s. Check that the file is a complete export.%s"
              .formatted(
                  isEmpty ? "no user or message was recognized" : "no message could be read",
                  report.examples()));
    }
    for (String id : authors) {
      users.computeIfAbsent(id, source::unlistedAuthor);
    }
    for (String id : roomsWithMessages) {
      rooms.computeIfAbsent(
          id, _ -> new SourceRoom(id, SourceRoom.Kind.GROUP, localId(id), List.of(), null, false));
    }
  }

  /** Returns an id without the name of its source. */
  static String localId(String id) {
    return id.substring(id.indexOf(':') + 1);
  }

  Map<String, SourceUser> users() {
    return users;
  }

  Map<String, SourceRoom> rooms() {
    return rooms;
  }

  Iterable<CustomEmoji> customEmoji() {
    return emoji.values();
  }

  List<PersonalState> personalState() {
    return personalState;
  }

  List<String> chosenBlockedWords() {
    return blockedWords;
  }

  TeamOverrides chosenSettings() {
    return settings;
  }

  List<AccessRule> accessRules() {
    return accessRules;
  }
}
