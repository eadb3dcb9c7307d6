package io.kodama.core.store;

import io.kodama.model.EventPublishers;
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
import org.jspecify.annotations.Nullable;

/** Rooms and their members. Each write is one transaction. */
public interface RoomStore {

  /**
   * Creates a group or a channel. The owner is always a member, whether listed or not. Unknown user
   * IDs are rejected.
   */
  CreateResult create(NewRoom room);

  /**
   * Returns the direct room of two users, creating it if necessary. A pair always gets the same
   * room.
   */
  CreateResult getOrCreateDirect(RoomId idIfNew, UserId one, UserId other, Instant now);

  /**
   * Creates several rooms in one transaction. The first listed member owns a room unless an owner
   * is given. Direct rooms have no owner and are unique per pair, as in {@link #getOrCreateDirect}.
   * Rooms with unknown users are skipped; the others are created.
   *
   * @return one result per room, in order
   */
  List<CreateResult> createAll(List<NewRoom> rooms);

  /** Returns the direct room of two users, if it exists. */
  Optional<Room> findDirect(UserId one, UserId other);

  Optional<Room> find(RoomId room);

  /** Returns the application's JSON object of a room, which is empty if there is none. */
  String findData(RoomId room);

  /**
   * Returns a user's membership, or empty if the user is not a member or the room does not exist.
   */
  Optional<Membership> findMembership(RoomId room, UserId user);

  /**
   * Returns a stand-in membership if the user may preview the room. It must authorize only reads.
   */
  Optional<Membership> findPreview(RoomId room, UserId user);

  /**
   * Returns a stand-in membership if the user is a bot that may post in this channel without
   * joining it.
   */
  Optional<Membership> findOutsider(RoomId room, UserId bot);

  /**
   * Makes the message store accept what a non-member sends in the next minute, as it does for a
   * former member's earlier messages. Grants no access.
   */
  void admitOutsider(RoomId room, UserId bot, Instant now);

  /** Adds the user to a channel. Returns empty if the room is no longer a channel. */
  Optional<PutMemberResult> joinChannel(RoomId room, UserId user, Instant now);

  /** Counts a member's unread messages. Use the returned membership, which may be newer. */
  UnreadCount countUnread(Membership membership);

  /**
   * Returns each user's positions in all rooms, most recently active first. A new connection starts
   * from these.
   */
  List<List<RoomPosition>> listPositions(List<UserId> users);

  /** Returns a user's positions in all rooms, most recently active first. */
  default List<RoomPosition> listPositions(UserId user) {
    return listPositions(List.of(user)).getFirst();
  }

  /**
   * Returns the user's position in each of these rooms that exists and of which the user is a
   * member.
   */
  List<RoomPosition> listPositions(UserId user, Collection<RoomId> rooms);

  /**
   * Returns the channels that the viewer may see and whose normalized name contains a text. Names
   * that start with the text come first, then names with a word that starts with it. Ties are
   * sorted alphabetically, and archived channels come last. An empty text matches all channels that
   * are not archived.
   */
  List<Room> searchChannels(UserId viewer, String text, int limit);

  /**
   * Lists a room's members, ordered by user ID.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  default Slice<Member> listMembers(RoomId room, @Nullable String cursor, int limit) {
    return listMemberPage(room, cursor, limit).members();
  }

  /** Like {@link #listMembers}, and also returns whether the room contains guests. */
  MemberPage listMemberPage(RoomId room, @Nullable String cursor, int limit);

  /** Returns the given users that are members of the room. */
  List<UserId> filterMembers(RoomId room, Collection<UserId> users);

  /** Returns those of the users who are or ever were members of the room. */
  List<UserId> filterCurrentAndFormerMembers(RoomId room, Collection<UserId> users);

  /** Returns whether the room began as a group message, and so has no owner. */
  boolean hasEqualRights(Room room);

  /** Renames a room and, if the name differs, records a room event. */
  void rename(RoomId room, String name, UserId by, Instant now);

  /**
   * Deletes a room with its messages and members. Returns the former members so that they can be
   * notified.
   *
   * @param by the actor for the audit log
   */
  List<UserId> delete(RoomId room, Actor by, Instant now);

  /** Returns who may publish live events in each of these rooms that has an explicit setting. */
  Map<RoomId, EventPublishers> findPublishers(Collection<RoomId> rooms);

  /**
   * Returns the live event permissions for each pair of room and user, in order. An entry is empty
   * if the room does not exist.
   */
  List<Optional<LiveEventAccess>> findLiveEventAccess(List<RoomUser> roomUsers);

