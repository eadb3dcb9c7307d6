import type { Message, OutboxEntry } from "@kodama/client";
import { textWidth } from "./textWidth";

/** The view model of a message, either stored or still pending. */
export interface Bubble {
  /** `(user, client id)` identifies a message in its room, before it has a `seq` and after. */
  readonly key: string;
  readonly userId: string;
  readonly content: string;
  /** The width of each line, in pixels. */
  readonly lines: readonly number[];
  readonly at: Date;
  /** Local days since the epoch. */
  readonly day: number;
  /** Absent until the server has assigned a sequence number. */
  readonly seq?: number;
  /** Set once the message is stored. */
  readonly message?: Message;
  /** Set while the message is pending. */
  readonly pending?: OutboxEntry;
}

/** Caches by object identity, because a changed message is a new object. */
const cache = new WeakMap<Message | OutboxEntry, Bubble>();

export function bubbleOfMessage(message: Message): Bubble {
  return cached(message, () => {
    const at = new Date(message.timestamp);
    return {
      key: `${message.userId}:${message.clientId}`,
      userId: message.userId,
      content: message.content,
      lines: message.content.split("\n").map(textWidth),
      at,
      day: localDay(at),
      seq: message.seq,
      message,
    };
  });
}

export function bubbleOfEntry(entry: OutboxEntry, selfId: string): Bubble {
  return cached(entry, () => {
    const at = new Date(entry.createdAtMs);
    return {
      key: `${selfId}:${entry.clientId}`,
      userId: selfId,
      content: entry.content,
      lines: entry.content.split("\n").map(textWidth),
      at,
      day: localDay(at),
      pending: entry,
    };
  });
}

function cached(of: Message | OutboxEntry, make: () => Bubble): Bubble {
  const known = cache.get(of);
  if (known) {
    return known;
  }
  const bubble = make();
  cache.set(of, bubble);
  return bubble;
}

/** Local days since the epoch. */
export function localDay(at: Date): number {
  return Math.floor(Date.UTC(at.getFullYear(), at.getMonth(), at.getDate()) / 86_400_000);
}

/** The delivery state shown to the sender. */
export type Delivery = "queued" | "acked" | "read" | "refused";

export function deliveryOf(bubble: Bubble, isRead: boolean): Delivery {
  switch (bubble.pending?.state) {
    case undefined:
      return isRead ? "read" : "acked";
    case "queued":
    case "sent":
      return "queued";
    case "acked":
    case "confirmed":
      return "acked";
    case "refused":
      return "refused";
  }
}
