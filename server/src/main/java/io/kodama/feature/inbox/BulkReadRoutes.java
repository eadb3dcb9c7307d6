package io.kodama.feature.inbox;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Exemption;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.BulkReadStore;
import io.kodama.core.room.ReadPositions;
import io.kodama.model.UserId;
import java.util.List;

/** Marks many rooms, threads and mentions as read, and undoes that. */
record BulkReadRoutes(BulkReadStore store, ApiRateLimits limits, RoomChangePublisher publisher)
    implements Routes {
  private static final int MAX_BODY_BYTES = 1024 * 1024;

  /** After a change to more rooms, the user's devices refetch their lists instead of each room. */
  private static final int MAX_NAMED_ROOMS = 3;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        new Endpoint("POST", "/inbox/read", Permission.WRITE, MAX_BODY_BYTES, this::markRead)
            .notAudited(Exemption.PERSONAL),
        new Endpoint("POST", "/inbox/unread", Permission.WRITE, MAX_BODY_BYTES, this::markUnread)
            .notAudited(Exemption.PERSONAL));
  }

  private ApiResponse markRead(ApiRequest request) {
    BulkReadStore.Result result = store.markRead(request.userId(), admit(request));
    publish(request.userId(), result);
    return ApiResponse.ok(ReadPositionList.of(result.previous()));
  }

  private ApiResponse markUnread(ApiRequest request) {
    List<ReadPositions> rooms = admit(request);
    if (rooms.stream().anyMatch(room -> room.allThreads() || room.allMentions())) {
      throw ApiException.invalid("all_threads and all_mentions can only mark as read");
    }
    publish(request.userId(), store.markUnread(request.userId(), rooms));
    return ApiResponse.noContent();
  }

  /** A change to one room has no rate limit, like the room's own routes. */
  private List<ReadPositions> admit(ApiRequest request) {
    List<ReadPositions> rooms = request.body(ReadPositionList.class).parse();
    if (rooms.size() > 1) {
      limits.checkMessageChange(request.userId());
    }
    return rooms;
  }

  private void publish(UserId user, BulkReadStore.Result result) {
    result.signals().forEach(publisher::publishSignal);
    if (result.previous().size() > MAX_NAMED_ROOMS) {
      publisher.publishStateChange(user, Topic.ALL, null);
      return;
    }
    for (ReadPositions room : result.previous()) {
      if (room.hasThreads()) {
        publisher.publishStateChange(user, Topic.THREADS, room.roomId());
      }
      if (room.hasMentions()) {
        publisher.publishStateChange(user, Topic.MENTIONS, room.roomId());
      }
    }
  }
}
