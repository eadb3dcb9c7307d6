import type { Message } from "../api/messages/types.js";
import type { OutboxEntry } from "../outbox/types.js";

/** One thread as a page shows it. */
export interface ThreadView extends TimelineView {
  /** The message that starts the thread; it may be deleted. Absent until it is loaded, and once it has expired. */
  readonly root?: Message;
}

/** One room as a page shows it: history, live messages and what is still being sent. */
export interface TimelineView {
  /** `loading` until the newest page is there; `failed` until a retry succeeds. */
  readonly status: "loading" | "ready" | "failed";
  /** Ascending by `seq`, without gaps. */
  readonly messages: readonly Message[];
  /** Not in `messages` yet, in the order sent. */
  readonly pending: readonly OutboxEntry[];
  /** Whether there are older messages than the first one here. */
  readonly hasBefore: boolean;
  readonly loadingBefore: boolean;
  /**
   * Whether there are newer messages than the last one here: those were let go while older ones were
   * read. Then what is pending does not follow the last message, and live messages are not taken in.
   */
  readonly hasAfter: boolean;
  readonly loadingAfter: boolean;
  /** Why the last load failed. */
  readonly error?: Error;
}
