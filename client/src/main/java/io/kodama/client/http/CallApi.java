package io.kodama.client.http;

import java.util.Map;

/**
 * Starts, joins and leaves voice and video calls. A room has at most one call. Each {@code
 * sessionId} comes from the welcome of a client that was built with {@code calls()}. Threading and
 * exceptions are as in {@link KodamaApi}.
 */
public final class CallApi {

  private final HttpTransport transport;

  CallApi(HttpTransport transport) {
    this.transport = transport;
  }

  /** Returns the room's call, or fails with {@code not_found}. */
  public Call get(String roomId) {
    return transport.call("GET", path(roomId), null, Call.class);
  }

  /** Starts a call, or joins the one in progress. Fails with {@code call_full} at the limit. */
  public JoinedCall startOrJoin(String roomId, String sessionId) {
    return post(roomId, Map.of("session_id", sessionId));
  }

  /** Like {@link #startOrJoin}, but a new call is a meeting on the configured external service. */
  public JoinedCall startMeeting(String roomId, String sessionId) {
    return post(roomId, Map.of("session_id", sessionId, "meeting", true));
  }

  /**
   * Joins this call, or fails with {@code not_found} if it has ended. Joining again returns new
   * TURN credentials, and replaces an earlier session of the same device.
   */
  public JoinedCall join(String roomId, String sessionId, String callId) {
    return post(roomId, Map.of("session_id", sessionId, "call_id", callId));
  }

  public void leave(String roomId, String sessionId) {
    transport.call("POST", path(roomId) + "/leave", Map.of("session_id", sessionId));
  }

  /** Stops the ringing on all of the user's devices. The user can still join. */
  public void decline(String roomId, String callId) {
    transport.call("POST", path(roomId) + "/decline", Map.of("call_id", callId));
  }

  private JoinedCall post(String roomId, Map<String, Object> body) {
    return transport.call("POST", path(roomId), body, JoinedCall.class);
  }

  private static String path(String roomId) {
    return KodamaApi.roomPath(roomId) + "/call";
  }
}
