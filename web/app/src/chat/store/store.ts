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
import type { LastVisit } from "./snapshot";

/** Something to tell the person in passing; `key` makes each one be told anew. */
export interface Notice {
  readonly key: number;
  readonly text: string;
}

/** What a program told this person alone when they ran a command; gone with the page. */
export interface Told extends Omit<RoomEvent, "kind"> {
  readonly kind: "told";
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
  readonly lastVisit: LastVisit | null;
  /** Where the next page of rooms begins; absent when all are there. */
  readonly roomsCursor: string | undefined;
  /** Rooms that were asked for and are not there, or not for this person. */
  readonly absent: ReadonlySet<string>;

  /** Some of the others in groups without a name, by room. */
  readonly company: ReadonlyMap<string, readonly string[]>;
  /** The user's general settings; null until loaded. Each room carries its own. */
  readonly notificationSettings: NotificationSettings | null;

  /** The messages that are about to be answered, by where that is done. */
  readonly quoted: ReadonlyMap<string, Message>;

  /** What programs told this person alone, by room. */
  readonly told: ReadonlyMap<string, readonly Told[]>;

  readonly members: ReadonlyMap<string, MemberList>;
  /** People whose names are known, by id. */
  readonly people: ReadonlyMap<string, User>;
  readonly presence: ReadonlyMap<string, UserPresence>;
  /** Who is typing, by room, in the order they began. */
  readonly typing: ReadonlyMap<string, readonly string[]>;
  readonly notice: Notice | null;
}

export type ChatStore = ReturnType<typeof createChatStore>;

export function createChatStore(self: Self, lastVisit: LastVisit | null = null) {
  return createStore<ChatState>(() => ({
    self,
    connection: { status: "idle" },
    wasOnline: false,
    maxContent: 4000,
    rooms: new Map(lastVisit?.rooms.map((room) => [room.roomId, room])),
    roomsStatus: "loading",
    lastVisit,
    roomsCursor: undefined,
    absent: new Set(),
    company: new Map(lastVisit?.company),
    notificationSettings: null,
    quoted: new Map(),
    told: new Map(),
    members: new Map(),
    people: new Map([...(lastVisit?.people ?? []), self].map((one) => [one.userId, one])),
    presence: new Map(),
    typing: new Map(),
    notice: null,
  }));
}
