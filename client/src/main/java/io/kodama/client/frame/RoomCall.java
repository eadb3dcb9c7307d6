package io.kodama.client.frame;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a call in one of the user's rooms.
 *
 * @param state {@code ringing} until a second user joins, then {@code active}, and finally {@code
 *     ended}. A call in a channel starts as {@code active}.
 * @param ring whether this device should ring
 * @param meetingUrl the URL of a meeting on an external service, or null for a WebRTC call
 */
public record RoomCall(
    String roomId,
    String callId,
    String state,
    List<CallParticipant> participants,
    boolean ring,
    @Nullable String meetingUrl) {

  public RoomCall {
    participants = List.copyOf(participants);
  }

  public boolean isEnded() {
    return state.equals("ended");
  }
}
