package io.kodama.feature.readreceipts;

import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Exemption;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange.Topic;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.MemberStateStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.AdvancedMarker;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.RoomStore.UnreadCount;
import io.kodama.model.RoomId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Updates the caller's read positions and unread mentions. */
public final class ReadStateRoutes implements Routes {

  private static final int MAX_SEQS = 200;

  private final RoomStore rooms;
  private final MemberStateStore states;
  private final RoomAccess access;
  private final RoomChangePublisher publisher;

  ReadStateRoutes(CoreStores stores, RoomAccess access, RoomChangePublisher publisher) {
    this.rooms = stores.rooms();
    this.states = new MemberStateStore(stores.database());
    this.access = access;
    this.publisher = publisher;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/rooms/:room_id/read", WRITE, this::markRead)
            .notAudited(Exemption.PERSONAL),
        Endpoint.of("POST", "/rooms/:room_id/unread", WRITE, this::markUnread)
            .notAudited(Exemption.PERSONAL),
        Endpoint.of("POST", "/rooms/:room_id/mentions/read", WRITE, this::markMentionsRead)
            .notAudited(Exemption.PERSONAL));
  }

  public record ReadPositionRequest(@Nullable Long seq) {}

  public record ReadMentionsRequest(@Nullable List<@Nullable Long> seqs, @Nullable Boolean all) {}

  private ApiResponse markRead(ApiRequest request) {
    ReadMarker mark = parseReadMark(request);
    access.requireMember(mark.roomId(), mark.userId());
    for (AdvancedMarker moved : rooms.advanceReadMarkers(List.of(mark))) {
      publisher.publishSignal(
          RoomSignal.read(moved.roomId(), moved.userId(), moved.seq(), moved.shouldPublish()));
    }
    return ApiResponse.noContent();
  }

  private ApiResponse markUnread(ApiRequest request) {
    ReadMarker mark = parseReadMark(request);
    access.requireMember(mark.roomId(), mark.userId());
    states.markMentionsUnread(mark.roomId(), mark.userId(), mark.seq());
    if (rooms.markUnread(mark)) {
      UnreadCount count = rooms.countUnread(access.requireMember(mark.roomId(), mark.userId()));
      publisher.publishSignal(
          new RoomSignal.MarkedUnread(
              mark.roomId(), mark.userId(), count.membership().readSeq(), count.unread()));
    }
    publisher.publishStateChange(mark.userId(), Topic.MENTIONS, mark.roomId());
    return ApiResponse.noContent();
  }

  private ApiResponse markMentionsRead(ApiRequest request) {
    RoomId room = request.roomInPath();
    ReadMentionsRequest body = request.body(ReadMentionsRequest.class);
    boolean all = Boolean.TRUE.equals(body.all());
    List<@Nullable Long> given = body.seqs() == null ? List.of() : body.seqs();
    if (all == (body.seqs() != null) || given.size() > MAX_SEQS) {
      throw ApiException.invalid(
          "Send either seqs (a list of at most " + MAX_SEQS + " items) or all: true.");
    }
    List<Long> seqs = given.stream().map(seq -> RequestFields.seq(seq, "seqs")).toList();
    access.requireMember(room, request.userId());
    if (all) {
      states.markAllMentionsRead(room, request.userId());
    } else {
      states.markMentionsRead(room, request.userId(), seqs);
    }
    publisher.publishStateChange(request.userId(), Topic.MENTIONS, room);
    return ApiResponse.noContent();
  }

  private static ReadMarker parseReadMark(ApiRequest request) {
    RoomId room = request.roomInPath();
    return new ReadMarker(
        room,
        request.userId(),
        RequestFields.seq(request.body(ReadPositionRequest.class).seq(), "seq"));
  }
}
