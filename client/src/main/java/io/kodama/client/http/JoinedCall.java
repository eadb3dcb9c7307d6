package io.kodama.client.http;

import io.kodama.client.frame.CallParticipant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call and the configuration for its peer connections.
 *
 * @param iceTransportPolicy {@code relay} if all media must pass through a TURN server, or null
 * @param meetingUrl the URL of a meeting on an external service, or null for a WebRTC call
 */
public record JoinedCall(
    String callId,
    List<CallParticipant> participants,
    List<IceServer> iceServers,
    @Nullable String iceTransportPolicy,
    @Nullable String meetingUrl) {}
