package io.kodama.feature.importexport.imports;

import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.feature.importexport.imports.ImportStore.Seat;
import io.kodama.feature.importexport.imports.Report.End;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates and finalizes the rooms of an export. A new room gets its members only after all its
 * messages are stored, so that members are not notified of each message. Not thread-safe.
 */
final class Rooms {

  private static final int MAX_NAME = 100;

  private final Importer.Ports ports;
  private final Accounts accounts;
  private final Report report;

  Rooms(Importer.Ports ports, Accounts accounts, Report report) {
    this.ports = ports;
    this.accounts = accounts;
    this.report = report;
  }

  /**
   * The room that messages are imported into.
   *
   * @param id null in a dry run if the room does not exist yet
   * @param isNew whether no earlier import has finished the room
   * @param isOurs whether this import created the room and is its only writer
   * @param isInUse whether the room has members, who must not be notified of imported messages
   * @param before the newest sequence number before the import
   * @param name identifies the room in the report
   */
  record Place(
      @Nullable RoomId id,
      boolean isNew,
      boolean isOurs,
      boolean isInUse,
      long before,
      String name) {}

  /**
   * Finds or creates the target room.
   *
   * @param known the local room id; null if the room was never imported
   * @param sinceMillis the creation time for a new room
   */
  Place find(SourceRoom room, @Nullable Long known, long sinceMillis) {
    String label = label(room);
    boolean isNew = known == null || !ports.imports().isOpen(new RoomId(known));
    report.add(Kind.ROOMS, isNew ? End.IMPORTED : End.THERE_ALREADY);
    reportSkipped(room, label);
    if (ports.isTrial()) {
      return new Place(known == null ? null : new RoomId(known), isNew, false, false, 0, label);
    }
    RoomId id = known == null ? make(room, sinceMillis) : new RoomId(known);
    long before = ports.messages().heads(List.of(id)).getOrDefault(id, RoomHead.START).seq();
    boolean isInUse = ports.imports().isInUse(id);
    if (!isNew) {
      ports.imports().join(id, members(room));
    } else if (room.own() != null) {
      configure(id, room.own(), isInUse, label);
    }
    return new Place(id, isNew, known == null && before == 0 && !isInUse, isInUse, before, label);
  }

  private void reportSkipped(SourceRoom room, String label) {
    if (!room.description().isEmpty()) {
      report.leftOut(
          Kind.OTHER,
          LeftOut.UNSUPPORTED,
          "the topic of %s (\"%s\")".formatted(label, room.description()));
    }
    for (String member : room.members()) {
      if (accounts.person(member) == null) {
        report.leftOut(
            Kind.OTHER,
            LeftOut.UNKNOWN_USER,
            "the membership of %s in %s".formatted(Contents.local(member), label));
      }
    }
  }

  /** An existing direct room keeps its settings: a retention period would delete its messages. */
  private void configure(RoomId id, SourceRoom.Own own, boolean isInUse, String label) {
    Integer days = own.retentionDays();
    if (isInUse && (days != null || own.eventsFrom() != null)) {
      report.note("The existing room %s keeps its own settings.".formatted(label));
      return;
    }
    if (days != null) {
      ports.retention().setRule(id, OptionalInt.of(days), Actor.OPERATOR, ports.clock().instant());
    }
    if (own.eventsFrom() != null) {
      ports.rooms().choosePublishers(id, own.eventsFrom());
    }
  }

  /**
   * @param authors become the members if the export of another product lists none
   */
  void finish(Place place, SourceRoom room, Set<String> authors) {
    RoomId id = place.id();
    if (ports.isTrial() || id == null) {
      return;
    }
    if (!place.isNew()) {
      ports.imports().readOn(id, place.before());
      return;
    }
    SourceRoom.Own own = room.own();
    Collection<String> members = room.members().isEmpty() && own == null ? authors : room.members();
    String owner = own == null ? owner(room, members) : room.creator();
    Map<UserId, Seat> seats = new LinkedHashMap<>();
    for (String member : members) {
      UserId user = accounts.of(member);
      Role role =
          member.equals(owner)
              ? Role.OWNER
              : room.admins().contains(member) ? Role.ADMIN : Role.MEMBER;
      long joined = own == null ? 0 : own.joinedMillis().getOrDefault(member, 0L);
      if (user != null) {
        seats.merge(
            user,
            new Seat(user, role, Contents.isTime(joined) ? Instant.ofEpochMilli(joined) : null),
            BinaryOperator.maxBy(Comparator.comparing(Seat::role)));
      }
    }
    boolean isArchived = room.archived() && !place.isInUse();
    ports.imports().open(id, seats.values(), isArchived, ports.clock().instant());
  }

  /** Prefers active users, then the creator, then room admins. Bots and guests own no room. */
  private @Nullable String owner(SourceRoom room, Collection<String> members) {
    return members.stream()
        .flatMap(member -> Stream.ofNullable(accounts.person(member)))
        .filter(person -> person.type() == SourcePerson.Type.MEMBER)
        .min(
            Comparator.comparing((SourcePerson person) -> !person.isActive())
                .thenComparing(person -> !person.id().equals(room.creator()))
                .thenComparing(person -> !room.admins().contains(person.id())))
        .map(SourcePerson::id)
        .orElse(null);
  }

  private Set<UserId> members(SourceRoom room) {
    Set<UserId> members = new LinkedHashSet<>();
    for (String member : room.members()) {
      UserId user = accounts.of(member);
      if (user != null) {
        members.add(user);
      }
    }
    return members;
  }

  private RoomId make(SourceRoom room, long sinceMillis) {
    List<UserId> pair = List.copyOf(members(room));
    // Two source users that map to one account cannot have a direct room.
    RoomType type =
        switch (room.kind()) {
          case CHANNEL -> RoomType.CHANNEL;
          case GROUP -> RoomType.GROUP;
          case DIRECT -> pair.size() == 2 ? RoomType.DIRECT : RoomType.GROUP;
        };
    long created = room.own() == null ? 0 : room.own().createdMillis();
    return ports
        .imports()
        .makeRoom(
            room.id(),
            new NewRoom(
                new RoomId(ports.ids().getAsLong()),
                type,
                type == RoomType.DIRECT ? null : name(room),
                null,
                pair,
                Instant.ofEpochMilli(Contents.isTime(created) ? created : sinceMillis)));
  }

  /** A note-to-self room is named after its only member. */
  private @Nullable String name(SourceRoom room) {
    boolean isNotes = room.own() == null && room.members().size() == 1;
    SourcePerson only = isNotes ? accounts.person(room.members().getFirst()) : null;
    String own = room.name() == null && only != null ? only.name() : room.name();
    String name = own == null ? "" : VisibleText.name(own.replaceAll("\\p{Cc}", " "));
    if (VisibleText.isBlank(name)) {
      return room.kind() == SourceRoom.Kind.CHANNEL ? "channel" : null;
    }
    return Usernames.cut(name, MAX_NAME);
  }

  private String label(SourceRoom room) {
    String name = name(room);
    return name != null
        ? "#" + name
        : room.members().stream()
            .flatMap(member -> Stream.ofNullable(accounts.person(member)))
            .limit(5)
            .map(person -> Usernames.cut(person.name(), MAX_NAME))
            .collect(Collectors.joining(", ", "the conversation of ", ""));
  }
}
