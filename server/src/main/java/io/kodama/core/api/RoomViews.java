package io.kodama.core.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.room.MemberStateStore;
import io.kodama.core.room.MemberStateStore.MemberState;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.Profile;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Member;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.RoomSummary;
import io.kodama.core.store.RoomStore.UnreadCount;
import io.kodama.core.store.Viewer;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.EventPublishers;
import io.kodama.model.Message;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the API representations of rooms and users. */
public final class RoomViews {

  private final ProfileStore profiles;
  private final RoomStore rooms;
  private final MessageStore messages;
  private final MemberStateStore states;

  public RoomViews(CoreStores stores) {
    this.profiles = stores.profiles();
    this.rooms = stores.rooms();
    this.messages = stores.messages();
    this.states = new MemberStateStore(stores.database());
  }

  /**
   * A room in a response.
   *
   * @param role null if the caller is not a member of this channel
   * @param archived whether the room is read-only
   * @param eventsFrom who may publish live events
   * @param peer the other member of a direct room
   * @param state null if the caller is not a member
   */
  public record RoomView(
      RoomId roomId,
      RoomType roomType,
      @Nullable String name,
      int membersCount,
      long lastSeq,
      long lastRev,
      long readSeq,
      long unread,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Message lastMessage,
      @Nullable Role role,
      Instant createdAt,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean archived,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int slowModeS,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String topic,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String postsFrom,
      EventPublishers eventsFrom,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UserView peer,
      @JsonUnwrapped @Nullable MemberStateView state) {

    private RoomView withoutContent(String sentTopic) {
      return new RoomView(
          roomId,
          roomType,
          name,
          membersCount,
          lastSeq,
          lastRev,
          readSeq,
          unread,
          null,
          role,
          createdAt,
          archived,
          slowModeS,
          sentTopic,
          postsFrom,
          eventsFrom,
          peer,
          null);
    }
  }

  /**
   * A user's public data.
   *
   * @param former true for a deleted user, otherwise null
   * @param profile serialized inline
   */
  public record UserView(
      UserId userId,
      String username,
      String displayName,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean former,
      @JsonUnwrapped Profile profile) {

    public static UserView of(UserProfile found) {
      return of(found.user(), found.profile());
    }

    public static UserView of(User user, Profile profile) {
      return new UserView(
          user.userId(),
          user.username(),
          user.displayName(),
          user.isDeleted() ? true : null,
          profile);
    }
  }

  /** Returns the public data of users, in the given order. */
  public List<UserView> users(List<User> accounts) {
    Map<UserId, Profile> known =
        profiles.findProfiles(accounts.stream().map(User::userId).toList());
    return accounts.stream()
        .map(user -> UserView.of(user, known.getOrDefault(user.userId(), Profile.EMPTY)))
        .toList();
  }

  /**
   * Returns views for a page of the caller's rooms. The peers of all direct rooms are loaded in one
   * batch.
   */
  public List<RoomView> page(Viewer viewer, List<RoomSummary> summaries) {
    List<UserId> peerIds =
        summaries.stream()
            .map(RoomSummary::directPeer)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    Map<UserId, UserView> peers = new HashMap<>();
    if (!peerIds.isEmpty()) {
      for (UserProfile peer : profiles.findUserProfiles(peerIds)) {
        peers.put(peer.user().userId(), UserView.of(peer));
      }
    }
    List<RoomId> roomIds = summaries.stream().map(summary -> summary.room().roomId()).toList();
    Map<RoomId, EventPublishers> publishers = rooms.findPublishers(roomIds);
    Map<RoomId, MemberState> state = states.findStates(viewer.userId(), roomIds);
    return summaries.stream()
        .map(
            room ->
                view(
                    room.room(),
                    publishers.getOrDefault(
                        room.room().roomId(), EventPublishers.defaultFor(room.room().type())),
                    room.role(),
                    room.readSeq(),
                    room.unread(),
                    room.lastMessage(),
                    room.directPeer() == null ? null : peers.get(room.directPeer()),
                    state.get(room.room().roomId())))
        .toList();
  }

  /**
   * Returns a room as seen by a member. Without the read right, it has no last message, unread
   * state or stored topic.
   *
   * @param sentTopic the topic that the request has set, if any
   */
  public RoomView of(Viewer viewer, Membership membership, @Nullable String sentTopic) {
    RoomView view = load(membership);
    return viewer.mayRead() ? view : view.withoutContent(Objects.requireNonNullElse(sentTopic, ""));
  }

  private RoomView load(Membership known) {
    UnreadCount count = rooms.countUnread(known);
    Membership membership = count.membership();
    Room room = membership.room();
    Message last = room.lastSeq() == 0 ? null : lastVisibleMessage(room);
    UserView peer =
        room.type() == RoomType.DIRECT ? peer(room.roomId(), membership.userId()) : null;
    MemberState state =
        states.findStates(membership.userId(), List.of(room.roomId())).get(room.roomId());
    return view(
        room,
        rooms.findPublishers(room),
        membership.role(),
        membership.readSeq(),
        count.unread(),
        last,
        peer,
        state);
  }

  private @Nullable Message lastVisibleMessage(Room room) {
    List<Message> last = messages.readRange(room.roomId(), room.lastSeq(), room.lastSeq(), 1);
    if (!last.isEmpty() && !last.getFirst().placement().isShownInRoom()) {
      RoomHead known = new RoomHead(room.lastSeq(), room.lastRev());
      last =
          messages
              .readPage(
                  room.roomId(), new MessageSelection.InRoom(), new PageRange.Newest(), 1, known)
              .messages();
    }
    return last.isEmpty() ? null : last.getFirst();
  }

  /** Returns a channel as seen by a non-member. */
  public RoomView ofChannel(Room channel) {
    return view(channel, rooms.findPublishers(channel), null, 0, 0, null, null, null);
  }

  private @Nullable UserView peer(RoomId room, UserId self) {
    for (Member member : rooms.listMembers(room, null, 2).items()) {
      if (!member.userId().equals(self)) {
        return UserView.of(profiles.findUserProfiles(List.of(member.userId())).getFirst());
      }
    }
    return null;
  }

  private static RoomView view(
      Room room,
      EventPublishers eventsFrom,
      @Nullable Role role,
      long readSeq,
      long unread,
      @Nullable Message lastMessage,
      @Nullable UserView peer,
      @Nullable MemberState state) {
    return new RoomView(
        room.roomId(),
        room.type(),
        room.name(),
        room.membersCount(),
        room.lastSeq(),
        room.lastRev(),
        readSeq,
        unread,
        lastMessage,
        role,
        room.createdAt(),
        room.archived(),
        room.slowModeSeconds(),
        room.topic(),
        room.postsFrom() == PostsFrom.MEMBERS ? null : ApiJson.wireName(room.postsFrom()),
        eventsFrom,
        peer,
        MemberStateView.of(state));
  }
}
