import type { Attachment } from "../api/attachments/types.js";
import type { Placement } from "../api/messages/types.js";
import type { Refusal } from "../connection/types.js";

/** What became of a message that was sent from here. */
export type OutboxState =
  /** Waits for its turn or for a connection. */
  | "queued"
  /** On its way; the answer is not there yet. */
  | "sent"
  /** Cannot be lost any more; its `seq` is not known yet. */
  | "acked"
  /** Has its place in the room; leaves the outbox. */
  | "confirmed"
  /** The server does not take it; stays until `retry` or `discard`. */
  | "refused";

/** A message that was sent from here and has no place in its room yet. */
export interface OutboxEntry extends Placement {
  readonly clientId: string;
  readonly roomId: string;
  readonly content: string;
  readonly messageType: string;
  readonly files?: readonly Attachment[] | undefined;
  /** When `send` was called, in milliseconds since the epoch. */
  readonly createdAtMs: number;
  readonly state: OutboxState;
  /** With `confirmed`. */
  readonly seq?: number;
  /** With `refused`. */
  readonly refusal?: Refusal;
}

export interface SendOptions extends Placement {
  /** Default `text`; 1 to 32 of `a-z 0-9 _ . -`. */
  readonly messageType?: string | undefined;
  /** Sent to the room before, by `KodamaApi.files`; at most ten. The content may be empty then. */
  readonly files?: readonly Attachment[] | undefined;
  /** A UUID made by the caller; by default the client makes one. */
  readonly clientId?: string | undefined;
}

/** Something that is kept until the server has it. */
export interface StoredItem {
  readonly clientId: string;
  /** The device that may send it. */
  readonly owner: string;
  /** Ascending in the order sent, per owner. */
  readonly order: number;
}

/** A message as it is kept until the server has it. */
export interface StoredEntry extends StoredItem, Placement {
  readonly roomId: string;
  readonly content: string;
  readonly messageType: string;
  readonly files?: readonly Attachment[] | undefined;
  readonly createdAtMs: number;
  /** Present when it was refused and waits for a decision. */
  readonly refusal?: Refusal;
}

/** Where messages, or changes of them, wait until the server has them; one store per user. */
export interface OutboxStore<Item extends StoredItem = StoredEntry> {
  /** What that owner has, in order. */
  load(owner: string): Promise<readonly Item[]>;
  /** Resolves when it is kept, as well as this store keeps anything. Replaces by `clientId`. */
  put(entry: Item): Promise<void>;
  /** An unknown id is nothing. */
  remove(clientId: string): Promise<void>;
  /** Every owner that has entries. */
  owners(): Promise<readonly string[]>;
  /**
   * Gives all entries of an owner that is gone to another, after that one's own, in order; returns
   * them. One transaction.
   */
  adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]>;
  /** Removes everything of this user. */
  clear(): Promise<void>;
}
