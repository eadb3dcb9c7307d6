package io.kodama.feature.importexport.imports;

import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.ImportStore.ImportedMember;
import io.kodama.model.CodePoints;
import io.kodama.model.Role;
import io.kodama.model.Room;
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
record RoomImporter(ImportDependencies ports, ImportAccountMatcher accounts, ImportReport report) {

  private static final int MAX_NAME_LENGTH = 100;

  /**
   * The room that messages are imported into.
   *
   * @param id null in a dry run if the room does not exist yet
   * @param isNew whether no earlier import has finished the room
   * @param isExclusive whether this import created the room and is its only writer
   * @param isInUse whether the room has members, who must not be notified of imported messages
   * @param previousSeq the newest sequence number before the import
   * @param name identifies the room in the report
   */
  record Target(
      @Nullable RoomId id,
      boolean isNew,
      boolean isExclusive,
      boolean isInUse,
      long previousSeq,
      String name) {}

  /**
   * Finds or creates the target room.
   *
   * @param known the local room id; null if the room was never imported
   * @param sinceMillis the creation time for a new room
   */
  Target findOrCreate(SourceRoom room, @Nullable Long known, long sinceMillis) {
    String label = label(room);
    boolean isNew = known == null || !ports.imports().isRoomComplete(new RoomId(known));
    report.add(Kind.ROOMS, isNew ? Result.IMPORTED : Result.THERE_ALREADY);
    reportSkipped(room, label);
    if (ports.isDryRun()) {
      return new Target(known == null ? null : new RoomId(known), isNew, false, false, 0, label);
    }
    RoomId id = known == null ? create(room, sinceMillis) : new RoomId(known);
    long previousSeq =
        ports.messages().findHeads(List.of(id)).getOrDefault(id, RoomHead.START).seq();
    boolean isInUse = ports.imports().hasMembers(id);
    if (isNew) {
      ports.imports().setTopic(id, topic(room));
    }
    if (isNew && room.membersManage()) {
      ports.imports().letMembersManage(id);
    }
    if (!isNew) {
      ports.imports().addNewMembers(id, members(room));
    } else if (room.own() != null) {
      configure(id, room.own(), isInUse, label);
    }
    return new Target(
        id, isNew, known == null && previousSeq == 0 && !isInUse, isInUse, previousSeq, label);
  }

  /** Returns whether two rooms of the export may become the same direct room. */
  boolean mayShareTarget(SourceRoom one, SourceRoom other) {
    return one.kind() == SourceRoom.Kind.DIRECT
        && other.kind() == SourceRoom.Kind.DIRECT
        && members(one).equals(members(other));
  }

  private void reportSkipped(SourceRoom room, String label) {
    String topic = topic(room);
    for (String part : room.description()) {
      if (!clean(part).equals(topic)) {
        report.skipped(
            Kind.OTHER,
            SkipReason.NOT_IN_TOPIC,
            "the description of %s (\"%s\")".formatted(label, part));
      }
    }
    for (String member : room.members()) {
      if (accounts.sourceUser(member) == null) {
        report.skipped(
            Kind.OTHER,
            SkipReason.UNKNOWN_USER,
            "the membership of %s in %s".formatted(ImportContents.localId(member), label));
      }
    }
  }

  /** A direct room has no topic, because no member could change it. */
  private static String topic(SourceRoom room) {
    return room.description().isEmpty() || room.kind() == SourceRoom.Kind.DIRECT
        ? ""
        : CodePoints.truncate(clean(room.description().getFirst()), Room.MAX_TOPIC_LENGTH);
  }

  private static String clean(String text) {
    return MentionPlaceholders.storable(text).replaceAll("[\\p{Cc}&&[^\\n]]", " ").strip();
  }

  /** An existing direct room keeps its settings: a retention period would delete its messages. */
  private void configure(RoomId id, SourceRoom.KodamaFields own, boolean isInUse, String label) {
    Integer days = own.retentionDays();
    if (isInUse && (days != null || own.eventsFrom() != null)) {
      report.note("The existing room %s keeps its own settings.".formatted(label));
      return;
    }
    if (days != null) {
      ports
          .retention()
          .setRetentionDays(id, OptionalInt.of(days), Actor.OPERATOR, ports.clock().instant());
    }
    ports.imports().setSendingRules(id, own.slowModeSeconds(), own.postsFrom());
    if (own.eventsFrom() != null) {
      ports.rooms().setPublishers(id, own.eventsFrom());
    }
  }

