import type {
  ConnectionState,
  EphemeralMessage,
  EventPage,
  Message,
  ModelAccess,
  NotificationSettings,
  RoomCall,
  RoomEvent,
  Self,
  User,
  UserPresence,
} from "@kodama/client";
import { createStore } from "zustand/vanilla";
import type { MemberList } from "./members";
import type { Rooms } from "./rooms";

/** A toast message. A new `key` shows it again even if the text is the same. */
export interface Toast {
  readonly key: number;
  readonly text: string;
  /** A button, such as Undo. */
  readonly action?: { readonly label: string; readonly run: () => unknown } | undefined;
}

/** A bot's response to a slash command, or its ephemeral message. It is lost on reload. */
export interface CommandResponse
  extends Omit<RoomEvent, "kind">,
    Partial<
      Pick<EphemeralMessage, "ephemeralId" | "threadSeq" | "buttons" | "blocks" | "buttonToken">
    > {
  readonly kind: "commandResponse";
  /** The command as typed; absent for an ephemeral message. */
  readonly command?: string;
  readonly text: string;
}

/** All UI state except the messages of a room. */
export interface ChatState {
  readonly self: Self;
  readonly connection: ConnectionState;
  /** Whether the client has connected since the page loaded. */
  readonly wasOnline: boolean;
  /** The number of welcomes so far. Data that frames keep current is refetched when it changes. */
  readonly connects: number;
  /** The maximum message length, in code points. */
  readonly maxContent: number;

  readonly rooms: Rooms;
  readonly roomsStatus: "loading" | "ready" | "failed";
  /** The rooms that come from the offline copy, until the server has returned them. */
  readonly storedRooms: ReadonlySet<string>;
  /** The cursor of the next page of rooms. Undefined if all are loaded. */
  readonly roomsCursor: string | undefined;
  /** Whether the last page of rooms has been loaded. */
  readonly hasAllRooms: boolean;
  /** Requested rooms that do not exist or that the user cannot access. */
  readonly missingRooms: ReadonlySet<string>;

  /** Some of the other members of each unnamed group, by room. */
  readonly groupMembers: ReadonlyMap<string, readonly string[]>;
  /** The user's general settings; null until loaded. Each room carries its own. */
  readonly notificationSettings: NotificationSettings | null;

  /** Ephemeral bot responses, by room. */
  readonly commandResponses: ReadonlyMap<string, readonly CommandResponse[]>;

  readonly members: ReadonlyMap<string, MemberList>;
  /** By room, most recently pinned first. */
  readonly pins: ReadonlyMap<string, readonly Message[]>;
  /** The newest membership events by room, in ascending order. */
  readonly roomEvents: ReadonlyMap<string, EventPage>;
  /** The room whose member list is on screen. */
  readonly listedRoomId: string | undefined;
  /** Known user profiles, by ID. */
  readonly users: ReadonlyMap<string, User>;
  /** Counts the requests for profile changes. Each can leave stale profiles to be requested again. */
  readonly profileSyncs: number;
  /** Requested users that the server did not return, such as those that a guest cannot see. */
  readonly hiddenUsers: ReadonlySet<string>;
  /** The users that this user has blocked. */
  readonly blocked: ReadonlySet<string>;
  /** By room in slow mode: when the server last accepted a message of this user, by this clock. */
  readonly lastSentAt: ReadonlyMap<string, number>;
  readonly presence: ReadonlyMap<string, UserPresence>;
  /** The users who are typing, by room, in the order they started. */
  readonly typing: ReadonlyMap<string, readonly string[]>;
  /** The calls in progress, by room. Empty while disconnected. */
  readonly calls: ReadonlyMap<string, RoomCall>;
  /** The connected models that the user may use. */
  readonly model: ModelAccess;
  /** Whether a room allows models. It has only the rooms that were requested. */
  readonly modelRooms: ReadonlyMap<string, boolean>;
  readonly toast: Toast | null;
}

export type ChatStore = ReturnType<typeof createChatStore>;

export function createChatStore(self: Self) {
  return createStore<ChatState>(() => ({
    self,
    connection: { status: "idle" },
    wasOnline: false,
    connects: 0,
    maxContent: 4000,
    rooms: new Map(),
    roomsStatus: "loading",
    storedRooms: new Set(),
    roomsCursor: undefined,
    hasAllRooms: false,
    missingRooms: new Set(),
    groupMembers: new Map(),
    notificationSettings: null,
    commandResponses: new Map(),
    members: new Map(),
    pins: new Map(),
    roomEvents: new Map(),
    listedRoomId: undefined,
    users: new Map([[self.userId, self]]),
    profileSyncs: 0,
    hiddenUsers: new Set(),
    blocked: new Set(),
    lastSentAt: new Map(),
    presence: new Map(),
    typing: new Map(),
    calls: new Map(),
    model: {},
    modelRooms: new Map(),
    toast: null,
  }));
}
