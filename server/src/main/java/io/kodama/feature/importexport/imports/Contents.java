package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.SourceMessage.SourceFile;
import io.kodama.platform.config.TeamChoices;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects an export before anything is stored: messages in the spool, everything else in memory.
 * The first record with an id wins. Not thread-safe.
 */
final class Contents implements Source.Sink {

  /** In characters. Ids are keys of a database index. */
  private static final int MAX_ID = 800;

  private static final long LATEST = Instant.parse("9999-12-31T00:00:00Z").toEpochMilli();

  /** A custom emoji, and the id of the user who added it. */
  record CustomEmoji(SourceFile image, @Nullable String addedBy) {}

  private final Map<String, SourcePerson> people = new LinkedHashMap<>();
  private final Map<String, SourceRoom> rooms = new LinkedHashMap<>();
  private final Map<String, CustomEmoji> emoji = new LinkedHashMap<>();
  private final Set<String> authors = new LinkedHashSet<>();
  private final Set<String> roomsWithMessages = new LinkedHashSet<>();
  private final MemoryBudget budget = new MemoryBudget("users, rooms and emoji");
  private final Spool spool;
  private final Report report;
  private final Runnable onMessage;
  private TeamChoices settings = TeamChoices.NONE;
  private boolean hasUnreadableMessages;

  Contents(Spool spool, Report report, Runnable onMessage) {
    this.spool = spool;
    this.report = report;
    this.onMessage = onMessage;
  }

  private static boolean isId(String id) {
    return id.length() <= MAX_ID && id.indexOf('\0') < 0;
  }

  /** Returns whether the database can store this time. */
  static boolean isTime(long millis) {
    return millis > 0 && millis < LATEST;
  }

  @Override
  public void person(SourcePerson person) {
    if (!isId(person.id())) {
      leftOut(Kind.PEOPLE, LeftOut.BROKEN, "user " + person.username());
    } else if (people.putIfAbsent(person.id(), person) == null) {
      budget.keep(person.id(), person.username(), person.name(), person.email());
      budget.keep(person.own() == null ? null : person.own().toString());
    }
  }

  @Override
  public void room(SourceRoom room) {
    if (!isId(room.id())) {
      leftOut(Kind.ROOMS, LeftOut.BROKEN, "room " + room.name());
    } else if (rooms.putIfAbsent(room.id(), room) == null) {
      budget.keep(room.id(), room.name(), room.creator(), room.description());
      room.members().forEach(budget::keep);
    }
  }

  @Override
  public void emoji(SourceFile image) {
    emoji(image, null);
  }

  @Override
  public void emoji(SourceFile image, @Nullable String addedBy) {
    if (emoji.putIfAbsent(image.name(), new CustomEmoji(image, addedBy)) == null) {
      budget.keep(image.name(), image.path(), image.url(), addedBy);
    } else {
      leftOut(Kind.EMOJI, LeftOut.DUPLICATE, ":" + image.name() + ":");
    }
  }

  @Override
  public void settings(TeamChoices chosen) {
    settings = chosen;
  }

  @Override
  public void message(SourceMessage message) throws IOException {
    if (!isId(message.room()) || !isId(message.author()) || !isId(message.id())) {
      leftOut(Kind.MESSAGES, LeftOut.BROKEN, "message " + message.id());
    } else if (!isTime(message.atMillis())) {
      leftOut(Kind.MESSAGES, LeftOut.NO_TIME, "message " + message.id());
    } else {
      if (authors.add(message.author())) {
        budget.keep(message.author(), message.author());
      }
      if (roomsWithMessages.add(message.room())) {
        budget.keep(message.room(), message.room());
      }
      spool.add(message);
      onMessage.run();
    }
  }

  @Override
  public void leftOut(Kind kind, LeftOut reason, String place) {
    hasUnreadableMessages |= kind == Kind.MESSAGES && reason.isUnreadable();
    report.leftOut(kind, reason, place);
  }

  /**
   * Completes the collection. Adds the authors and rooms that only messages refer to; such a room
   * is private to its authors.
   */
  void finish() throws NothingToImportException {
    boolean isEmpty =
        people.isEmpty()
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
      people.computeIfAbsent(id, _ -> new SourcePerson(id, local(id), local(id), null));
    }
    for (String id : roomsWithMessages) {
      rooms.computeIfAbsent(
          id, _ -> new SourceRoom(id, SourceRoom.Kind.GROUP, local(id), List.of(), null, false));
    }
  }

  /** Returns an id without the name of its source. */
  static String local(String id) {
    return id.substring(id.indexOf(':') + 1);
  }

  Map<String, SourcePerson> people() {
    return people;
  }

  Map<String, SourceRoom> rooms() {
    return rooms;
  }

  Iterable<CustomEmoji> customEmoji() {
    return emoji.values();
  }

  TeamChoices chosenSettings() {
    return settings;
  }
}
