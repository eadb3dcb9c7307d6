import type { Message, MessageList } from "../messages/types.js";

export interface SavedMessage extends Message {
  /** When the reminder is due. */
  readonly remindAt?: string;
  /** When the last reminder was sent. `setReminder` clears it. */
  readonly remindedAt?: string;
}

export interface SavedMessageList extends MessageList {
  readonly messages: readonly SavedMessage[];
}
