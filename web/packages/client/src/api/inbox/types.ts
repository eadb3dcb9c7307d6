import type { Message } from "../schemas.js";

/** The messages after a position in a room's main timeline, or in one of its threads. */
export interface InboxRange {
  readonly roomId: string;
  readonly afterSeq: number;
  readonly threadSeq?: number | undefined;
}

export interface InboxQuery {
  /** At most 20. */
  readonly ranges?: readonly InboxRange[];
  /** At most 60 single messages, such as mentions and the first messages of threads. */
  readonly messages?: readonly Pick<Message, "roomId" | "seq">[];
  /** The number of messages per range, at most 20. Default: 5. */
  readonly limit?: number;
}