  /**
   * @param authors become the members if the export of another product lists none
   */
  void finish(Target target, SourceRoom room, Set<String> authors) {
    RoomId id = target.id();
    if (ports.isDryRun() || id == null) {
      return;
    }
    if (target.isNew()) {
      complete(id, target, room, authors);
    } else {
      ports.imports().advanceReadMarkers(id, target.previousSeq());
    }
    ports.imports().publishImported(id);
  }

  private void complete(RoomId id, Target target, SourceRoom room, Set<String> authors) {
    SourceRoom.KodamaFields own = room.own();
    Collection<String> members = room.members().isEmpty() && own == null ? authors : room.members();
    String owner = own == null ? owner(room, members) : room.creator();
    Map<UserId, ImportedMember> memberships = new LinkedHashMap<>();
    for (String member : members) {
      UserId user = accounts.userId(member);
      Role role =
          member.equals(owner)
              ? Role.OWNER
              : room.admins().contains(member) ? Role.ADMIN : Role.MEMBER;
      long joined = own == null ? 0 : own.joinedMillis().getOrDefault(member, 0L);
      if (user != null) {
        memberships.merge(
            user,
            new ImportedMember(
                user,
                role,
                ImportContents.isValidTime(joined) ? Instant.ofEpochMilli(joined) : null),
            BinaryOperator.maxBy(Comparator.comparing(ImportedMember::role)));
      }
    }
    boolean isArchived = room.archived() && !target.isInUse();
    ports.imports().completeRoom(id, memberships.values(), isArchived, ports.clock().instant());
  }

  /** Prefers active users, then the creator, then room admins. Bots and guests own no room. */
  private @Nullable String owner(SourceRoom room, Collection<String> members) {
    return members.stream()
        .flatMap(member -> Stream.ofNullable(accounts.sourceUser(member)))
        .filter(person -> person.type() == SourceUser.Type.MEMBER)
        .min(
            Comparator.comparing((SourceUser person) -> !person.isActive())
                .thenComparing(person -> !person.id().equals(room.creator()))
                .thenComparing(person -> !room.admins().contains(person.id())))
        .map(SourceUser::id)
        .orElse(null);
  }

  private Set<UserId> members(SourceRoom room) {
    Set<UserId> members = new LinkedHashSet<>();
    for (String member : room.members()) {
      UserId user = accounts.userId(member);
      if (user != null) {
        members.add(user);
      }
    }
    return members;
  }

  private RoomId create(SourceRoom room, long sinceMillis) {
    List<UserId> pair = List.copyOf(members(room));
    boolean isNotes = room.own() != null && room.members().size() == 1 && pair.size() == 1;
    // Two source users that map to one account cannot have a direct room.
    RoomType type =
        switch (room.kind()) {
          case CHANNEL -> RoomType.CHANNEL;
          case GROUP -> RoomType.GROUP;
          case DIRECT -> pair.size() == 2 || isNotes ? RoomType.DIRECT : RoomType.GROUP;
        };
    long created = room.own() == null ? 0 : room.own().createdMillis();
    return ports
        .imports()
        .createRoom(
            room.id(),
            new NewRoom(
                new RoomId(ports.ids().getAsLong()),
                type,
                type == RoomType.DIRECT ? null : name(room),
                null,
                pair,
                Instant.ofEpochMilli(ImportContents.isValidTime(created) ? created : sinceMillis),
                type == RoomType.GROUP && hasEqualRights(room)));
  }

  /** A group message keeps its equal rights when it gets a name. */
  private boolean hasEqualRights(SourceRoom room) {
    return name(room) == null || (room.own() != null && room.own().equalRights());
  }

  /** A note-to-self room is named after its only member. */
  private @Nullable String name(SourceRoom room) {
    boolean isNotes = room.own() == null && room.members().size() == 1;
    SourceUser only = isNotes ? accounts.sourceUser(room.members().getFirst()) : null;
    String own = room.name() == null && only != null ? only.name() : room.name();
    String name = own == null ? "" : VisibleText.normalizeName(own.replaceAll("\\p{Cc}", " "));
    if (VisibleText.isBlank(name)) {
      return room.kind() == SourceRoom.Kind.CHANNEL ? "channel" : null;
    }
    return CodePoints.truncate(name, MAX_NAME_LENGTH);
  }

  private String label(SourceRoom room) {
    String name = name(room);
    return name != null
        ? "#" + name
        : room.members().stream()
            .flatMap(member -> Stream.ofNullable(accounts.sourceUser(member)))
            .limit(5)
            .map(person -> CodePoints.truncate(person.name(), MAX_NAME_LENGTH))
            .collect(Collectors.joining(", ", "the conversation of ", ""));
  }
}
