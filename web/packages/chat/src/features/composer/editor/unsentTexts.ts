import type { OutboxEntry, RequestInput } from "@kodama/client";
import type { Navigation } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { describeRefusal, describeRejection } from "@kodama/ui/requests";
import { useSyncExternalStore } from "react";
import { useStore } from "zustand";
import type { Chat } from "../../../chat/chat";
import { useChat } from "../../../chat/context";
import { queuedOf, sendQueueOf } from "../../attachments/plugin";
import { textOf } from "../../attachments/queuedMessages";
import { draftKeyOf, parseDraftKey } from "../../drafts/draftKey";
import { useReplacedTexts } from "../../drafts/hooks";
import { draftsOf } from "../../drafts/plugin";
import { appendToNewNote, parseEditDraft } from "./editDraft";
import { useOrphanedDrafts } from "./useOrphanedDrafts";

/** Text that the server has rejected, or that the user can no longer send from where it was written. */
export interface Unsent {
  readonly key: string;
  readonly roomId: string;
  /** The thread for which it was written. */
  readonly rootSeq?: number | undefined;
  readonly text: string;
  readonly reason: string;
  readonly request?: RequestInput | undefined;
  /** Whether it is a new note, which returns to the editor for notes. */
  readonly isNote?: boolean | undefined;
  /** Whether it has attachments, which cannot be moved to the composer. */
  readonly hasFiles?: boolean;
  /** Moves it to its draft, if that takes more than appending the text. */
  readonly restore?: () => void;
  readonly discard: () => void;
}

/** All unsent text of the user in this browser. */
export function useUnsentTexts(): readonly Unsent[] {
  const t = useT();
  const chat = useChat();
  const { outbox, changes } = chat.client;
  const messages = useSyncExternalStore(outbox.subscribe, outbox.get)
    .filter(({ state }) => state === "refused")
    .map((entry) => ({ ...unsentOf(chat, entry), reason: describeRefusal(entry.refusal, t) }));
  const queued = useStore(queuedOf(chat).store)
    .filter(({ state }) => state === "failed")
    .map((message) => ({
      key: message.clientId,
      roomId: parseDraftKey(message.draftKey).roomId,
      rootSeq: message.options.threadSeq,
      text: textOf(message.content, message.options),
      reason: t(message.files.length > 0 ? "composer.file.refused" : "message.refused"),
      isNote: message.options.note,
      restore: () => sendQueueOf(chat).restore(message.clientId),
      discard: () => sendQueueOf(chat).discard(message),
    }));
  const edits = useSyncExternalStore(changes.pending.subscribe, changes.pending.get).flatMap(
    (change) =>
      change.state === "refused" && change.deed.kind === "edit"
        ? {
            key: change.clientId,
            roomId: change.roomId,
            text: change.deed.content,
            reason: describeRejection(change, t),
            discard: () => changes.discard(change.clientId),
          }
        : [],
  );
  const drafts = useOrphanedDrafts().map(({ place: draftKey, roomId, isEdit, stored, reason }) => ({
    key: draftKey,
    roomId,
    text: isEdit ? (parseEditDraft(stored)?.text ?? stored) : stored,
    reason: t(reason),
    discard: () => draftsOf(chat).discard(draftKey),
  }));
  const replaced = useReplacedTexts().map(([draftKey, text]) => ({
    key: `${draftKey} ${text}`,
    roomId: parseDraftKey(draftKey).roomId,
    rootSeq: parseDraftKey(draftKey).seq,
    text,
    reason: t("unsent.replaced"),
    discard: () => draftsOf(chat).discardReplaced(draftKey, text),
  }));
  return [...messages, ...queued, ...edits, ...drafts, ...replaced];
}

function unsentOf({ client }: Chat, entry: OutboxEntry): Omit<Unsent, "reason"> {
  return {
    key: entry.clientId,
    roomId: entry.roomId,
    rootSeq: entry.threadSeq,
    text: textOf(entry.content, entry),
    request: entry.request,
    isNote: entry.note,
    hasFiles: entry.files !== undefined,
    discard: () => client.discard(entry.clientId),
  };
}

/** Moves the text of a rejected message to the composer. */
export function recoverEntry(chat: Chat, navigation: Navigation, entry: OutboxEntry): void {
  // The user may have clicked twice while this script was loading.
  if (chat.client.outbox.get().includes(entry)) {
    moveToComposer(chat, navigation, unsentOf(chat, entry));
  }
}

/** Appends the text to the draft of its room or thread, and opens that. A message with files is kept. */
export function moveToComposer(
  chat: Chat,
  { navigate, currentRoute }: Navigation,
  unsent: Omit<Unsent, "reason">,
): void {
  const { roomId, rootSeq, text, request } = unsent;
  const drafts = draftsOf(chat);
  if (unsent.isNote) {
    appendToNewNote(drafts, roomId, text);
    unsent.discard();
    navigate({ page: "room", roomId, panel: "note" });
    return;
  }
  if (unsent.restore) {
    unsent.restore();
  } else {
    const draftKey = draftKeyOf(roomId, rootSeq);
    drafts.append(draftKey, text);
    if (request) {
      drafts.update(draftKey, { request });
    }
    if (!unsent.hasFiles) {
      unsent.discard();
    }
  }
  const route = currentRoute();
  const isOpen = route.page === "room" && route.roomId === roomId;
  if (rootSeq !== undefined) {
    navigate({ page: "room", roomId, panel: "thread", root: rootSeq });
  } else if (!isOpen) {
    navigate({ page: "room", roomId });
  }
  const part = rootSeq === undefined ? "[data-conversation]" : "[data-part=panel]";
  document.querySelector<HTMLElement>(`${part} [data-composer] [data-message-input]`)?.focus();
}
