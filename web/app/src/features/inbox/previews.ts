import {
  type Chat,
  findThread,
  isUnreadMention,
  keyOf,
  useChat,
  useServerList,
} from "@kodama/chat";
import type { Message } from "@kodama/client";
import { useEffect } from "react";
import { useStore } from "zustand";
import type { Entry } from "./entries";

/** Returns an entry's message if it came with the rooms, threads or mentions. */
function findListed({ room, root, previewSeq }: Entry, mentions: readonly Message[]) {
  const isWanted = (message: Message | undefined) =>
    message?.seq === previewSeq && message?.roomId === room.roomId;
  return previewSeq === undefined
    ? room.lastMessage
    : [room.lastMessage, root, ...mentions].find(isWanted);
}

/** Returns the message that a row shows, if it is loaded. */
export function findPreview(chat: Chat, entry: Entry): Message | undefined {
  const key = keyOf(entry.room.roomId, entry.previewSeq ?? 0);
  return (
    findListed(entry, chat.mentions.list.items) ??
    chat.messageCache.entries.getState().get(key) ??
    undefined
  );
}

/** Returns the message that a row shows. Rows that appear together load theirs with one request. */
export function usePreviewMessage(entry: Entry): Message | undefined {
  const { mentions, messageCache } = useChat();
  const { roomId } = entry.room;
  const listed = useServerList(mentions.list, (items) => findListed(entry, items));
  const seq = listed ? undefined : entry.previewSeq;
  const cached = useStore(messageCache.entries, (all) => (seq ? all : undefined));
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of the cache can invalidate the message
  useEffect(() => {
    if (seq) {
      messageCache.request(roomId, seq, "batched");
    }
  }, [messageCache, cached, roomId, seq]);
  return listed ?? cached?.get(keyOf(roomId, seq ?? 0)) ?? undefined;
}

/** Keeps the live replies and mentions that rows will show, so that they cause no request. */
export function collectPreviews({ client, store, threads, messageCache }: Chat): () => void {
  return client.on("message", (message) => {
    const { roomId, seq, threadSeq = 0 } = message;
    if (
      findThread(threads.list.items, roomId, threadSeq) ||
      isUnreadMention(store.getState().rooms.get(roomId), seq)
    ) {
      messageCache.add(message);
    }
  });
}
