import type { Message } from "../api/messages/types.js";
import type { OutboxEntry } from "../outbox/types.js";

/** A snapshot of a thread for rendering. */
export interface ThreadView extends TimelineView {
  /** The message that starts the thread; it may be deleted. Absent until it is loaded, and once it has expired. */
  readonly root?: Message;
}

/** A snapshot of a room for rendering: history, live messages and unsent messages. */
export interface TimelineView {
  /** `loading` until the first page has arrived; `failed` until a retry succeeds. */
  readonly status: "loading" | "ready" | "failed";
  /** Ascending by `seq`, without gaps. */
  readonly messages: readonly Message[];
  /** The outgoing messages that are not in `messages` yet, in send order. */
  readonly pending: readonly OutboxEntry[];
  /** Whether there are messages before the first one in `messages`. */
  readonly hasBefore: boolean;
  readonly loadingBefore: boolean;
  /**
   * Whether there are messages after the last one in `messages`, for example after scrolling far
   * back. If so, `pending` does not directly follow `messages`, and live messages are not appended.
   */
  readonly hasAfter: boolean;
  readonly loadingAfter: boolean;
  /** Why the last load failed. */
  readonly error?: Error;
}
