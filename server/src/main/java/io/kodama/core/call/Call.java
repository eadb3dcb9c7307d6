package io.kodama.core.call;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One committed version of a call.
 *
 * @param id positive and never reused; a decimal string on the wire
 * @param version 1 when the call starts, and one more with every change, including its end
 * @param participants in the order of joining; empty once the call has ended
 * @param ringing the users whose devices ring
 * @param declined the users who declined and have not joined since, in order
 * @param meetingUrl the link of an external meeting, or null for a WebRTC call
 */
public record Call(
    long id,
    RoomId roomId,
    long version,
    State state,
    List<Participant> participants,
    Set<UserId> ringing,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<UserId> declined,
    @Nullable String meetingUrl) {

  /** The {@code state} of a {@code call} frame. */
  public enum State {
    RINGING,
    ACTIVE,
    ENDED
  }

  /**
   * A connection that has joined a call.
   *
   * @param sessionId the {@code session_id} of its {@code welcome}
   */
  public record Participant(String sessionId, UserId userId) {}

  public Call {
    participants = List.copyOf(participants);
    ringing = Set.copyOf(ringing);
    declined = List.copyOf(declined);
  }

  public boolean hasParticipant(String sessionId) {
    return participants.stream().anyMatch(one -> one.sessionId().equals(sessionId));
  }

  /** Returns the next version of this call, in which it has ended. */
  public Call ended() {
    return endedAt(version + 1);
  }

  /** Returns this call as ended in the given version. */
  public Call endedAt(long lastVersion) {
    return new Call(
        id, roomId, lastVersion, State.ENDED, List.of(), Set.of(), List.of(), meetingUrl);
  }
}
