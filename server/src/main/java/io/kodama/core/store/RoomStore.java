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

/** Rooms and who is in them. Each changing call is one transaction. */
public interface RoomStore {

  /**
   * Creates a group or a channel; the owner is a member too, whether listed or not. Unknown user
   * ids are refused.
   */
  Created create(NewRoom room);

  /** The direct room of a pair: the same one for ever, whoever asks first. */
  Created direct(RoomId idIfNew, UserId one, UserId other, Instant now);

  /**
   * Creates many rooms at once, in one transaction; the first listed member of each is its owner
   * unless one is named. Direct rooms have no owner, and exist once as with {@link #direct}. Rooms
   * with unknown users are not made; the others are.
   *
   * @return one result per room, in order
   */
  List<Created> createAll(List<NewRoom> rooms);

  /** The direct room of a pair, when it stands. */
  Optional<Room> findDirect(UserId one, UserId other);

  Optional<Room> find(RoomId room);

  /** The caller's place in a room, or nothing when not a member or no such room. */
  Optional<Membership> membership(RoomId room, UserId user);

  /**
   * A user's rooms, newest activity first, with what the caller of the room list sees: those with a
   * text anywhere in their name, or in that of a direct room's other one, however it is written;
   * all for an empty text.
   *
   * @throws UnknownCursorException when the cursor is none that an earlier page gave out
   */
  Slice<RoomSummary> roomsOf(UserId user, String text, @Nullable String cursor, int limit);

  /** All of a user's rooms, in the same order. */
  default Slice<RoomSummary> roomsOf(UserId user, @Nullable String cursor, int limit) {
    return roomsOf(user, "", cursor, limit);
  }

  /** All rooms of each user, newest activity first: what a connection needs to start. */
  List<List<RoomPosition>> positionsOf(List<UserId> users);

  /** All rooms of a user, newest activity first. */
  default List<RoomPosition> positionsOf(UserId user) {
    return positionsOf(List.of(user)).getFirst();
  }

  /** The user's place in each of these rooms that exists and that the user is in. */
  List<RoomPosition> positionsOf(UserId user, Collection<RoomId> rooms);

  /**
   * Channels with a text anywhere in their name, however it is written. Those that begin with it
   * come first, then those with a word that does; alphabetically otherwise, and archived ones last.
   * For an empty text all that are not archived.
   */
  List<Room> channels(String text, int limit);

  /**
   * Who is in a room, by user id.
   *
   * @throws UnknownCursorException when the cursor is none that an earlier page gave out
   */
  Slice<Member> members(RoomId room, @Nullable String cursor, int limit);

  /** The members among these users. */
  List<UserId> membersAmong(RoomId room, Collection<UserId> users);

  /**
   * Who left a room at that time or later and is not in it again; the latest 10,000 at most, the
   * latest first.
   */
  List<Departure> departedSince(Instant time);

  /** Gives a room a name; an event of the room when it had another. */
  void rename(RoomId room, String name, UserId by, Instant now);

  /**
   * Deletes a room with its messages and members. Who was in it is returned, for telling them.
   *
   * @param by whose doing it is, for the audit log
   */
  List<UserId> delete(RoomId room, Actor by, Instant now);

  /** The rooms that are only there to be read. */
  Set<RoomId> archived();

  /** Who publishes live events in these rooms, where somebody has chosen. */
  Map<RoomId, EventsFrom> publishers(Collection<RoomId> rooms);

  /** What rooms are to people who come for live events, each in its place; nothing of no room. */
  List<Optional<LiveTerms>> liveTerms(List<Visit> visits);

  /** Who publishes in one room, also if nobody has chosen. */
  default EventsFrom publishers(Room room) {
    return publishers(List.of(room.roomId()))
        .getOrDefault(room.roomId(), EventsFrom.usual(room.type()));
  }

  /** Chooses who publishes live events in a room; returns whether that is a change. */
  boolean choosePublishers(RoomId room, EventsFrom from);

