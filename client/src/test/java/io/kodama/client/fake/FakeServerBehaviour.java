package io.kodama.client.fake;

import io.kodama.client.frame.Changes;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;

/** Controls how the fake server responds. The defaults behave correctly. Called from any thread. */
public interface FakeServerBehaviour {

  /** The outcome of a {@code send}. */
  enum SendOutcome {
    ACK,
    ACK_TWICE,
    /** The message is stored, and the connection drops before the ack. */
    STORE_AND_DROP,
    /** The message is not stored, and the connection drops. */
    DROP,
    /** The message is ignored without a response. */
    SWALLOW,
    BUSY,
    RATE_LIMITED,
    INTERNAL,
    NOT_MEMBER
  }

  /** How a live message is delivered on one connection. */
  enum PushOutcome {
    PASS,
    LOSE,
    TWICE,
    /** The message is delayed until the next one has been pushed. */
    LATE
  }

  /**
   * Returns the HTTP status for an upgrade: 101 to accept, any other status to reject, or 0 for no
   * response.
   *
   * @param connection the connection number, starting at 1
   */
  default int onUpgrade(int connection) {
    return 101;
  }

  /**
   * Returns whether to send the welcome. An implementation that returns false sends its own
   * response, if any.
   */
  default boolean onHello(FakeConnection connection, ClientFrame.Hello hello) {
    return true;
  }

  default SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
    return SendOutcome.ACK;
  }

  default PushOutcome onPush(FakeConnection connection, Message message) {
    return PushOutcome.PASS;
  }

  /**
   * Returns how to deliver changes. {@link PushOutcome#LATE} is treated as {@link
   * PushOutcome#LOSE}.
   */
  default PushOutcome onPush(FakeConnection connection, Changes changes) {
    return PushOutcome.PASS;
  }

  /** Returns the error status for a room request, or 0 to handle it normally. */
  default int onHttpRequest(String requestLine) {
    return 0;
  }

  /**
   * Returns whether to handle the frame. An implementation that returns false may respond itself.
   */
  default boolean onFrame(FakeConnection connection, ClientFrame frame) {
    return true;
  }

  /** Returns whether the welcome accepts a requested feature. */
  default boolean supports(FakeConnection connection, String feature) {
    return true;
  }
}