  /** Returns who may publish live events in a room, falling back to the default for its type. */
  default EventPublishers findPublishers(Room room) {
    return findPublishers(List.of(room.roomId()))
        .getOrDefault(room.roomId(), EventPublishers.defaultFor(room.type()));
  }

  /** Sets who may publish live events in a room. Returns whether the setting changed. */
  boolean setPublishers(RoomId room, EventPublishers from);

  /**
   * Adds a member or changes a member's role. The owner's role is never changed, so concurrent
   * calls cannot leave a room without an owner. A returning member keeps the read marker. Joining
   * records a room event.
   *
   * @param by the acting user
   */
  PutMemberResult putMember(RoomId room, UserId user, Role role, UserId by, Instant now);

  /** Adds a member or changes a role, with that user as the actor. */
  default PutMemberResult putMember(RoomId room, UserId user, Role role, Instant now) {
    return putMember(room, user, role, user, now);
  }

  /** Like {@link #putMember}, but returns {@code UNKNOWN_USER} instead of adding a member. */
  PutMemberResult changeRole(RoomId room, UserId user, Role role, Instant now);

  /** Sets whether a membership is direct, which means that it outlasts the member's groups. */
  SetDirectResult setDirect(RoomId room, UserId user, boolean direct, Instant now);

  /**
   * Removes a member and records the time and a room event. If the owner leaves, the
   * longest-standing admin, or otherwise member, becomes the owner. Guests, bots and deactivated
   * users never inherit a room.
   *
   * @param by the acting user
   */
  RemoveMemberResult removeMember(RoomId room, UserId user, UserId by, Instant now);

  /** Removes a member, with that user as the actor. */
  default RemoveMemberResult removeMember(RoomId room, UserId user, Instant now) {
    return removeMember(room, user, user, now);
  }

  /**
   * Returns the room events that follow the messages in an inclusive range, newest first. Position
   * 0 precedes the first message. Each room retains {@link RoomEvent#MAX_RETAINED} events.
   */
  List<RoomEvent> listEvents(RoomId room, long fromSeq, long toSeq, int limit);

  /**
   * Advances read markers, never backward or past the room's newest message. Returns the markers
   * that moved.
   */
  List<AdvancedMarker> advanceReadMarkers(Collection<ReadMarker> marks);

  /**
   * Advances read markers and then reads the state of rooms for their members, in one round trip to
   * the primary.
   */
  ReadBatch advanceAndFindStates(Collection<ReadMarker> marks, Collection<RoomUser> members);

  /** Returns the two highest read markers of each room. Reads all members of these rooms. */
  Map<RoomId, List<ReadMarker>> findHighestReadMarkers(Collection<RoomId> rooms);

  /** Returns the read markers of the given users who are members, and of the newest members. */
  List<ReadMarker> findCurrentReadMarkers(RoomId room, Collection<UserId> users);

  /**
   * Moves a read marker back to just before a message. Other members still see the previous read
   * position.
   *
   * @return false if the message was unread or the user is not a member
   */
  boolean markUnread(ReadMarker mark);

  /** Returns the total number of messages and the number of rooms that have any. */
  Totals totals();

  /**
   * A room to create.
   *
   * @param members the members other than the owner, in any order
   * @param equalRights for a group message, whether {@code owner} is only a member too
   */
  record NewRoom(
      RoomId roomId,
      RoomType type,
      @Nullable String name,
      @Nullable UserId owner,
      List<UserId> members,
      Instant now,
      boolean equalRights,
      boolean managed,
      @Nullable String data) {
    public NewRoom(
        RoomId roomId,
        RoomType type,
        @Nullable String name,
        @Nullable UserId owner,
        List<UserId> members,
        Instant now,
        boolean equalRights) {
      this(roomId, type, name, owner, members, now, equalRights, false, null);
    }

    public NewRoom(
        RoomId roomId,
        RoomType type,
        @Nullable String name,
        @Nullable UserId owner,
        List<UserId> members,
        Instant now) {
      this(roomId, type, name, owner, members, now, false);
    }
  }

  /** The result of creating a room. */
  sealed interface CreateResult {
    record New(Room room, List<UserId> members) implements CreateResult {}

    record Existing(Room room) implements CreateResult {}

    record UnknownUsers(List<UserId> users) implements CreateResult {}
  }

  /** The result of {@link #putMember}. */
  enum PutMemberResult {
    ADDED,
    ROLE_CHANGED,
    UNCHANGED,
    /** The user is the owner and remains so. */
    OWNS_IT,
    /** The user is banned from the room and was not added. */
    BANNED,
    /** The user does not exist, or the room was deleted concurrently. */
    UNKNOWN_USER
  }

