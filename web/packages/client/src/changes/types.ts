import type { Message, RequestInput, RequestResponse } from "../api/schemas.js";
import type { StoredItem } from "../outbox/types.js";

/** Identifies a message by room and sequence number. With `messageId`, a change reaches no other message. */
export type MessageRef = Pick<Message, "roomId" | "seq"> & {
  readonly messageId?: string | undefined;
};

/** An action on a message that has already been sent. Later versions may add kinds. */
export type MessageAction =
  | {
      readonly kind: "edit";
      readonly content: string;
      /** The revision that was edited. Unless there is a `base`, the edit is rejected if the text has changed since. */
      readonly rev: number;
      readonly editedAt?: string | undefined;
      /** For a shared note: the text that was edited. The client merges the difference into a newer text. */
      readonly base?: string | undefined;
      /** Whether a merge has found that another user changed one of the same lines. */
      readonly hasConflict?: boolean | undefined;
    }
  | { readonly kind: "react" | "unreact"; readonly reaction: string }
  | { readonly kind: "delete" | "pin" | "unpin" | "shareAsNote" }
  | RequestAction
  | PrivateMessageAction;

/**
 * An action that affects only the acting user. The message is unchanged and others are not
 * notified.
 */
export type PrivateMessageAction =
  | { readonly kind: "save" | "unsave"; readonly messageId: string }
  /** Applies to the thread of this root message. */
  | { readonly kind: "follow" | "unfollow" }
  /** Marks this message and all later ones as unread. */
  | { readonly kind: "markUnread" };

/** An action on a task or an approval. */
export type RequestAction =
  | { readonly kind: "setRequest"; readonly request: RequestInput }
  | { readonly kind: "removeRequest" }
  | { readonly kind: "respondToRequest"; readonly response: RequestResponse };

/** A local change to a message that the server has not confirmed yet. */
export interface PendingChange extends MessageRef {
  /** A UUID. */
  readonly clientId: string;
  readonly deed: MessageAction;
  /** The creation time, in milliseconds since the epoch. */
  readonly createdAtMs: number;
  /** The end of the undo period. The change is not sent before this time. */
  readonly dueAtMs?: number | undefined;
  readonly state:
    | "queued"
    | "sent"
    /** The server has stored the change. */
    | "stored"
    /**
     * The server rejected the change. A rejected edit stays pending until `discard` or a new edit.
     */
    | "refused";
  /** Present in the state `refused`. */
  readonly refusal?: ChangeRefusal;
}

export interface ChangeRefusal {
  /**
   * An HTTP API error code: `deleted`, `changed` (a concurrent edit), `not_allowed`, `not_found`,
   * `invalid` or `too_large`. Later servers may add codes.
   */
  readonly code: string;
  /** Distinguishes errors that share a code: an `ErrorReason` of the API, such as `archived`. */
  readonly reason?: string | undefined;
  readonly message: string;
}

/** The persisted form of a pending change. A store must keep any action, without interpreting it. */
export interface StoredChange
  extends StoredItem,
    Omit<PendingChange, "state" | "dueAtMs" | "clientId"> {}
