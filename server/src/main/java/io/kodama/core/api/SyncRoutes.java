package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.DeviceCursorStore;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and advances a device's sync cursors. */
public record SyncRoutes(DeviceCursorStore cursors) implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/sync", READ, this::read),
        Endpoint.of("PUT", "/sync", WRITE, this::advance).notAudited(Exemption.PERSONAL));
  }

  record SyncResponse(List<Position> rooms) {}

  /**
   * A device's position in a room.
   *
   * @param curMaxSeq the highest sequence number that the device has acknowledged
   * @param lastSeq the room's latest sequence number
   */
  record Position(RoomId roomId, long curMaxSeq, long lastSeq) {}

  public record AdvanceCursorsRequest(
      @Nullable String deviceId, @Nullable Map<String, @Nullable Long> cursors) {}

  private ApiResponse read(ApiRequest request) {
    return ApiResponse.ok(
        new SyncResponse(
            cursors.list(request.userId(), request.device(request.queryText("device_id"))).stream()
                .map(c -> new Position(c.roomId(), c.acknowledged(), c.newest()))
                .toList()));
  }

  private ApiResponse advance(ApiRequest request) {
    AdvanceCursorsRequest body = request.body(AdvanceCursorsRequest.class);
    Map<RoomId, Long> seqs = new HashMap<>();
    RequestFields.required(body.cursors(), "cursors")
        .forEach(
            (id, seq) ->
                seqs.put(
                    RoomId.parse(id)
                        .orElseThrow(
                            () -> ApiException.invalid("cursors contains an invalid room ID")),
                    RequestFields.seq(seq, "cursors")));
    cursors.advance(request.userId(), request.device(body.deviceId()), seqs);
    return ApiResponse.noContent();
  }
}