  /** The result of {@link #setDirect}. */
  enum SetDirectResult {
    CHANGED,
    UNCHANGED,
    NOT_MEMBER,
    /** No group gives the member access, so the membership stays direct. */
    ONLY_SOURCE
  }

  /** The result of {@link #removeMember}. */
  sealed interface RemoveMemberResult {

    /**
     * The user was removed.
     *
     * @param newOwner the new owner, if the user was the owner and members remain
     */
    record Left(Optional<UserId> newOwner) implements RemoveMemberResult {}

    record NotMember() implements RemoveMemberResult {}
  }

  /**
   * The version of a room on the primary. Each committed change to its messages, members or events
   * results in a different version.
   *
   * @param expiredSeq the last message that retention has removed, or 0
   * @param stateRev identifies the state of the members and events; compare it only for equality
   * @param databaseInstance changes with each restart, failover and restore, which can repeat
   *     sequence numbers and revisions with other content.
   */
  record RoomVersion(
      long lastSeq, long lastRev, long expiredSeq, long stateRev, long databaseInstance) {

    /** Returns whether only new messages and revisions can separate the two versions' messages. */
    public boolean hasSameHistory(RoomVersion other) {
      return expiredSeq == other.expiredSeq && databaseInstance == other.databaseInstance;
    }

    /** Returns the part that changes with existing messages, but not with new ones. */
    public RoomVersion ofChanges() {
      return new RoomVersion(0, lastRev, expiredSeq, 0, databaseInstance);
    }
  }

  /**
   * A user's membership in a room.
   *
   * @param readSeq the member's read position, including any later mark as unread
   * @param outsider whether this stands in for a bot that may post without joining; it must not
   *     authorize reads
   */
  record Membership(
      Room room, UserId userId, Role role, long readSeq, RoomVersion version, boolean outsider) {

    public Membership(Room room, UserId userId, Role role, long readSeq, RoomVersion version) {
      this(room, userId, role, readSeq, version, false);
    }

    public Membership asOutsider() {
      return new Membership(room, userId, role, readSeq, version, true);
    }

    /** Returns the room's latest position. */
    public RoomHead head() {
      return new RoomHead(room.lastSeq(), room.lastRev());
    }
  }

  /**
   * A membership and its number of unread messages, from one snapshot. Clients add the messages
   * after the room's {@code lastSeq} to this number.
   */
  record UnreadCount(Membership membership, long unread) {}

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
      long readSeq,
      Profile profile) {

    public Member withReadSeq(long seq) {
      return new Member(userId, username, displayName, role, joinedAt, seq, profile);
    }
  }

  /**
   * A page of members.
   *
   * @param hasGuests whether any page contains an active guest
   * @param usesGroups false if the room has no linked group and all these memberships are direct
   */
  record MemberPage(Slice<Member> members, boolean hasGuests, boolean usesGroups) {}

  record RoomPosition(RoomId roomId, RoomHead head, long readSeq, boolean archived) {}

  /** A room and a user who may or may not be a member. */
  record RoomUser(RoomId roomId, UserId userId) {}

  /**
   * The data that determines a user's access to a room's live events.
   *
   * @param role null if the user is not a member
   * @param denied whether the user is banned from the room, or it is a blocked direct room
   */
  record LiveEventAccess(
      RoomType type, boolean archived, EventPublishers from, @Nullable Role role, boolean denied) {}

  record ReadMarker(RoomId roomId, UserId userId, long seq) {}

  /**
   * The versions that a client compares with its copy of a room.
   *
   * @param stateRev changes with the members and the room events; has no order
   */
  record HeadVersion(RoomHead head, long expiredSeq, long stateRev) {}

  /**
   * The state of a room that a member opens.
   *
   * @param readMarkers as other members see them; empty if the room {@link #isLarge}
   */
  record OpenedRoom(HeadVersion versions, int membersCount, List<ReadMarker> readMarkers) {
    /** Above this number of members, clients show only whether a message was read at all. */
    public static final int MAX_READ_MARKERS = 50;

    public boolean isLarge() {
      return membersCount > MAX_READ_MARKERS;
    }
  }

  /**
   * @param states has no entry for a user who is not a member
   */
  record ReadBatch(List<AdvancedMarker> advanced, Map<RoomUser, OpenedRoom> states) {}

  /**
   * A read marker that advanced.
   *
   * @param shouldPublish whether the position is new to the other members
   */
  record AdvancedMarker(RoomId roomId, UserId userId, long seq, boolean shouldPublish) {}

  record Totals(long messages, long activeRooms) {}
}
