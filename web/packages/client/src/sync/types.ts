/**
 * The messages `fromSeq` to `toSeq`, inclusive, were skipped in the `message` events because there
 * were more than `maxCatchUp`. Fetch them with `api.messages`.
 */
export interface Gap {
  readonly roomId: string;
  readonly fromSeq: number;
  readonly toSeq: number;
}

/** A room that lost its newest messages because the server was restored from a backup. */
export interface RestoredRoom {
  readonly roomId: string;
  readonly lastSeq: number;
}

/** Where delivery starts for a room without a stored cursor. */
export type StartAt =
  /**
   * After the newest message when the client first sees the room. Fetch older ones with the API.
   */
  | "live"
  /** At the first message. */
  | "beginning";

/** Stores the `seq` of the last delivered message of each room. */
export interface CursorStore {
  load(): Promise<ReadonlyMap<string, number>>;
  /** Called frequently, after the listeners have returned. The store may defer the write. */
  put(roomId: string, seq: number): void;
  remove(roomId: string): void;
}
