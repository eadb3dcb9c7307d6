import type { Message, RequestInput, RequestResponse } from "../api/schemas.js";
import type { MarkedUnread } from "../connection/types.js";
import { type ContentLimits, checkContent } from "../outbox/content-limits.js";
import type { Readable } from "../runtime/types.js";
import type { ChangeOutbox } from "./change-outbox.js";
import type { MessageRef, PendingChange } from "./types.js";

/**
 * Optimistic changes to messages. Each change is shown immediately in every timeline, survives a
 * reload, and is sent in order once the client is connected. The message does not have to be
 * loaded. If the server rejects a change, the client rolls it back and emits `refused`.
 */
export interface LocalChanges {
  /** The changes that the server has not confirmed yet, and rejected edits. Pass them to `withChanges`. */
  readonly pending: Readable<readonly PendingChange[]>;
  /**
   * Edits one of the user's messages or a shared note, based on the given state. Empty content
   * keeps only the attachments. If others have changed a note since that state, the client merges
   * the changes by line, and emits `noteConflict` if both changed one line.
   */
  edit(message: Message, content: string): PendingChange;
  /** Deletes a message for all users. `discard` can undo this for `undoMs`. */
  delete(message: MessageRef, undoMs?: number): PendingChange;
  react(message: MessageRef, reaction: string): PendingChange;
  unreact(message: MessageRef, reaction: string): PendingChange;
  pin(message: MessageRef): PendingChange;
  unpin(message: MessageRef): PendingChange;
  /** Makes a message a task or an approval, or replaces its assignees and due date. */
  setRequest(message: MessageRef, request: RequestInput): PendingChange;
  removeRequest(message: MessageRef): PendingChange;
  /** Finishes or reopens a task, or decides an approval. The server rejects a decision if the text has changed. */
  respondToRequest(message: SeenMessage, status: RequestResponse["status"]): PendingChange;
  /** Permanently turns one of the user's messages into a note that other members can edit. */
  shareAsNote(message: MessageRef): PendingChange;
  /** Adds a message to the user's private list of saved messages. */
  save(message: SavedMessageRef): PendingChange;
  /** Removes a message and its reminder from that list. `discard` can undo this for `undoMs`. */
  unsave(message: SavedMessageRef, undoMs?: number): PendingChange;
  /** Follows the thread of a root message. */
  follow(message: MessageRef): PendingChange;
  unfollow(message: MessageRef): PendingChange;
  /**
   * Moves the read marker back to before a message. `unread` is the caller's estimate of the
   * resulting unread count.
   */
  markUnread(message: MessageRef, unread: number): PendingChange;
  /** Discards an unsent change or a rejected edit. Returns false for any other change. */
  discard(clientId: string): boolean;
  /**
   * Sends undoable changes immediately. Resolves when they are stored or cannot be sent for now.
   */
  flush(): Promise<void>;
}

/** A message with the text that the user saw. */
export type SeenMessage = MessageRef & Pick<Message, "content">;

/** The fields needed to save a message. */
export type SavedMessageRef = Pick<Message, "roomId" | "seq" | "messageId">;

/** Returns the methods that turn the user's actions into entries of the outbox. */
export function localChanges(
  outbox: ChangeOutbox,
  limits: () => ContentLimits,
  onUnread: (mark: MarkedUnread) => void,
): LocalChanges {
  return {
    pending: outbox.pending,
    edit(message, content) {
      if (content !== "" || !message.files) {
        checkContent(content, message.messageType, limits(), !!message.note);
      }
      const { rev = 0, editedAt } = message;
      const origin = message.note ? { base: message.content } : editedAt ? { editedAt } : {};
      return outbox.add(message, { kind: "edit", content, rev, ...origin });
    },
    delete: (message, undoMs) => outbox.add(message, { kind: "delete" }, undoMs),
    react: (message, reaction) => outbox.add(message, { kind: "react", reaction }),
    unreact: (message, reaction) => outbox.add(message, { kind: "unreact", reaction }),
    pin: (message) => outbox.add(message, { kind: "pin" }),
    unpin: (message) => outbox.add(message, { kind: "unpin" }),
    setRequest: (message, request) => outbox.add(message, { kind: "setRequest", request }),
    removeRequest: (message) => outbox.add(message, { kind: "removeRequest" }),
    respondToRequest(message, status) {
      const isDecision = status === "approved" || status === "declined";
      const response = { status, ...(isDecision && { content: message.content }) };
      return outbox.add(message, { kind: "respondToRequest", response });
    },
    shareAsNote: (message) => outbox.add(message, { kind: "shareAsNote" }),
    save: (message) => outbox.add(message, { kind: "save", messageId: message.messageId }),
    unsave: (message, undoMs) =>
      outbox.add(message, { kind: "unsave", messageId: message.messageId }, undoMs),
    follow: (message) => outbox.add(message, { kind: "follow" }),
    unfollow: (message) => outbox.add(message, { kind: "unfollow" }),
    markUnread(message, unread) {
      const change = outbox.add(message, { kind: "markUnread" });
      onUnread({ roomId: message.roomId, readSeq: message.seq - 1, unread });
      return change;
    },
    discard: (clientId) => outbox.discard(clientId),
    flush: () => outbox.flush(),
  };
}
