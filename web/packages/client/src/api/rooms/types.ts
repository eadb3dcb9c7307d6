import type { CallOptions, PageRange } from "../../http/types.js";
import type { Message, ThreadPage } from "../messages/types.js";
import type { RoomNotificationSettings } from "../notifications/types.js";
import type { User } from "../users/types.js";
import type { Role } from "./member-types.js";

export type * from "./member-types.js";

export type RoomType = "direct" | "group" | "channel";

/** A room, as the caller sees it. */
export interface Room {
  readonly roomId: string;
  readonly roomType: RoomType;
  /** Null for a direct room and for a group without a name. */
  readonly name: string | null;
  readonly membersCount: number;
  /** The `seq` of the newest message; 0 when there is none. */
  readonly lastSeq: number;
  /** The `rev` of the newest message change; 0 if there is none. */
  readonly lastRev?: number;
  /** The caller's read marker. */
  readonly readSeq: number;
  readonly unread: number;
  /** The number of the caller's unread mentions, at most 100. Only for members, like the next three. */
  readonly unreadMentions?: number;
  /** The unread mentions, newest first. */
  readonly mentions?: readonly UnreadMention[];
  /** The number of followed threads that have unread replies. */
  readonly unreadThreads?: number;
  readonly notificationSettings?: RoomNotificationSettings;
  readonly lastMessage?: Message;
  /** Null if the caller is not a member, which is possible for a public channel. */
  readonly role: Role | null;
  readonly createdAt?: string;
  /** Present if the room is archived and therefore read-only. */
  readonly archived?: true;
  /** Default: `admins` in a channel, otherwise `members`. */
  readonly eventsFrom?: EventsFrom;
  /** The other member of a direct room. */
  readonly peer?: User;
  /** The first 20 other members of a group message. Absent before 0.5.0. */
  readonly peers?: readonly User[];
  /** Present for a group message without an owner. */
  readonly equalRights?: true;
  /** When slow mode lets the caller send again. Absent if there is no wait. */
  readonly slowModeUntil?: string;
  /** The minimum seconds between a member's messages; absent if slow mode is off. */
  readonly slowModeS?: number;
  /** The room's own retention period; 0 means forever. Absent if the server's period applies. */
  readonly retentionDays?: number;
  /** Absent if the room has no topic. */
  readonly topic?: string;
  /** `admins` in an announcement room; otherwise absent. */
  readonly postsFrom?: PostsFrom;
  /** The parts that `include` requested. Older servers omit the field. */
  readonly included?: { readonly threads?: ThreadPage };
}

/** A message that mentions the caller and that no client has reported as seen. */
export interface UnreadMention {
  readonly seq: number;
  /** The author. */
  readonly userId?: string;
  /** Present if the message is a reply. */
  readonly threadSeq?: number;
}

/** A public channel that anyone may join. */
export interface Channel {
  readonly roomId: string;
  readonly roomType: "channel";
  readonly name: string;
  readonly topic?: string;
  readonly membersCount: number;
  /** Whether the caller is a member. */
  readonly joined: boolean;
  readonly createdAt?: string;
  /** Present if the channel is archived and therefore read-only. */
  readonly archived?: true;
}

/** Newest activity first; `nextCursor` is absent on the last page. */
export interface RoomPage {
  readonly rooms: readonly Room[];
  readonly nextCursor?: string;
}

/**
 * Selects events by their `afterSeq`. 0 is before the first message. Without `toSeq`, the range
 * extends to the present.
 */
export interface EventRange {
  readonly fromSeq?: number | undefined;
  readonly toSeq?: number | undefined;
  /** 1 to 500, default 100. The newest events of the range are returned. */
  readonly limit?: number | undefined;
}

/** A channel or group, as server administrators see it. */
export interface AdminRoom {
  readonly roomId: string;
  readonly roomType: "group" | "channel";
  /** Absent for an unnamed group. */
  readonly name?: string;
  readonly membersCount: number;
  /** Absent if the room has no owner. */
  readonly owner?: User & { readonly deactivated?: true };
  readonly lastMessageAt?: string;
  /** Absent unless the room is archived. */
  readonly archivedAt?: string;
  readonly createdAt: string;
  /** The file statistics may be a few seconds old. */
  readonly filesCount: number;
  readonly filesBytes: number;
}

/** `nextCursor` is absent on the last page. */
export interface AdminRoomPage {
  readonly rooms: readonly AdminRoom[];
  readonly nextCursor?: string;
}

/** Filters for the room list; by default all rooms. `ownerless` includes deactivated owners. */
export interface AdminRoomRange extends PageRange {
  readonly query?: string | undefined;
  readonly state?: "live" | "archived" | "ownerless" | undefined;
  /** `largest` sorts by storage usage, descending. Default: `newest`. */
  readonly sort?: "newest" | "largest" | undefined;
}

/** Absent fields are unchanged. */
export interface AdminRoomChange {
  /** The new owner. Must be a member, unless the room has no members. */
  readonly ownerId?: string | undefined;
  readonly archived?: boolean | undefined;
}

/** A channel that new accounts join, unless it is archived. */
export interface DefaultChannel {
  readonly roomId: string;
  readonly name: string;
  readonly archived: boolean;
}

export interface PreviewOptions extends CallOptions {
  /** Also reads public channels that the caller has not joined. Not for guests, bots or banned users. */
  readonly preview?: boolean | undefined;
}

export interface NewRoom {
  readonly roomType: RoomType;
  /** Required for a channel, optional for a group, and not allowed for a direct room. */
  readonly name?: string | undefined;
  /** The members besides the caller; exactly one for a direct room. */
  readonly memberIds?: readonly string[] | undefined;
  /** For bulk creation: the application's id of the room, which makes the call idempotent. */
  readonly externalId?: string | undefined;
}

export interface RoomRange extends PageRange {
  /** Filters by a substring of the room name or, for direct messages, of another member's names. */
  readonly query?: string | undefined;
}

/** The permitted senders of live events in a room. `backend` allows only `AdminApi.sendEvents`. */
export type EventsFrom = "members" | "admins" | "backend";

/** The permitted senders of messages. With `admins`, members can still reply in threads. */
export type PostsFrom = "members" | "admins";

/** A user's arrangement of the room list, shared by all of their devices. */
export interface SidebarLayout {
  /** Starts at 0 and increases with each update. */
  readonly rev: number;
  /** At most 50. */
  readonly sections: readonly SidebarSection[];
  /** The ids of the favorite rooms. */
  readonly favorites: readonly string[];
}

export interface SidebarSection {
  readonly name: string;
  readonly roomIds: readonly string[];
  readonly collapsed?: boolean | undefined;
}
