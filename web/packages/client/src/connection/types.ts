import type { Role, RoomType } from "../api/rooms/types.js";

/** Where the live connection stands. */
export type ConnectionState =
  /** Not started. */
  | { readonly status: "idle" }
  /** Opening a socket, or awaiting the welcome. */
  | { readonly status: "connecting"; readonly attempt: number }
  | { readonly status: "online"; readonly sessionId: string; readonly serverId: string }
  /** Between two attempts. */
  | {
      readonly status: "waiting";
      /** When the next attempt is due, in milliseconds since the epoch. */
      readonly retryAtMs: number;
      /** How the last connection ended; 1006 without a close frame or when it never opened. */
      readonly closeCode: number;
      readonly cause: string;
      /**
       * `too_many_devices`: the user has as many tabs and devices connected as the server allows. The
       * client goes on trying, and gets in when one of them has gone. Absent for any other reason.
       */
      readonly reason?: "too_many_devices";
    }
  /** Over: it does not come back by itself. */
  | { readonly status: "stopped"; readonly reason: StopReason };

export type StopReason =
  /** `close()` was called. */
  | "closed"
  /** A newer connection of the same device took over. `start()` takes it back. */
  | "replaced"
  /** The server takes no token that there is, or they are another user's. */
  | "unauthenticated";

export interface Refusal {
  readonly code: ErrorCode;
  readonly message: string;
}

/** The `code` of an error frame; others may be added. */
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

/** Somebody, perhaps this user on another device, has read up to `seq`. */
export interface ReadMark {
  readonly roomId: string;
  readonly userId: string;
  readonly seq: number;
}

/** This user marked messages of a room as unread: the marker is back at `readSeq`. */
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

/** Membership or data of a room changed for this user. What is absent was not said. */
export interface RoomChange {
  readonly roomId: string;
  readonly change: "added" | "removed" | "updated" | "deleted";
  readonly roomType?: RoomType;
  readonly name?: string | null;
  readonly membersCount?: number;
  readonly lastSeq?: number;
  /** There when nobody writes in it any more. */
  readonly archived?: true;
  /** With `role`: whose role changed. */
  readonly userId?: string;
  readonly role?: Role;
}

/** What a welcome said of one room. */
export interface RoomPosition {
  readonly roomId: string;
  readonly lastSeq: number;
  readonly readSeq: number;
  /** The `rev` of the newest change of a message; 0 when there was none. */
  readonly lastRev?: number;
}

/** A connection is up. Room lists that were read before it may be stale: read them again. */
export interface Welcome {
  readonly userId: string;
  readonly deviceId: string;
  readonly sessionId: string;
  readonly serverId: string;
  readonly heartbeatMs: number;
  /** The longest text, in code points. */
  readonly maxContent: number;
  /** The longest content of other types than `text`, in bytes; absent where they are as texts. */
  readonly maxContentOther?: number;
  /** The most recently active rooms, at most 1,000. */
  readonly rooms: readonly RoomPosition[];
  /** Whether there are others, to be read with `api.rooms`. */
  readonly moreRooms: boolean;
  /** The requested features that the server supports. */
  readonly features?: readonly string[];
}

/** An optional part of the protocol. `state` enables the `state` event. */
export type Feature = "state";

/** The user changed their own state on some device, possibly this one. Fetch the current value. */
export interface StateChange {
  /** `all` means that the server may have lost such events. Ignore unknown values. */
  readonly changed:
    | "mentions"
    | "threads"
    | "saved"
    | "room_settings"
    | "settings"
    | "all"
    | (string & {});
  /** Present with `mentions`, `threads` and `room_settings`. */
  readonly roomId?: string;
}
