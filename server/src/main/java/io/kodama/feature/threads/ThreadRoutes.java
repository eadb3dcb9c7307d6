package io.kodama.feature.threads;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Exemption;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.feature.threads.ThreadStore.ThreadWithUnread;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Slice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages the threads that the caller follows and their read positions. */
public final class ThreadRoutes implements Routes {

  private final ThreadStore store;
  private final MessageChangeStore changes;
  private final RoomAccess access;
  private final ApiRateLimits limits;
  private final RoomChangePublisher publisher;

  ThreadRoutes(
      CoreStores stores, RoomAccess access, ApiRateLimits limits, RoomChangePublisher publisher) {
    this.store = new ThreadStore(stores.database());
    this.changes = stores.changes();
    this.access = access;
    this.limits = limits;
    this.publisher = publisher;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/threads", READ, this::list),
        Endpoint.of(
                "POST", MessageChangeRoutes.MESSAGE_PATH + "/thread/read", WRITE, this::markRead)
            .notAudited(Exemption.PERSONAL),
        Endpoint.of(
                "POST",
                MessageChangeRoutes.MESSAGE_PATH + "/thread/unread",
                WRITE,
                this::markUnread)
            .notAudited(Exemption.PERSONAL),
        Endpoint.of(
                "PUT",
                MessageChangeRoutes.MESSAGE_PATH + "/follow",
                WRITE,
                request -> setFollowing(request, true))
            .notAudited(Exemption.PERSONAL),
        Endpoint.of(
                "DELETE",
                MessageChangeRoutes.MESSAGE_PATH + "/follow",
                WRITE,
                request -> setFollowing(request, false))
            .notAudited(Exemption.PERSONAL));
  }

  @Override
  public List<Part> parts() {
    return List.of(
        new Part(Part.Host.ROOM, "threads", "/threads"),
        new Part(Part.Host.USER_STATE, "threads", "/threads"));
  }

  record ThreadList(
      List<FollowedThread> threads,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  record FollowedThread(Message message, long unread, long readSeq) {}

  public record ReadPositionRequest(@Nullable Long seq) {}

  private ApiResponse list(ApiRequest request) {
    String roomId = request.queryText("room_id");
    RoomId room = roomId == null ? null : RequestFields.room(roomId, "room_id");
    Slice<ThreadWithUnread> slice =
        store.listFollowed(
            request.userId(), room, request.queryText("cursor"), request.limit(200, 50));
    List<ThreadWithUnread> items = slice.items();
    List<Message> fitting =
        MessagePageLimit.first(
            items.stream().map(ThreadWithUnread::message).toList(), MessagePageLimit.MAX_BYTES);
    List<Message> visible = changes.withOwnReactions(request.viewer(), fitting);
    List<FollowedThread> threads = new ArrayList<>(visible.size());
    for (int i = 0; i < visible.size(); i++) {
      threads.add(
          new FollowedThread(visible.get(i), items.get(i).unread(), items.get(i).readSeq()));
    }
    String next =
        visible.size() < items.size()
            ? store.cursorAfter(items.get(visible.size() - 1))
            : slice.nextCursor();
    return ApiResponse.ok(new ThreadList(threads, next));
  }

  private ApiResponse markRead(ApiRequest request) {
    RoomId room = request.roomInPath();
    long seq = RequestFields.seq(request.body(ReadPositionRequest.class).seq(), "seq");
    access.requireMember(room, request.userId());
    return publishChange(request, store.markRead(room, request.seqInPath(), request.userId(), seq));
  }

  private ApiResponse markUnread(ApiRequest request) {
    RoomId room = request.roomInPath();
    limits.checkMessageChange(request.userId());
    access.requireMember(room, request.userId());
    return publishChange(request, store.markUnread(room, request.seqInPath(), request.userId()));
  }

  private ApiResponse setFollowing(ApiRequest request, boolean follows) {
    RoomId room = request.roomInPath();
    limits.checkMessageChange(request.userId());
    access.requireMember(room, request.userId());
    return publishChange(
        request, store.setFollowing(room, request.seqInPath(), request.userId(), follows));
  }

  private ApiResponse publishChange(ApiRequest request, boolean found) {
    if (!found) {
      throw ApiException.notFound("message");
    }
    publisher.publishStateChange(request.userId(), Topic.THREADS, request.roomInPath());
    return ApiResponse.noContent();
  }
}
