import { byActivity, type Chat, type ChatState, isMuted } from "@kodama/chat";
import {
  type FollowedThread,
  isInRoom,
  type KodamaClient,
  type Message,
  type OutboxEntry,
  type Room,
  type SendOptions,
  type Timeline,
  type User,
} from "@kodama/client";
import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useShallow } from "zustand/react/shallow";
import {
  byLatestActivity,
  byRoom,
  countUnread,
  markRepliesRead,
  type ThreadsByRoom,
} from "../embedded/replies.js";
import { useKodama } from "./context.js";

/** `offline` follows a lost connection or a failed download, which is retried. `signed_out` is final. */
export type Connection = "connecting" | "online" | "offline" | "signed_out";

/** With either function, all of the user's rooms are loaded. */
export interface RoomQuery {
  /** Returns whether to include a room. */
  readonly filter?: ((room: Room) => unknown) | undefined;
  /** Compares two rooms, as for `Array.sort`. Equal rooms stay most recently active first. */
  readonly sort?: ((a: Room, b: Room) => number) | undefined;
}

export interface RoomTimeline {
  readonly status: "loading" | "ready" | "failed";
  /** The loaded messages, oldest first. They include thread replies only if threads are turned off. */
  readonly messages: readonly Message[];
  /** The loaded thread replies that `messages` omits, oldest first. */
  readonly replies: readonly Message[];
  /** The user's messages that the server has rejected or not yet stored. */
  readonly pending: readonly OutboxEntry[];
  /** Whether the room has older messages. */
  readonly hasBefore: boolean;
  loadBefore(): void;
  /** Queues a message. It is sent exactly once, also after an outage. Throws while no user is signed in. */
  send(content: string, options?: SendOptions): void;
  /** Sends a rejected message of `pending` again. */
  retry(clientId: string): void;
  /** Removes a message from `pending`. Returns false if the server may already have it. */
  discard(clientId: string): boolean;
  /** Marks the loaded messages and replies as read. */
  markRead(): void;
}

const subscribeToNothing = () => () => undefined;
const nothing = () => undefined;

/** Returns undefined until the chat has opened, after a sign-out, and on a server. */
function useChatValue<T>(select: (state: ChatState) => T): T | undefined {
  const store = useKodama().chat?.store;
  return useSyncExternalStore(
    store?.subscribe ?? subscribeToNothing,
    () => store && select(store.getState()),
    nothing,
  );
}

const NO_THREADS: readonly FollowedThread[] = [];

function useThreads(): ThreadsByRoom {
  const list = useKodama().chat?.threads.list;
  const threads = useSyncExternalStore(
    list?.store.subscribe ?? subscribeToNothing,
    () => list?.items ?? NO_THREADS,
    () => NO_THREADS,
  );
  return useMemo(() => byRoom(threads), [threads]);
}

/**
 * Returns the provider's client, for other API calls and events. Undefined until the user is known,
 * after a sign-out, and on a server. The provider starts and closes it.
 */
export function useClient(): KodamaClient | undefined {
  return useKodama().chat?.client;
}

export function useConnection(): Connection {
  const { isSignedOut, loadFailure } = useKodama();
  const current = useChatValue(
    ({ connection, wasOnline }): Connection =>
      connection.status === "online" ? "online" : wasOnline ? "offline" : "connecting",
  );
  return current ?? (isSignedOut ? "signed_out" : loadFailure ? "offline" : "connecting");
}

/** Returns the user's rooms, most recently active first. Empty until they have loaded. */
export function useRooms({ filter, sort }: RoomQuery = {}): readonly Room[] {
  const { chat } = useKodama();
  const needsAll = filter !== undefined || sort !== undefined;
  useEffect(() => {
    if (needsAll) {
      chat?.rooms.loadAll();
    }
  }, [chat, needsAll]);
  const rooms = useChatValue(({ rooms }) => rooms);
  const threads = useThreads();
  const all = useMemo(
    () => (rooms ? byLatestActivity(byActivity(rooms), threads) : []),
    [rooms, threads],
  );
  // Inline functions change with each render, but the result stays the same array.
  const select = useShallow((rooms: readonly Room[]) => {
    const matching = filter ? rooms.filter((room) => filter(room)) : rooms;
    return sort ? matching.toSorted(sort) : matching;
  });
  return select(all);
}

