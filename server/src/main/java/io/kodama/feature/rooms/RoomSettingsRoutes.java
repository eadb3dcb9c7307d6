package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomGuard;
import io.kodama.core.api.RoomViews;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.CurrentValues.Comparison;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.core.rules.SlowModeTracker;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.EventPublishers;
import io.kodama.model.PostsFrom;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets the owner and room admins configure, archive and delete a room. */
public record RoomSettingsRoutes(
    RoomStore rooms,
    RoomAccess access,
    RoomViews views,
    RoomAdminService roomAdmin,
    RetentionField retention)
    implements Routes {
  private static final long MAX_SLOW_MODE_SECONDS = SlowModeTracker.MAX_INTERVAL.toSeconds();

  @Override
  public List<Comparison> comparisons() {
    return new RoomComparisons(rooms).all();
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PATCH", "/rooms/:room_id", USER_WRITE, this::update)
            .readOnly(readOnlyFields())
            .audited(
                Action.ROOM_CHANGED,
                Action.SLOW_MODE_CHANGED,
                Action.ROOM_ARCHIVED,
                Action.ROOM_RESTORED),
        Endpoint.of("DELETE", "/rooms/:room_id", USER_WRITE, this::delete)
            .audited(Action.ROOM_DELETED));
  }

  private static ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inUpdate(
            "room_id room_type created_at role retention_days member_ids owner_id managed external_id data equal_rights notification_settings")
        .changing(
            "peers slow_mode_until included members_count last_message peer unread_mentions mentions unread_threads")
        .changing("last_seq last_rev read_seq unread", RoomSettingsRoutes::isEarlierCount)
        .instead("retention_days", "PUT /rooms/{room_id}/retention")
        .instead("notification_settings", "PUT /rooms/{room_id}/notifications");
  }

  /** The counters only grow, and {@code unread} changes with any of them. */
  private static boolean isEarlierCount(String field, JsonNode sent, JsonNode current) {
    List<String> counters =
        field.equals("unread") ? List.of("last_seq", "last_rev", "read_seq") : List.of(field);
    return !current.has(field)
        || counters.stream().anyMatch(one -> sent.path(one).asLong() < current.path(one).asLong());
  }

  public record UpdateRoomRequest(
      @Nullable String name,
      @Nullable Boolean archived,
      @Nullable String eventsFrom,
      @Nullable Long slowModeS,
      @Nullable String topic,
      @Nullable String postsFrom,
      @Nullable Boolean membersManage,
      @Nullable Boolean makePrivate) {}

  private ApiResponse update(ApiRequest request) {
    RoomId id = request.roomInPath();
    Membership membership = access.requireEditor(request);
    UpdateRoomRequest body = request.body(UpdateRoomRequest.class);
    String name = body.name() == null ? null : RequestFields.roomName(body.name());
    EventPublishers publishers =
        body.eventsFrom() == null ? null : RequestFields.eventsFrom(body.eventsFrom());
    Integer slowMode = body.slowModeS() == null ? null : parseSlowMode(body.slowModeS());
    String topic = body.topic() == null ? null : RequestFields.topic(body.topic());
    PostsFrom postsFrom = body.postsFrom() == null ? null : parsePostsFrom(body.postsFrom());
    Boolean membersManage = body.membersManage();
    retention.requireUnchanged(
        request,
        () -> views.find(request.viewer(), id, null).map(RoomViews.RoomView::retentionDays));
    Room room = membership.room();
    boolean configures =
        (slowMode != null && slowMode != room.slowModeSeconds())
            || (postsFrom != null && postsFrom != room.postsFrom())
            || (membersManage != null && membersManage != room.membersManage())
            || (publishers != null && publishers != rooms.findPublishers(room));
    authorize(request.caller(), membership, body.archived(), configures, name, topic);
    if (Boolean.TRUE.equals(membersManage)) {
      roomAdmin.versions().require(RoomPolicy.MEMBERS_MANAGE);
    }
    boolean makesPrivate = Boolean.TRUE.equals(body.makePrivate());
    // First, so that a new name or topic is never public.
    if (makesPrivate) {
      access.guard().require(request.caller(), membership, new RoomAction.MakePrivate());
      roomAdmin.makePrivate(id);
    }
    if (configures && slowMode != null) {
      roomAdmin.setSlowMode(id, slowMode);
    }
    if (topic != null && !topic.equals(room.topic())) {
      roomAdmin.setTopic(id, topic);
    }
    if (configures && postsFrom != null) {
      roomAdmin.setPostsFrom(id, postsFrom);
    }
    if ((configures || makesPrivate) && membersManage != null) {
      roomAdmin.setMembersManage(id, membersManage);
    }
    if (name != null && !name.equals(room.name())) {
      roomAdmin.rename(id, name, request.userId());
    }
    if (body.archived() != null) {
      roomAdmin.setArchived(id, body.archived(), request.actor());
    }
    if (configures && publishers != null) {
      roomAdmin.setEventPublishers(id, publishers);
    }
    return ApiResponse.ok(
        views.find(request.viewer(), id, topic).orElseThrow(RoomAccess::notFound));
  }

  /** Checks all changes before any is made. Repeating a request that archived the room succeeds. */
  private void authorize(
      Caller caller,
      Membership member,
      @Nullable Boolean archived,
      boolean configures,
      @Nullable String name,
      @Nullable String topic) {
    RoomGuard guard = access.guard();
    boolean unarchives = Boolean.FALSE.equals(archived);
    if (archived != null) {
      guard.require(
          caller, member, archived ? new RoomAction.Archive() : new RoomAction.Unarchive());
    }
    if (configures) {
      guard.require(
          caller,
          member,
          archived == null ? new RoomAction.Configure() : new RoomAction.Administer());
    }
    Consumer<RoomAction> check =
        unarchives ? guard::requireTexts : action -> guard.require(caller, member, action);
    if (name != null && !name.equals(member.room().name())) {
      check.accept(new RoomAction.Describe(name));
    }
    if (topic != null && !topic.equals(member.room().topic())) {
      check.accept(new RoomAction.SetTopic(topic));
    }
  }

  static int parseSlowMode(long seconds) {
    if (seconds < 0 || seconds > MAX_SLOW_MODE_SECONDS) {
      throw ApiException.invalid("slow_mode_s must be between 0 and " + MAX_SLOW_MODE_SECONDS);
    }
    return (int) seconds;
  }

  private static PostsFrom parsePostsFrom(String text) {
    return switch (text) {
      case "members" -> PostsFrom.MEMBERS;
      case "admins" -> PostsFrom.ADMINS;
      default -> throw ApiException.invalid("posts_from must be members or admins");
    };
  }

  /**
   * Deletes a room. Allowed for its owner and for server administrators, who can also delete
   * ownerless rooms.
   */
  private ApiResponse delete(ApiRequest request) {
    RoomId id = request.roomInPath();
    boolean asServerAdmin = request.requireUser().admin() && roomAdmin.store().find(id).isPresent();
    if (!asServerAdmin) {
      access
          .guard()
          .require(
              request.caller(),
              access.requireMember(id, request.userId()),
              new RoomAction.DeleteRoom());
    }
    roomAdmin.delete(id, request.actor());
    return ApiResponse.noContent();
  }
}
