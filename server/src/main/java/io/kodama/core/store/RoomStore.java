package io.kodama.core.store;

import io.kodama.model.EventsFrom;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.UnknownCursorException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rooms and their members. Each write is one transaction. */
public interface RoomStore {

  /**
   * Creates a group or a channel. The owner is always a member, whether listed or not. Unknown user
   * IDs are rejected.
   */
  Created create(NewRoom room);

  /**
   * Returns the direct room of two users, creating it if necessary. A pair always gets the same
   * room.
   */
  Created direct(RoomId idIfNew, UserId one, UserId other, Instant now);

  /**
   * Creates several rooms in one transaction. The first listed member owns a room unless an owner
   * is given. Direct rooms have no owner and are unique per pair, as in {@link #direct}. Rooms with
   * unknown users are skipped; the others are created.
   *
   * @return one result per room, in order
   */
  List<Created> createAll(List<NewRoom> rooms);

  /** Returns the direct room of two users, if it exists. */
  Optional<Room> findDirect(UserId one, UserId other);

  Optional<Room> find(RoomId room);

  /**
   * Returns a user's membership, or empty if the user is not a member or the room does not exist.
   */
  Optional<Membership> membership(RoomId room, UserId user);

  /**
   * Lists a user's rooms for the room list, most recently active first. Matches rooms whose
   * normalized name contains the text; a direct room matches by the other user's name. An empty
   * text matches all rooms.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  Slice<RoomSummary> roomsOf(UserId user, String text, @Nullable String cursor, int limit);

  /** Lists all rooms of a user, most recently active first. */
  default Slice<RoomSummary> roomsOf(UserId user, @Nullable String cursor, int limit) {
    return roomsOf(user, "", cursor, limit);
  }

  /**
   * Returns each user's positions in all rooms, most recently active first. A new connection starts
   * from these.
   */
  List<List<RoomPosition>> positionsOf(List<UserId> users);

  /** Returns a user's positions in all rooms, most recently active first. */
  default List<RoomPosition> positionsOf(UserId user) {
    return positionsOf(List.of(user)).getFirst();
  }

  /**
   * Returns the user's position in each of these rooms that exists and of which the user is a
   * member.
   */
  List<RoomPosition> positionsOf(UserId user, Collection<RoomId> rooms);

  /**
   * Returns channels whose normalized name contains a text. Names that start with the text come
   * first, then names with a word that starts with it. Ties are sorted alphabetically, and archived
   * channels come last. An empty text matches all channels that are not archived.
   */
  List<Room> channels(String text, int limit);

  /**
   * Lists a room's members, ordered by user ID.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  Slice<Member> members(RoomId room, @Nullable String cursor, int limit);

  /** Returns the given users that are members of the room. */
  List<UserId> membersAmong(RoomId room, Collection<UserId> users);

  /**
   * Returns up to 10,000 departures at or after a time, latest first, excluding users who have
   * rejoined.
   */
  List<Departure> departedSince(Instant time);

  /** Renames a room and, if the name differs, records a room event. */
  void rename(RoomId room, String name, UserId by, Instant now);

  /**
   * Deletes a room with its messages and members. Returns the former members so that they can be
   * notified.
   *
   * @param by the actor for the audit log
   */
  List<UserId> delete(RoomId room, Actor by, Instant now);

  /** Returns the archived, read-only rooms. */
  Set<RoomId> archived();

  /** Returns who may publish live events in each of these rooms that has an explicit setting. */
  Map<RoomId, EventsFrom> publishers(Collection<RoomId> rooms);

  /**
   * Returns the live event permissions for each pair of room and user, in order. An entry is empty
   * if the room does not exist.
   */
  List<Optional<LiveTerms>> liveTerms(List<Visit> visits);

  /** Returns who may publish live events in a room, falling back to the default for its type. */
  default EventsFrom publishers(Room room) {
    return publishers(List.of(room.roomId()))
        .getOrDefault(room.roomId(), EventsFrom.usual(room.type()));
  }

  /** Sets who may publish live events in a room. Returns whether the setting changed. */
  boolean choosePublishers(RoomId room, EventsFrom from);

  /**
   * Adds a member or changes a member's role. The owner's role is never changed, so concurrent
   * calls cannot leave a room without an owner. A returning member keeps the read marker. Joining
   * records a room event.
   *
   * @param by the acting user
   */
  Added putMember(RoomId room, UserId user, Role role, UserId by, Instant now);

