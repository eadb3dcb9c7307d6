import type { Message } from "../api/messages/types.js";
import type { StoredItem } from "../outbox/types.js";

/** A message by its place. */
export type MessageRef = Pick<Message, "roomId" | "seq">;

/** What somebody does to a message after it was sent. */
export type MessageAction =
  | {
      readonly kind: "edit";
      readonly content: string;
      /** The state that was edited; where its text is another by now, the edit is refused. */
      readonly rev: number;
      readonly editedAt?: string | undefined;
    }
  | { readonly kind: "react" | "unreact"; readonly reaction: string }
  | { readonly kind: "delete" | "pin" | "unpin" }
  | PrivateMessageAction;

/** What a person keeps of a message for themselves; nobody else is told, and the message stays as it is. */
export type PrivateMessageAction =
  | { readonly kind: "save" | "unsave"; readonly messageId: string }
  /** The thread that the message begins. */
  | { readonly kind: "follow" | "unfollow" }
  /** It and what came after it. */
  | { readonly kind: "markUnread" };

/** A change of a message that was made here and is not seen in what the server tells of it yet. */
export interface PendingChange extends MessageRef {
  /** A UUID. */
  readonly clientId: string;
  readonly deed: MessageAction;
  /** When it was made, in milliseconds since the epoch. */
  readonly createdAtMs: number;
  /** Until then it is not sent, so that it can be taken back. */
  readonly dueAtMs?: number | undefined;
  readonly state:
    | "queued"
    | "sent"
    /** The server has it. */
    | "stored"
    /** The message is as before; it stays here until `retry` or `discard`. */
    | "refused";
  /** With `refused`. */
  readonly refusal?: ChangeRefusal;
}

export interface ChangeRefusal {
  /**
   * Of the HTTP API: `deleted`, `changed` (it was edited elsewhere meanwhile), `not_allowed`,
   * `not_found`, `invalid`, `too_large`; others may be added.
   */
  readonly code: string;
  readonly message: string;
}

/** A change as it is kept until the server has it. */
export interface StoredChange
  extends StoredItem,
    Omit<PendingChange, "state" | "dueAtMs" | "clientId"> {}
