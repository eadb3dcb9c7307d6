import { type Message, OutboxFullError, type PendingChange, type Room } from "@kodama/client";
import { currentTranslator } from "@kodama/ui/i18n";
import { useCallback, useSyncExternalStore } from "react";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { countUse, LATER } from "./frequentReactions";

/** How long a deletion can be undone. */
const UNDO_MS = 10_000;

/** Returns the user's pending or rejected change of this kind to a message. */
export function usePendingChanges(
  { roomId, seq }: Message,
  kind: PendingChange["deed"]["kind"],
): PendingChange | undefined {
  const { pending } = useChat().client.changes;
  const find = useCallback(
    () =>
      pending
        .get()
        .find(
          (change) => change.seq === seq && change.roomId === roomId && change.deed.kind === kind,
        ),
    [pending, roomId, seq, kind],
  );
  return useSyncExternalStore(pending.subscribe, find);
}

/** Applies a change locally and queues it for the server. Returns false if the outbox is full. */
function change(chat: Chat, make: (changes: Chat["client"]["changes"]) => unknown): boolean {
  try {
    make(chat.client.changes);
    return true;
  } catch (error) {
    if (!(error instanceof OutboxFullError)) {
      throw error;
    }
    chat.notify(currentTranslator()("message.change.full"));
    return false;
  }
}

/** Toggles the user's reaction. */
export function toggleReaction(chat: Chat, message: Message, reaction: string): void {
  const mine = message.reactions?.some((item) => item.mine && isSameEmoji(item.reaction, reaction));
  change(chat, (changes) => changes[mine ? "unreact" : "react"](message, reaction));
  // That reaction is already offered as a quick reply.
  if (!mine && reaction !== LATER) {
    countUse(reaction);
  }
}

/** Compares without the emoji variation selector, which the server may add or remove. */
function isSameEmoji(item: string, other: string): boolean {
  return item.replaceAll("\ufe0f", "") === other.replaceAll("\ufe0f", "");
}

export function pin(chat: Chat, message: Message): void {
  change(chat, (changes) => changes[message.pinnedAt === undefined ? "pin" : "unpin"](message));
}

/** Counts all later messages as unread until the server returns the exact count. */
export function markUnread(chat: Chat, message: Message, { lastSeq }: Room): void {
  change(chat, (changes) => changes.markUnread(message, lastSeq - message.seq + 1));
}

/**
 * Deletes a message for all users. The deletion can be undone for a short time, and for as long as
 * the client is offline.
 */
export function deleteMessage(chat: Chat, message: Message): void {
  change(chat, (changes) => changes.delete(message, UNDO_MS));
}
