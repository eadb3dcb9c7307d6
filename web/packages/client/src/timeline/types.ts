import type { HistoryRange } from "../api/messages/types.js";
import type { Message, MessagePage } from "../api/schemas.js";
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
  /** Ascending by `seq`. Without gaps, except for those of the option `skipReplies`. */
  readonly messages: readonly Message[];
  /** Present if `skipReplies` has omitted the replies between the last message and this `seq`. */
  readonly skippedSeq?: number;
  /** The outgoing messages that are not in `messages` yet, in send order. */
  readonly pending: readonly OutboxEntry[];
  /** Whether there are messages before the first one in `messages`. */
  readonly hasBefore: boolean;
  /** Present if retention has removed the messages up to this one. Requires the option `head`. */
  readonly expiredSeq?: number;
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

/**
 * Messages of a room as the server confirmed them, without local changes. A `TimelineStore`
 * receives only consecutive ones.
 */
export interface TimelineSnapshot
  extends Pick<TimelineView, "messages" | "skippedSeq" | "hasBefore" | "hasAfter"> {
  readonly roomId: string;
  /** The room revision up to which the messages are current. */
  readonly rev: number;
  /** Retention has deleted all messages up to this one; 0 if none are known to have expired. */
  readonly expiredSeq: number;
  /**
   * The server's database epoch. After that has changed, the snapshot is used only if the client's
   * `CursorStore` has kept the epoch, and the server still has the messages.
   */
  readonly epoch?: string | undefined;
}

/** Persists the rooms of a `TimelineCache`. Use one store per user, and clear it on sign-out. */
export interface TimelineStore {
  /** Returns all snapshots, least recently used first. Called once. A failure counts as empty. */
  load(): Promise<readonly TimelineSnapshot[]>;
  /**
   * Called after each change. The store may defer the write. It may also omit the oldest messages,
   * and must then set `hasBefore`.
   */
  put(snapshot: TimelineSnapshot): void;
  remove(roomId: string): void;
}

/** Fetches a page of history. `isFirst` is true for the first page of an opened or prefetched room. */
export type PageFetcher = (
  roomId: string,
  range: HistoryRange,
  options: { readonly signal: AbortSignal; readonly isFirst: boolean },
) => Promise<MessagePage>;

export interface ReplyOptions {
  /**
   * Lets timelines skip long runs of replies that appear only in their thread, with one request
   * for each. Use it if the view hides these replies. Default: false.
   */
  readonly skipReplies?: boolean | undefined;
  /**
   * Returns a `lastSeq` that the server has reported for a room, such as in the room list. It saves
   * `skipReplies` a request before the client is connected. Never return a stored value.
   */
  readonly lastSeqOf?: ((roomId: string) => number | undefined) | undefined;
}

export interface TimelineCacheOptions extends ReplyOptions {
  /** Replaces `api.messages`, for example to request and consume included parts. */
  readonly fetchPage?: PageFetcher | undefined;
  /** Default: the messages are kept only in memory. */
  readonly store?: TimelineStore | undefined;
}
