package io.kodama.client.http;

import io.kodama.client.frame.CallParticipant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The call of a room.
 *
 * @param meetingUrl the URL of a meeting on an external service, or null for a WebRTC call
 */
public record Call(
    String callId, List<CallParticipant> participants, @Nullable String meetingUrl) {}
