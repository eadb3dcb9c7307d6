package io.kodama.core.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.room.RoomListReader;
import io.kodama.core.room.RoomSummary;
import io.kodama.core.rules.SlowModeTracker;
import io.kodama.core.store.Profile;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomUser;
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
import io.kodama.platform.db.Slice;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the API representations of rooms and users. */
public final class RoomViews {

  private final ProfileStore profiles;
  private final RoomStore rooms;
  private final RoomListReader roomList;
  private final SlowModeTracker slowMode;
  private final InstantSource clock;

  public RoomViews(CoreStores stores, InstantSource clock) {
    this.profiles = stores.profiles();
    this.rooms = stores.rooms();
    this.roomList = new RoomListReader(stores.database());
    this.slowMode = stores.sendingRules().slowMode();
    this.clock = clock;
  }

  /**
   * A room in a response.
   *
   * @param role null if the caller is not a member of this channel
   * @param archived whether the room is read-only
   * @param eventsFrom who may publish live events
   * @param retentionDays the room's own retention period, for members
   * @param peer the other member of a direct room
   * @param peers the first other members of a group message
   * @param slowModeUntil when the caller may send again; null if there is no wait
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
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean membersManage,
      EventPublishers eventsFrom,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer retentionDays,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UserView peer,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<UserView> peers,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean equalRights,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean managed,
      @JsonUnwrapped @Nullable ApplicationFieldsView application,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant slowModeUntil,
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
          membersManage,
          eventsFrom,
          null,
          peer,
          null,
          equalRights,
          managed,
          null,
          slowModeUntil,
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

  /** Returns a page of the caller's rooms. See {@link RoomListReader#list}. */
  public Slice<RoomView> list(Viewer viewer, String text, @Nullable String cursor, int limit) {
    Slice<RoomSummary> page = roomList.list(viewer.userId(), text, cursor, limit);
    return new Slice<>(
        page.items().stream().map(summary -> view(summary, viewer.userId())).toList(),
        page.nextCursor());
  }

  /**
   * Returns a room, or empty unless the caller is a member. Without the read right, it has no last
   * message, unread state or stored topic.
   *
   * @param sentTopic the topic that the request has set, if any
   */
  public Optional<RoomView> find(Viewer viewer, RoomId room, @Nullable String sentTopic) {
    return roomList
        .find(room, viewer.userId())
        .map(summary -> view(summary, viewer.userId()))
        .map(
            view ->
                viewer.mayRead()
                    ? view
                    : view.withoutContent(Objects.requireNonNullElse(sentTopic, "")));
  }

  /** Returns a channel as seen by a non-member. */
  public RoomView ofChannel(Room channel) {
    return view(channel, rooms.findPublishers(channel), null, null);
  }

  private RoomView view(RoomSummary summary, UserId user) {
    Room room = summary.room();
    Instant slowModeUntil =
        room.slowModeSeconds() > 0 && summary.role() == Role.MEMBER
            ? slowMode.findWaitEnd(
                new RoomUser(room.roomId(), user),
                Duration.ofSeconds(room.slowModeSeconds()),
                clock.instant())
            : null;
    return view(room, summary.eventsFrom(), summary, slowModeUntil);
  }

  /**
   * @param own null if the caller is not a member
   */
  private static RoomView view(
      Room room,
      EventPublishers eventsFrom,
      @Nullable RoomSummary own,
      @Nullable Instant slowModeUntil) {
    return new RoomView(
        room.roomId(),
        room.type(),
        room.name(),
        room.membersCount(),
        room.lastSeq(),
        room.lastRev(),
        own == null ? 0 : own.readSeq(),
        own == null ? 0 : own.unread(),
        own == null ? null : own.lastMessage(),
        own == null ? null : own.role(),
        room.createdAt(),
        room.archived(),
        room.slowModeSeconds(),
        room.topic(),
        room.postsFrom() == PostsFrom.MEMBERS ? null : ApiJson.wireName(room.postsFrom()),
        room.membersManage(),
        eventsFrom,
        own == null ? null : own.retentionDays(),
        own == null || own.peer() == null ? null : UserView.of(own.peer()),
        own == null || !room.isGroupMessage()
            ? null
            : own.peers().stream().map(UserView::of).toList(),
        own != null && own.equalRights(),
        room.managed(),
        own == null ? null : ApplicationFieldsView.of(own.application()),
        slowModeUntil,
        own == null ? null : MemberStateView.of(own.state()));
  }
}
