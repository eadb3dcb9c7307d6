/**
 * How long a live event stays for those who come later: the newest of its name for a day (`last`), or
 * the same of each connection, for as long as that lives (`here`).
 */
export type Keep = "last" | "here";

/** Something that passed in a room, or is so for now. */
export interface LiveEvent {
  readonly roomId: string;
  /** `watchers` is the server's: its `data` is how many connections watch the room. */
  readonly name: string;
  /** Any JSON, just as it was sent; null when a kept value is there no more. */
  readonly data: unknown;
  readonly keep?: Keep;
  /** Absent when the application's backend or the server said it. */
  readonly userId?: string;
  /** The sender's connection: the `sessionId` of its `welcome`. */
  readonly from?: string;
  /** Absent for `watchers`. */
  readonly timestamp?: string;
  /** How many events were left out before this one, because this client reads too slowly. */
  readonly missed?: number;
}

/** One event of an application's backend. */
export interface NewEvent {
  readonly roomId: string;
  /** 1 to 64 of `a-z 0-9 _ . -`. */
  readonly name: string;
  /** Any JSON of at most 4 KiB; null takes a kept value away. */
  readonly data: unknown;
  readonly keep?: "last" | undefined;
}
