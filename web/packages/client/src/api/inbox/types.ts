import type { Message } from "../messages/types.js";
import type { User } from "../users/types.js";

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

export interface InboxMessages {
  /** One page per range, in the same order. It is empty if the caller is not a member of the room. */
  readonly pages: readonly {
    readonly messages: readonly Message[];
    readonly hasMore: boolean;
    readonly rev: number;
  }[];
  /** The single messages that the caller can read, as far as they fit into the response. */
  readonly messages: readonly Message[];
  /** The authors. */
  readonly users: readonly User[];
}

/** Read markers and mentions in one room. An absent part stays unchanged. */
export interface ReadPositions {
  readonly roomId: string;
  /** The room's read marker. */
  readonly seq?: number;
  /** The read markers of followed threads. */
  readonly threads?: readonly { readonly threadSeq: number; readonly seq: number }[];
  /** The `seq` of each message that mentions the caller. */
  readonly mentions?: readonly number[];
  /** Also marks all followed threads as read up to `seq`. */
  readonly allThreads?: boolean;
  /** Also marks all mentions up to `seq` as read. */
  readonly allMentions?: boolean;
}

export interface ReadPositionList<Room = Omit<ReadPositions, "allThreads" | "allMentions">> {
  /** At most 5,000 distinct rooms, with at most 10,000 threads and 20,000 mentions in total. */
  readonly rooms: readonly Room[];
}
