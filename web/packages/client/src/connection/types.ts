import type { PostsFrom, Role, RoomType } from "../api/schemas.js";
import type { EpochChange } from "../sync/types.js";

/** The state of the connection. */
export type ConnectionState =
  /** Not started. */
  | { readonly status: "idle" }
  /** Opening the socket or waiting for the welcome. */
  | { readonly status: "connecting"; readonly attempt: number }
  | {
      readonly status: "online";
      readonly sessionId: string;
      readonly serverId: string;
      /** Present while WebSocket is blocked and the client uses HTTP long polling. */
      readonly transport?: "polling";
    }
  /** Waiting before the next attempt. */
  | {
      readonly status: "waiting";
      /** When the next attempt is due, in milliseconds since the epoch. */
      readonly retryAtMs: number;
      /** The close code of the last connection; 1006 if it had no close frame or never opened. */
      readonly closeCode: number;
      readonly cause: string;
      /**
       * `too_many_devices` means that the user has reached the server's limit of connected tabs and
       * devices. The client keeps retrying and connects when a slot is free. Absent for other
       * reasons.
       */
      readonly reason?: "too_many_devices";
    }
  /** The client does not reconnect automatically. */
  | { readonly status: "stopped"; readonly reason: StopReason };

export type StopReason =
  /** `close()` was called. */
  | "closed"
  /** A newer connection with the same device id took over. Call `start()` to reconnect. */
  | "replaced"
  /** The server rejects all available tokens, or they belong to a different user. */
  | "unauthenticated";

export interface Refusal {
  readonly code: ErrorCode;
  /** Distinguishes errors that share a code: an `ErrorReason` of the API, such as `archived`. */
  readonly reason?: string | undefined;
  readonly message: string;
  /** In slow mode: the wait, from the rejection, until the room accepts the next message. */
  readonly retryAfterMs?: number | undefined;
}

/** The `code` of an error frame. Later servers may add codes. */
export type ErrorCode =
  | "bad_request"
  | "not_member"
  | "too_large"
  | "rate_limited"
  | "busy"
  | "not_found"
  | "not_allowed"
  | "unknown_rev"
  | "internal"
  | (string & {});

/** A user, possibly this user on another device, has read a room up to `seq`. */
export interface ReadMark {
  readonly roomId: string;
  readonly userId: string;
  readonly seq: number;
}

/** This user marked messages as unread, which moved the read marker back to `readSeq`. */
export interface MarkedUnread {
  readonly roomId: string;
  readonly readSeq: number;
  readonly unread: number;
}

export interface Typing {
  readonly roomId: string;
  readonly userId: string;
  readonly isTyping: boolean;
}

/** A change to a room or to this user's membership. Absent fields were not reported. */
export interface RoomChange {
  readonly roomId: string;
  readonly change: "added" | "removed" | "updated" | "deleted";
  readonly roomType?: RoomType;
  readonly name?: string | null;
  readonly membersCount?: number;
  readonly lastSeq?: number;
  /** Present if the room is archived and therefore read-only. */
  readonly archived?: true;
  /** The minimum seconds between a member's messages; absent if slow mode is off. */
  readonly slowModeS?: number;
  /** Absent if the room has no topic. */
  readonly topic?: string;
  /** `admins` in an announcement room; otherwise absent. */
  readonly postsFrom?: PostsFrom;
  /** Present if members can pin messages, set the topic and add colleagues. */
  readonly membersManage?: true;
  /** The application data, if it changed. Empty if it was removed. */
  readonly data?: Readonly<Record<string, unknown>>;
  /** The user whose role changed; present together with `role`. */
  readonly userId?: string;
  readonly role?: Role;
}

/** The position of one room, as reported in a welcome. */
export interface RoomPosition {
  readonly roomId: string;
  readonly lastSeq: number;
  readonly readSeq: number;
  /** The `rev` of the newest message change; 0 if there is none. */
  readonly lastRev?: number;
}

/** The current version of a room. The server sends it when the room enters the focus. */
export interface RoomHead {
  readonly roomId: string;
  readonly lastSeq: number;
  readonly lastRev: number;
  /** Retention has deleted all messages up to this one. */
  readonly expiredSeq: number;
  /** The version of the members and the room events. Compare it only for equality. */
  readonly stateRev: string;
  /** All visible read markers in a room of up to 50 members, otherwise the two highest. */
  readonly readMarkers: readonly Omit<ReadMark, "roomId">[];
}

/**
 * The server's response to a hello. Room lists fetched before it may be stale, so fetch them again.
 */
export interface Welcome extends EpochChange {
  readonly userId: string;
  readonly deviceId: string;
  readonly sessionId: string;
  readonly serverId: string;
  readonly heartbeatMs: number;
  /** The maximum length of a text message, in code points. */
  readonly maxContent: number;
  /**
   * The maximum size of other message types, in bytes. If absent, `maxContent` applies to them too.
   */
  readonly maxContentOther?: number;
  /** The most recently active rooms, at most 1,000. */
  readonly rooms: readonly RoomPosition[];
  /** Whether the user has more rooms. Fetch them with `api.rooms`. */
  readonly moreRooms: boolean;
  /** The requested features that the server supports. */
  readonly features?: readonly string[];
}

/**
 * An optional part of the protocol. `state` and `sidebar` enable the events of those names. `focus`
 * limits other users' `read` and `typing` events to the rooms passed to `KodamaClient.focus`.
 * `calls` enables `KodamaClient.calls` and signalling, and `ephemeral` the event of that name.
 */
export type Feature = "state" | "focus" | "sidebar" | "calls" | "ephemeral";

/** Whether a message with `@all`, `@here` or a group's handle mentions the user. */
export interface MentionStatus {
  readonly roomId: string;
  readonly seq: number;
  /** The author. */
  readonly userId: string;
  readonly threadSeq?: number;
  readonly status: "none" | "read" | "unread";
}

/**
 * The user changed their own state on some device, possibly this one, or a thread that they follow
 * has a new reply. Fetch the current value.
 */
export interface StateChange {
  /** `all` means that the server may have lost such events. Ignore unknown values. */
  readonly changed:
    | "mentions"
    | "threads"
    | "saved"
    | "reminders"
    | "scheduled"
    | "requests"
    | "room_settings"
    | "settings"
    | "blocks"
    | "all"
    | (string & {});
  /** Present with `mentions`, `threads` and `room_settings`. */
  readonly roomId?: string;
}