  /** Adds a member or changes a role, with that user as the actor. */
  default Added putMember(RoomId room, UserId user, Role role, Instant now) {
    return putMember(room, user, role, user, now);
  }

  /**
   * Removes a member and records the time and a room event. If the owner leaves, the
   * longest-standing admin, or otherwise member, becomes the owner. An empty group or channel
   * remains without an owner until an administrator deletes it.
   *
   * @param by the acting user
   */
  Removed removeMember(RoomId room, UserId user, UserId by, Instant now);

  /** Removes a member, with that user as the actor. */
  default Removed removeMember(RoomId room, UserId user, Instant now) {
    return removeMember(room, user, user, now);
  }

  /**
   * Returns the room events that follow the messages in an inclusive range, newest first. Position
   * 0 precedes the first message. Each room retains {@link RoomEvent#KEPT} events.
   */
  List<RoomEvent> events(RoomId room, long fromSeq, long toSeq, int limit);

  /**
   * Advances read markers, never backward or past the room's newest message. Returns the markers
   * that moved.
   */
  List<MovedMark> advanceReads(Collection<ReadMark> marks);

  /**
   * Moves a read marker back to just before a message. Other members still see the previous read
   * position.
   *
   * @return false if the message was unread or the user is not a member
   */
  boolean markUnread(ReadMark mark);

  /** Returns the total number of messages and the number of rooms that have any. */
  Totals totals();

  /**
   * A room to create.
   *
   * @param members the members other than the owner, in any order
   */
  record NewRoom(
      RoomId roomId,
      RoomType type,
      @Nullable String name,
      @Nullable UserId owner,
      List<UserId> members,
      Instant now) {}

  /** The result of creating a room. */
  sealed interface Created {
    record New(Room room, List<UserId> members) implements Created {}

    record Existing(Room room) implements Created {}

    record UnknownUsers(List<UserId> users) implements Created {}
  }

  /** The result of {@link #putMember}. */
  enum Added {
    ADDED,
    ROLE_CHANGED,
    UNCHANGED,
    /** The user is the owner and remains so. */
    OWNS_IT,
    /** The user does not exist, or the room was deleted concurrently. */
    UNKNOWN_USER
  }

  /** The result of {@link #removeMember}. */
  sealed interface Removed {

    /**
     * The user was removed.
     *
     * @param newOwner the new owner, if the user was the owner and members remain
     */
    record Left(Optional<UserId> newOwner) implements Removed {}

    record NotMember() implements Removed {}
  }

  /**
   * A user's membership in a room.
   *
   * @param readSeq the member's read position, including any later mark as unread
   * @param unread the number of unread messages
   */
  record Membership(Room room, UserId userId, Role role, long readSeq, long unread) {

    /** Returns the room's latest position. */
    public RoomHead head() {
      return new RoomHead(room.lastSeq(), room.lastRev());
    }
  }

  /**
   * A member as other members see it.
   *
   * @param readSeq the member's read position; marking a message as unread does not change it
   */
  record Member(
      UserId userId,
      String username,
      String displayName,
      Role role,
      Instant joinedAt,
      long readSeq) {}

  record RoomPosition(RoomId roomId, RoomHead head, long readSeq, boolean archived) {}

  record RoomSummary(
      Room room,
      Role role,
      long readSeq,
      long unread,
      @Nullable Message lastMessage,
      @Nullable UserId directPeer) {

    public RoomSummary with(@Nullable Message newLastMessage) {
      return new RoomSummary(room, role, readSeq, unread, newLastMessage, directPeer);
    }
  }

  /** A room and a user who may or may not be a member. */
  record Visit(RoomId roomId, UserId userId) {}

  /**
   * The data that determines a user's access to a room's live events.
   *
   * @param role null if the user is not a member
   */
  record LiveTerms(RoomType type, boolean archived, EventsFrom from, @Nullable Role role) {}

  record ReadMark(RoomId roomId, UserId userId, long seq) {}

  /**
   * A read marker that advanced.
   *
   * @param isNews whether the position is new to the other members
   */
  record MovedMark(RoomId roomId, UserId userId, long seq, boolean isNews) {}

  record Totals(long messages, long activeRooms) {}

  /**
   * A user's departure from a room.
   *
   * @param at the time, by the clock of the server that handled the request
   */
  record Departure(RoomId roomId, UserId userId, Instant at) {}
}
