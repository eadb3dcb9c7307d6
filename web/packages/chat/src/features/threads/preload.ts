import { Thread } from "@kodama/client";
import type { Chat } from "../../chat/chat";
import { perChat } from "../../chat/perChat";

/** The next thread, and the one that is about to be shown. */
const MAX_THREADS = 2;

const preloadedOf = perChat(() => new Map<string, Thread>());

/** Opens a thread of a joined room at a reply, or at its end. Uses the preloaded one unless it has failed. */
export function openThread(chat: Chat, roomId: string, rootSeq: number, from?: number): Thread {
  const key = [roomId, rootSeq, from].join();
  const thread = preloadedOf(chat).get(key);
  preloadedOf(chat).delete(key);
  if (thread && thread.get().status !== "failed") {
    return thread;
  }
  thread?.close();
  return new Thread(chat.timelines.cache, roomId, rootSeq, from);
}

/** Loads a thread that the user is likely to open next. Marks nothing as read. */
export function preloadThread(chat: Chat, roomId: string, rootSeq: number, from?: number): void {
  const thread = openThread(chat, roomId, rootSeq, from);
  preloadedOf(chat).set([roomId, rootSeq, from].join(), thread);
  for (const [key, oldest] of [...preloadedOf(chat)].slice(0, -MAX_THREADS)) {
    oldest.close();
    preloadedOf(chat).delete(key);
  }
}
