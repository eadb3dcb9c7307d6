package io.kodama.feature.calls;

import io.kodama.core.api.RoomGuard;
import io.kodama.core.call.Call;
import io.kodama.core.rest.ApiException;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A connection's request to join a room's call, or to start one if there is none.
 *
 * @param callId if set, only this call is joined and none is started
 * @param meetingUrl if set, a call that this request starts is an external meeting
 * @param startPermit acquired under the call's lock, only if this request starts a call
 */
record Join(
    UserId user,
    DeviceId device,
    String sessionId,
    @Nullable Long callId,
    @Nullable String meetingUrl,
    RoomGuard.Permit startPermit) {

  Optional<Forbidden> tryStart() {
    return startPermit.tryAcquire().map(Forbidden::new);
  }

  sealed interface Result {}

  record Joined(Call call) implements Result {}

  record Forbidden(ApiException problem) implements Result {}

  enum Rejection implements Result {
    NOT_MEMBER,
    NO_SUCH_CALL,
    FULL
  }
}
