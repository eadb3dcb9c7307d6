/**
 * Messages `fromSeq` to `toSeq` of a room, both included, are left out of the stream of `message`
 * events: there were more than `maxCatchUp`. They can be read with `api.messages`.
 */
export interface Gap {
  readonly roomId: string;
  readonly fromSeq: number;
  readonly toSeq: number;
}

/** A room that ends before what was heard of it, because the server was restored from a backup. */
export interface RestoredRoom {
  readonly roomId: string;
  readonly lastSeq: number;
}

/** Where the delivery of rooms that have no cursor begins. */
export type StartAt =
  /** After what exists when the client first hears of the room; the past is read with the API. */
  | "live"
  /** At the first message. */
  | "beginning";

/** How far the listeners have come in each room. */
export interface CursorStore {
  load(): Promise<ReadonlyMap<string, number>>;
  /** Called after the listeners have returned, often; may be lazy. */
  put(roomId: string, seq: number): void;
  remove(roomId: string): void;
}