  /**
   * Makes a user a member, or changes a role; not that of the owner, so that no room loses its
   * owner to two calls at once. A former member keeps the read marker. Joining is an event of the
   * room.
   *
   * @param by whose doing it is
   */
  Added putMember(RoomId room, UserId user, Role role, UserId by, Instant now);

  /** The same, by the user's own doing. */
  default Added putMember(RoomId room, UserId user, Role role, Instant now) {
    return putMember(room, user, role, user, now);
  }

  /**
   * Takes a user out of a room and remembers when. An owner who leaves hands the room to its
   * longest-standing admin, else member; a group or channel left empty remains, without owner,
   * until deleted by an administrator. Leaving is an event of the room.
   *
   * @param by whose doing it is
   */
  Removed removeMember(RoomId room, UserId user, UserId by, Instant now);

  /** The same, by the user's own doing. */
  default Removed removeMember(RoomId room, UserId user, Instant now) {
    return removeMember(room, user, user, now);
  }

  /**
   * What happened in a room after its messages from one to another, both included; 0 stands before
   * the first. The newest first; of each room {@link RoomEvent#KEPT} are kept.
   */
  List<RoomEvent> events(RoomId room, long fromSeq, long toSeq, int limit);

  /**
   * Moves read markers forward, never back, never past the room's newest message; returns those
   * that moved.
   */
  List<MovedMark> advanceReads(Collection<ReadMark> marks);

  /**
   * Moves a read marker back to just before a message. Others go on seeing how far the user had
   * read.
   *
   * @return false when that message was not read, or there is no such member
   */
  boolean markUnread(ReadMark mark);

  /** How many rooms have a message, and how many messages there are in all. */
  Totals totals();

  /**
   * A room to be made.
   *
   * @param members who is in it besides the owner; the order does not matter
   */
  record NewRoom(
      RoomId roomId,
      RoomType type,
      @Nullable String name,
      @Nullable UserId owner,
      List<UserId> members,
      Instant now) {}

  /** Whether a room was made or stood already. */
  sealed interface Created {
    record New(Room room, List<UserId> members) implements Created {}

    record Existing(Room room) implements Created {}

    record UnknownUsers(List<UserId> users) implements Created {}
  }

  /** What {@link #putMember} did. */
  enum Added {
    ADDED,
    ROLE_CHANGED,
    UNCHANGED,
    /** The user owns the room, and still does. */
    OWNS_IT,
    /** No such user, or the room was deleted meanwhile. */
    UNKNOWN_USER
  }

  /** What {@link #removeMember} did. */
  sealed interface Removed {

    /**
     * @param newOwner who owns the room from now on, when the user did and somebody is left
     */
    record Left(Optional<UserId> newOwner) implements Removed {}

    record NotMember() implements Removed {}
  }

  /**
   * @param readSeq how far the member has read, and not marked unread since
   * @param unread how many messages the member has not read
   */
  record Membership(Room room, UserId userId, Role role, long readSeq, long unread) {

    /** Where the room stands. */
    public RoomHead head() {
      return new RoomHead(room.lastSeq(), room.lastRev());
    }
  }

  /**
   * A member as others see them.
   *
   * @param readSeq how far the member has read; to mark something unread does not change it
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

  /** Somebody in a room, member or not. */
  record Visit(RoomId roomId, UserId userId) {}

  /**
   * @param role of the visitor; null for who is no member
   */
  record LiveTerms(RoomType type, boolean archived, EventsFrom from, @Nullable Role role) {}

  record ReadMark(RoomId roomId, UserId userId, long seq) {}

  /**
   * A read marker that moved forward.
   *
   * @param isNews whether the other members did not know yet that the user has read so far
   */
  record MovedMark(RoomId roomId, UserId userId, long seq, boolean isNews) {}

  record Totals(long messages, long activeRooms) {}

  /**
   * Somebody left a room.
   *
   * @param at when, by the clock of the server that was asked to
   */
  record Departure(RoomId roomId, UserId userId, Instant at) {}
}
