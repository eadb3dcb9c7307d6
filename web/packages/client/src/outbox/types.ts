import type { Attachment, Placement, SendExtras } from "../api/schemas.js";
import type { Refusal } from "../connection/types.js";

/** The state of an outgoing message. */
export type OutboxState =
  /** Waiting for earlier messages or for a connection. */
  | "queued"
  /** Sent, but not yet acknowledged. */
  | "sent"
  /** Durably accepted by the server. The `seq` is not known yet. */
  | "acked"
  /** The `seq` is assigned, and the entry leaves the outbox. */
  | "confirmed"
  /** Rejected by the server. The entry stays until `retry` or `discard`. */
  | "refused";

/** An outgoing message that has not been assigned a `seq` yet. */
export interface OutboxEntry extends Placement, SendExtras {
  readonly clientId: string;
  readonly roomId: string;
  readonly content: string;
  readonly messageType: string;
  readonly files?: readonly Attachment[] | undefined;
  /** When `send` was called, in milliseconds since the epoch. */
  readonly createdAtMs: number;
  readonly state: OutboxState;
  /** The `reason` of the server's last `busy` error, such as `disk_full`. The client retries. */
  readonly busyReason?: string | undefined;
  /** Present in the state `confirmed`. */
  readonly seq?: number;
  /** Present in the state `refused`. */
  readonly refusal?: Refusal;
}

export interface SendOptions extends Placement, SendExtras {
  /** Default `text`; 1 to 32 of `a-z 0-9 _ . -`. */
  readonly messageType?: string | undefined;
  /**
   * At most 10 files uploaded to the room with `KodamaApi.files`. The content may then be empty.
   */
  readonly files?: readonly Attachment[] | undefined;
  /** The UUID of the message. By default the client generates one. */
  readonly clientId?: string | undefined;
}

/** An item that is persisted until the server has accepted it. */
export interface StoredItem {
  readonly clientId: string;
  /** The device that may send it. */
  readonly owner: string;
  /** The position in the owner's send order. */
  readonly order: number;
}

/** The persisted form of an outgoing message. */
export interface StoredEntry extends StoredItem, Placement, SendExtras {
  readonly roomId: string;
  readonly content: string;
  readonly messageType: string;
  readonly files?: readonly Attachment[] | undefined;
  readonly createdAtMs: number;
  /** Present if the message was rejected and is waiting for `retry` or `discard`. */
  readonly refusal?: Refusal;
}

/** Persists one user's outgoing messages or message changes until the server has accepted them. */
export interface OutboxStore<Item extends StoredItem = StoredEntry> {
  /** Returns an owner's entries in order. */
  load(owner: string): Promise<readonly Item[]>;
  /** Inserts or replaces an entry by `clientId`. Resolves when the store has persisted it. */
  put(entry: Item): Promise<void>;
  /** Removes an entry. Ignores an unknown id. */
  remove(clientId: string): Promise<void>;
  /** Returns all owners that have entries. */
  owners(): Promise<readonly string[]>;
  /**
   * Transfers all entries of a departed owner to another in one transaction, and returns them. The
   * entries keep their order and are renumbered from `firstOrder`.
   */
  adopt(from: string, to: string, firstOrder: number): Promise<readonly Item[]>;
  /** Removes all entries of the user. */
  clear(): Promise<void>;
}
