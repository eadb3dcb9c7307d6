package io.kodama.platform.config;

/** A step that a process can run. */
public enum ServerRole {
  /** Holds WebSocket connections. */
  GATEWAY,
  /** Serves REST. */
  API,
  /** Stores messages. */
  WORKER,
  /** Notifies whom messages did not reach. */
  PUSH
}
