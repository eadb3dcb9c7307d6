package io.kodama.client;

import io.kodama.client.frame.ServerFrame;
import java.net.URI;
import java.time.Duration;

/**
 * The state of the connection: {@link Connecting} → {@link Online} → {@link Waiting} → {@link
 * Connecting} and so on, until the terminal state {@link Stopped}.
 */
public sealed interface ConnectionState {

  /** The client is opening a socket to this server or waiting for its welcome. */
  record Connecting(URI uri) implements ConnectionState {}

  record Online(ServerFrame.Welcome welcome) implements ConnectionState {}

  /**
   * The client is waiting before the next attempt.
   *
   * @param closeCode the close code of the last connection; 1006 if there was no close frame or it
   *     never opened
   * @param cause a human-readable reason, including the server's message if it rejected the client.
   *     For example, with code 1013 the user has too many connected devices, and the client
   *     connects once one disconnects.
   */
  record Waiting(Duration delay, int closeCode, String cause) implements ConnectionState {}

  /** The client has stopped and does not reconnect. */
  record Stopped(Reason reason, String cause) implements ConnectionState {}

  enum Reason {
    /** {@code close()} was called. */
    CLOSED,
    /** A newer connection of the same device replaced this one. */
    REPLACED,
    /** The server accepts no token that the supplier can provide. */
    UNAUTHENTICATED,
    /** The client failed with an internal error, described by the cause. */
    FAILED
  }
}
