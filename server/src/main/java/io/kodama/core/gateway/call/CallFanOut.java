package io.kodama.core.gateway.call;

import io.kodama.core.call.Call;
import io.kodama.model.RoomId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The running calls as one event loop has sent them. Each loop has its own copy, so that a new
 * connection starts from exactly the version that precedes the changes queued on its loop. Confined
 * to that loop.
 */
final class CallFanOut {

  private final CallConnection.Shard shard;
  private final Map<Long, Call> byId = new HashMap<>();
  private final Map<RoomId, EncodedCall> byRoom = new HashMap<>();

  CallFanOut(CallConnection.Shard shard, Collection<Call> running) {
    this.shard = shard;
    running.forEach(call -> store(new EncodedCall(call)));
  }

  /** Sends a new version to the members of its room. */
  void apply(EncodedCall version) {
    store(version);
    shard.forEachMember(version.call().roomId(), version::sendTo);
  }

  private void store(EncodedCall version) {
    Call call = version.call();
    if (call.state() == Call.State.ENDED) {
      byId.remove(call.id());
      byRoom.remove(call.roomId());
    } else {
      byId.put(call.id(), call);
      byRoom.put(call.roomId(), version);
    }
  }

  Optional<Call> find(long callId) {
    return Optional.ofNullable(byId.get(callId));
  }

  void sendCalls(CallConnection connection) {
    for (EncodedCall version : byRoom.values()) {
      if (connection.isMember(version.call().roomId())) {
        version.sendTo(connection);
      }
    }
  }

  void sendCall(CallConnection connection, RoomId room) {
    EncodedCall version = byRoom.get(room);
    if (version != null) {
      version.sendTo(connection);
    }
  }
}
