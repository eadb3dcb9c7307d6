/**
 * How the server retains a live event for later watchers. `last` keeps the newest event of each
 * name for a day. `here` keeps the newest per name and connection until that connection closes.
 */
export type Keep = "last" | "here";

/** An ephemeral event, or a retained value, in a room. */
export interface LiveEvent {
  readonly roomId: string;
  /**
   * The server reserves `watchers`, whose `data` is the number of connections watching the room,
   * and the names that start with `$`.
   */
  readonly name: string;
  /** The JSON payload, unmodified; null if a retained value was removed. */
  readonly data: unknown;
  readonly keep?: Keep;
  /** Absent if the application's backend or the server sent the event. */
  readonly userId?: string;
  /** The sender's connection: the `sessionId` of its `welcome`. */
  readonly from?: string;
  /** Absent for `watchers`. */
  readonly timestamp?: string;
  /**
   * The number of events that the server dropped before this one because the client was too slow.
   */
  readonly missed?: number;
}

/** A live event that an application's backend publishes. */
export interface NewEvent {
  readonly roomId: string;
  /** 1 to 64 of `a-z 0-9 _ . -`. */
  readonly name: string;
  /** Any JSON value of at most 4 KiB; null removes a retained value. */
  readonly data: unknown;
  readonly keep?: "last" | undefined;
}
