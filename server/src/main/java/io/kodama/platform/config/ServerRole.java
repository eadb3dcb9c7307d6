package io.kodama.platform.config;

/** A role that a process can run. */
public enum ServerRole {
  /** Holds WebSocket connections. */
  GATEWAY,
  /** Serves the HTTP API. */
  API,
  /** Stores messages. */
  WORKER,
  /** Sends push notifications to users who did not receive a message. */
  PUSH
}
