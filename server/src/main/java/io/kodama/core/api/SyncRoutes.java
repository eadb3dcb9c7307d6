package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.room.CursorStore;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and advances a device's sync cursors. */
public final class SyncRoutes implements Routes {

  private final CursorStore cursors;

  public SyncRoutes(CursorStore cursors) {
    this.cursors = cursors;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/sync", READ, this::read),
        Endpoint.of("PUT", "/sync", WRITE, this::advance));
  }

  record Positions(List<Position> rooms) {}

  /**
   * A device's position in a room.
   *
   * @param curMaxSeq the highest sequence number that the device has acknowledged
   * @param lastSeq the room's latest sequence number
   */
  record Position(RoomId roomId, long curMaxSeq, long lastSeq) {}

  public record Acknowledged(
      @Nullable String deviceId, @Nullable Map<String, @Nullable Long> cursors) {}

  private Answer read(Call call) {
    return Answer.ok(
        new Positions(
            cursors.cursors(call.userId(), call.device(call.text("device_id"))).stream()
                .map(c -> new Position(c.roomId(), c.acknowledged(), c.newest()))
                .toList()));
  }

  private Answer advance(Call call) {
    Acknowledged body = call.body(Acknowledged.class);
    Map<RoomId, Long> seqs = new HashMap<>();
    Fields.required(body.cursors(), "cursors")
        .forEach(
            (id, seq) ->
                seqs.put(
                    RoomId.parse(id)
                        .orElseThrow(
                            () -> Problem.invalid("cursors holds something that is no room id")),
                    Fields.seq(seq, "cursors")));
    cursors.advance(call.userId(), call.device(body.deviceId()), seqs);
    return Answer.done();
  }
}
