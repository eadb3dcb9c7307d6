import { type Message, OutboxFullError, type PendingChange, type Room } from "@kodama/client";
import { useCallback, useSyncExternalStore } from "react";
import type { Chat } from "../../chat/chat";
import { useChat } from "../../chat/context";
import { currentTranslator } from "../../i18n/i18n";
import { countUse, LATER } from "./frequentReactions";

/** How long a deletion can be taken back. */
const UNDO_MS = 10_000;

/** What this person has done to a message and the server does not know yet, or has refused. */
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

/** Changes something here, and on the server as soon as that is possible; false where too much waits. */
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

/** Adds one's own reaction, or takes it back. */
export function toggleReaction(chat: Chat, message: Message, reaction: string): void {
  const mine = message.reactions?.some((item) => item.mine && isSameEmoji(item.reaction, reaction));
  change(chat, (changes) => changes[mine ? "unreact" : "react"](message, reaction));
  // That one has its place where it is needed.
  if (!mine && reaction !== LATER) {
    countUse(reaction);
  }
}

/** The server adds or takes away the sign that asks for a picture. */
function isSameEmoji(item: string, other: string): boolean {
  return item.replaceAll("\ufe0f", "") === other.replaceAll("\ufe0f", "");
}

export function pin(chat: Chat, message: Message): void {
  change(chat, (changes) => changes[message.pinnedAt === undefined ? "pin" : "unpin"](message));
}

/** The server will say how many are unread then; until it does, all that came since are. */
export function markUnread(chat: Chat, message: Message, { lastSeq }: Room): void {
  change(chat, (changes) => changes.markUnread(message, lastSeq - message.seq + 1));
}

/** Deletes a message for everybody; for a while, and as long as there is no connection, that can be taken back. */
export function deleteMessage(chat: Chat, message: Message): void {
  change(chat, (changes) => changes.delete(message, UNDO_MS));
}
