import { byActivity, type Chat, type ChatState, isMuted } from "@kodama/chat";
import { sendQueueOf } from "@kodama/chat/attachments";
import {
  isInRoom,
  type Message,
  type OutboxEntry,
  type Room,
  type SendOptions,
  type Timeline,
  type User,
} from "@kodama/client";
import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { useKodama } from "./context.js";

/** `offline` follows a lost connection, which is retried. `signed_out` is final. */
export type Connection = "connecting" | "online" | "offline" | "signed_out";

export interface RoomTimeline {
  readonly status: "loading" | "ready" | "failed";
  /** The loaded messages, oldest first, without thread replies. */
  readonly messages: readonly Message[];
  /** The user's messages that the server has rejected or not yet stored. */
  readonly pending: readonly OutboxEntry[];
  /** Whether the room has older messages. */
  readonly hasBefore: boolean;
  loadBefore(): void;
  /** Queues a message. It is sent exactly once, also after an outage. Throws while no user is signed in. */
  send(content: string, options?: SendOptions): void;
  /** Marks the loaded messages as read. */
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

export function useConnection(): Connection {
  const { isSignedOut } = useKodama();
  const current = useChatValue(
    ({ connection, wasOnline }): Connection =>
      connection.status === "online" ? "online" : wasOnline ? "offline" : "connecting",
  );
  return current ?? (isSignedOut ? "signed_out" : "connecting");
}

/** Returns the user's rooms, most recently active first. Empty until they have loaded. */
export function useRooms(): readonly Room[] {
  const rooms = useChatValue(({ rooms }) => rooms);
  return useMemo(() => (rooms ? byActivity(rooms) : []), [rooms]);
}

/** Returns the number of unread messages in one room, or in all rooms that are not muted. */
export function useUnreadCount(roomId?: string): number {
  const count = useChatValue(({ rooms }) =>
    roomId === undefined
      ? [...rooms.values()]
          .filter(({ role, notificationSettings }) => role && !isMuted(notificationSettings))
          .reduce((sum, { unread }) => sum + unread, 0)
      : rooms.get(roomId)?.unread,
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
  const { chat } = useKodama();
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
  return useMemo(
    () => ({
      status: view?.status ?? "loading",
      messages: view?.messages.filter(isInRoom) ?? [],
      pending: view?.pending.filter(isInRoom) ?? [],
      hasBefore: view?.hasBefore ?? false,
      loadBefore: () => void timeline?.loadBefore(),
      send: (content, options) => {
        if (!chat) {
          throw new Error("The message was not sent, because the chat is not open.");
        }
        sendQueueOf(chat).send(roomId, content, options);
      },
      markRead: () => chat?.reads.room(roomId, view?.messages.at(-1)?.seq ?? 0),
    }),
    [chat, roomId, timeline, view],
  );
}
