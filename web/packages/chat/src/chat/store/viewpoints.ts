import { createStore } from "zustand/vanilla";
import type { Chat } from "../chat";
import { perChat } from "../perChat";
import { findThread } from "./threads";

/** A room, or with `root` one of its threads. */
export interface ConversationRef {
  readonly roomId: string;
  readonly root?: number | undefined;
}

/** What the list of a conversation shows. */
export interface Viewpoint {
  /** A message on screen, and its distance in pixels from the top of the list. */
  readonly seq: number;
  readonly top: number;
  /** The newest message on screen. */
  readonly newest: number;
  readonly isAtEnd: boolean;
  /** The conversation's read marker at that time. */
  readonly readSeq: number;
}

interface Pause {
  readonly key: string;
  readonly viewpoint: Viewpoint | undefined;
}

const viewpointsOf = perChat(() => ({
  latest: new Map<string, Viewpoint>(),
  /** The conversations whose latest viewpoint is still on screen. */
  shown: new Set<string>(),
}));

/** The conversation that Undo has reopened. Nothing in it is read until the user acts in it. */
export const pauseOf = perChat(() => createStore<Pause | null>(() => null));

/** Returns the key of a conversation, as `ReadTracker.held` uses it. */
export function conversationKey({ roomId, root }: ConversationRef): string {
  return root ? `${roomId} ${root}` : roomId;
}

/** Call for each painted frame in which a list has moved or changed. */
export function recordViewpoint(chat: Chat, key: string, viewpoint: Viewpoint): void {
  viewpointsOf(chat).latest.set(key, viewpoint);
  viewpointsOf(chat).shown.add(key);
}

/** Call when a conversation leaves the screen. */
export function leaveViewpoint(chat: Chat, key: string): void {
  viewpointsOf(chat).shown.delete(key);
  if (pauseOf(chat).getState()?.key === key) {
    pauseOf(chat).setState(null);
  }
}

/**
 * Returns where the user left a conversation. Returns undefined if it should open at its first unread
 * message or its end: the user left it at the end, or its read marker has been moved since.
 *
 * @param seeksUnread whether the user opens it for its unread messages, which must then be in view
 */
export function leftViewpoint(
  chat: Chat,
  conversation: ConversationRef,
  seeksUnread: boolean,
): Viewpoint | undefined {
  const { roomId, root } = conversation;
  const left = viewpointsOf(chat).latest.get(conversationKey(conversation));
  if (!left || left.isAtEnd) {
    return undefined;
  }
  const { rooms, connection } = chat.store.getState();
  const { readSeq = 0, unread = 0 } =
    (root ? findThread(chat.threads.list.items, roomId, root) : rooms.get(roomId)) ?? {};
  const isMoved = readSeq < left.readSeq || readSeq > Math.max(left.readSeq, left.newest);
  const hidesUnread = seeksUnread && unread > 0 && left.newest < readSeq;
  const isLoadable =
    connection.status === "online" || chat.timelines.cache.message(roomId, left.seq);
  return !isMoved && !hidesUnread && isLoadable ? left : undefined;
}

/** Returns the viewpoint at which Undo reopens a conversation. */
export function undoneViewpoint(chat: Chat, key: string): Viewpoint | undefined {
  const pause = pauseOf(chat).getState();
  return pause?.key === key ? pause.viewpoint : undefined;
}

/** Returns a function that makes the open conversation reopen as it looks now, without being read. */
export function rememberView(chat: Chat, conversation: ConversationRef): () => void {
  const key = conversationKey(conversation);
  const { latest, shown } = viewpointsOf(chat);
  const viewpoint = shown.has(key) ? latest.get(key) : undoneViewpoint(chat, key);
  return () => pauseOf(chat).setState({ key, viewpoint });
}

/** Ends the pause after an Undo. */
export function resumeReading(chat: Chat): void {
  const pause = pauseOf(chat).getState();
  if (pause) {
    chat.reads.held.delete(pause.key);
    pauseOf(chat).setState(null);
  }
}