/** Returns the number of unread messages and thread replies in one room, or in all rooms that are not muted. */
export function useUnreadCount(roomId?: string): number {
  const { chat } = useKodama();
  const threads = useThreads();
  const countOf = (room: Room | undefined) =>
    chat && room ? countUnread(chat, room, threads.get(room.roomId)) : 0;
  const count = useChatValue(({ rooms }) =>
    roomId === undefined
      ? [...rooms.values()]
          .filter(({ role, notificationSettings }) => role && !isMuted(notificationSettings))
          .reduce((sum, room) => sum + countOf(room), 0)
      : countOf(rooms.get(roomId)),
  );
  return count ?? 0;
}

/** Returns a user's profile, or undefined until it has loaded. `"me"` is the signed-in user. */
export function useUser(userId: string | undefined): User | undefined {
  const { chat } = useKodama();
  const profileSyncs = useChatValue((state) => state.profileSyncs);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a sync can invalidate the profile
  useEffect(() => {
    if (userId !== undefined && userId !== "me") {
      chat?.users.request(userId);
    }
  }, [chat, userId, profileSyncs]);
  return useChatValue(({ self, users }) => (userId === "me" ? self : users.get(userId ?? "")));
}

/** Returns a room's newest messages and keeps them current, for a conversation of your own design. */
export function useTimeline(roomId: string): RoomTimeline {
  const { runtime, chat } = useKodama();
  const [opened, setOpened] = useState<{
    readonly chat: Chat | undefined;
    readonly timeline: Timeline | undefined;
  }>();
  useEffect(() => {
    const timeline = chat?.client.timeline(roomId);
    const hide = chat?.show(roomId);
    setOpened({ chat, timeline });
    return () => {
      hide?.();
      timeline?.close();
    };
  }, [chat, roomId]);
  // Until the effect has run, `opened` can belong to the previous room or user.
  const timeline =
    opened?.chat === chat && opened?.timeline?.roomId === roomId ? opened.timeline : undefined;
  const view = useSyncExternalStore(
    timeline?.subscribe ?? subscribeToNothing,
    () => timeline?.get(),
    nothing,
  );
  return useMemo(() => {
    const { messages = [], pending = [] } = view ?? {};
    const isShown = chat?.inlinesReplies ? () => true : isInRoom;
    return {
      status: view?.status ?? "loading",
      messages: messages.filter(isShown),
      replies: messages.filter((message) => !isShown(message)),
      pending: pending.filter(isShown),
      hasBefore: view?.hasBefore ?? false,
      loadBefore: () => void timeline?.loadBefore(),
      send: (content, options) => {
        if (!runtime || !chat) {
          throw new Error("The message was not sent, because the chat is not open.");
        }
        runtime.sendQueueOf(chat).send(roomId, content, options);
      },
      retry: (clientId) => chat?.client.retry(clientId),
      discard: (clientId) => chat?.client.discard(clientId) ?? false,
      markRead: () => {
        const last = messages.at(-1);
        if (chat && last) {
          const { readSeq = 0, unreadThreads } = chat.store.getState().rooms.get(roomId) ?? {};
          chat.reads.room(roomId, last.seq);
          // The server reports the unread thread of a live reply only a moment later.
          if (unreadThreads || (last.threadSeq && last.seq > readSeq)) {
            markRepliesRead(chat, roomId, last.seq);
          }
        }
      },
    };
  }, [runtime, chat, roomId, timeline, view]);
}
