package io.kodama.client.frame;

/**
 * A signalling message from another participant, such as an SDP offer or an ICE candidate.
 *
 * @param from the sender's session ID
 * @param data the sender's JSON, without insignificant whitespace
 */
public record CallSignal(String callId, String from, String data) {

  /** Omits the data, which contains IP addresses, to keep it out of logs. */
  @Override
  public String toString() {
    return "CallSignal[callId=" + callId + ", from=" + from + "]";
  }
}
