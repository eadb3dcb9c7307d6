import type {
  ConnectionState,
  Message,
  NotificationSettings,
  RoomEvent,
  Self,
  User,
  UserPresence,
} from "@kodama/client";
import { createStore } from "zustand/vanilla";
import type { MemberList } from "./members";
import type { Rooms } from "./rooms";
import type { Snapshot } from "./snapshot";

/** Something to tell the person in passing; `key` makes each one be told anew. */
export interface Toast {
  readonly key: number;
  readonly text: string;
}

/** What a program told this person alone when they ran a command; gone with the page. */
export interface CommandResponse extends Omit<RoomEvent, "kind"> {
  readonly kind: "commandResponse";
  /** The command as it was written. */
  readonly command: string;
  readonly text: string;
}

/** Everything the screens show that is not one room's messages. */
export interface ChatState {
  readonly self: Self;
  readonly connection: ConnectionState;
  /** Whether there was a connection since the page was opened. */
  readonly wasOnline: boolean;
  /** The longest message, in code points. */
  readonly maxContent: number;

  readonly rooms: Rooms;
  readonly roomsStatus: "loading" | "ready" | "failed";
  /** What the rooms are from until the server has told of them; null from then on. */
  readonly snapshot: Snapshot | null;
  /** Where the next page of rooms begins; absent when all are there. */
  readonly roomsCursor: string | undefined;
  /** Rooms that were asked for and are not there, or not for this person. */
  readonly missingRooms: ReadonlySet<string>;

  /** Some of the others in groups without a name, by room. */
  readonly groupMembers: ReadonlyMap<string, readonly string[]>;
  /** The user's general settings; null until loaded. Each room carries its own. */
  readonly notificationSettings: NotificationSettings | null;

  /** The messages that are about to be answered, by where that is done. */
  readonly quoted: ReadonlyMap<string, Message>;

  /** What programs told this person alone, by room. */
  readonly commandResponses: ReadonlyMap<string, readonly CommandResponse[]>;

  readonly members: ReadonlyMap<string, MemberList>;
  /** People whose names are known, by id. */
  readonly users: ReadonlyMap<string, User>;
  readonly presence: ReadonlyMap<string, UserPresence>;
  /** Who is typing, by room, in the order they began. */
  readonly typing: ReadonlyMap<string, readonly string[]>;
  readonly toast: Toast | null;
}

export type ChatStore = ReturnType<typeof createChatStore>;

export function createChatStore(self: Self, snapshot: Snapshot | null = null) {
  return createStore<ChatState>(() => ({
    self,
    connection: { status: "idle" },
    wasOnline: false,
    maxContent: 4000,
    rooms: new Map(snapshot?.rooms.map((room) => [room.roomId, room])),
    roomsStatus: "loading",
    snapshot,
    roomsCursor: undefined,
    missingRooms: new Set(),
    groupMembers: new Map(snapshot?.groupMembers),
    notificationSettings: null,
    quoted: new Map(),
    commandResponses: new Map(),
    members: new Map(),
    users: new Map([...(snapshot?.users ?? []), self].map((user) => [user.userId, user])),
    presence: new Map(),
    typing: new Map(),
    toast: null,
  }));
}
