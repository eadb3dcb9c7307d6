import type { PageRange } from "../../http/types.js";
import type { Message } from "../messages/types.js";
import type { RoomNotificationSettings } from "../notifications/types.js";
import type { User } from "../users/types.js";

/** What a member may do in a room, from least to most. */
export type Role = "member" | "admin" | "owner";

export type RoomType = "direct" | "group" | "channel";

/** A room as its caller sees it. */
export interface Room {
  readonly roomId: string;
  readonly roomType: RoomType;
  /** Null for a direct room and for a group without a name. */
  readonly name: string | null;
  readonly membersCount: number;
  /** The `seq` of the newest message; 0 when there is none. */
  readonly lastSeq: number;
  /** The `rev` of the newest change of a message; 0 when there was none. */
  readonly lastRev?: number;
  /** How far the caller has read. */
  readonly readSeq: number;
  readonly unread: number;
  /** The number of the caller's unread mentions, at most 100. Only for members, like the next three. */
  readonly unreadMentions?: number;
  /** Those mentions, newest first. */
  readonly mentions?: readonly UnreadMention[];
  /** The number of followed threads that have unread replies. */
  readonly unreadThreads?: number;
  readonly notificationSettings?: RoomNotificationSettings;
  readonly lastMessage?: Message;
  /** Null when the caller is not a member (a channel that may be joined). */
  readonly role: Role | null;
  readonly createdAt?: string;
  /** There when nobody writes in it any more. */
  readonly archived?: true;
  /** Members, in a channel its admins, unless it was set. */
  readonly eventsFrom?: EventsFrom;
  /** The other one in a direct room. */
  readonly peer?: User;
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
  readonly membersCount: number;
  /** Whether the caller is a member. */
  readonly joined: boolean;
  readonly createdAt?: string;
  /** There when nobody writes in it any more. */
  readonly archived?: true;
}

export interface Member extends User {
  readonly role: Role;
  readonly joinedAt?: string;
  readonly readSeq: number;
}

/** Newest activity first; `nextCursor` is absent on the last page. */
export interface RoomPage {
  readonly rooms: readonly Room[];
  readonly nextCursor?: string;
}

/** `nextCursor` is absent on the last page. */
export interface MemberPage {
  readonly members: readonly Member[];
  readonly nextCursor?: string;
}

/** What happened in a room besides its messages; later versions may have other kinds. */
export interface RoomEvent {
  /** Grows with each event of the room. */
  readonly number: number;
  /** The room's newest message when it happened; 0 when there was none. */
  readonly afterSeq: number;
  readonly kind: "joined" | "left" | "renamed";
  /** Who joined, left or named the room. */
  readonly userId: string;
  /** Who added or removed them; absent when they did it themselves. */
  readonly byUserId?: string;
  /** The room's name from then on. */
  readonly name?: string;
  readonly timestamp: string;
}

/** The oldest first; `hasMore` when there are older ones among the wanted. */
export interface EventPage {
  readonly events: readonly RoomEvent[];
  readonly hasMore: boolean;
}

/** What happened after these messages; 0 stands before the first, and without `toSeq` up to now. */
export interface EventRange {
  readonly fromSeq?: number | undefined;
  readonly toSeq?: number | undefined;
  /** 1 to 500, default 100; the newest. */
  readonly limit?: number | undefined;
}

/** A channel or group as administrators of the server see it. */
export interface AdminRoom {
  readonly roomId: string;
  readonly roomType: "group" | "channel";
  /** Absent for a group that was given none. */
  readonly name?: string;
  readonly membersCount: number;
  /** Absent when nobody owns it. */
  readonly owner?: User & { readonly deactivated?: true };
  readonly lastMessageAt?: string;
  /** Absent when people write there. */
  readonly archivedAt?: string;
  readonly createdAt: string;
  /** As of a few seconds ago. */
  readonly filesCount: number;
  readonly filesBytes: number;
}

/** `nextCursor` is absent on the last page. */
export interface AdminRoomPage {
  readonly rooms: readonly AdminRoom[];
  readonly nextCursor?: string;
}

/** Which rooms are wanted; all unless said. `ownerless`: also where the owner is deactivated. */
export interface AdminRoomRange extends PageRange {
  readonly query?: string | undefined;
  readonly state?: "live" | "archived" | "ownerless" | undefined;
  /** `largest`: those first whose files take most room; else the newest. */
  readonly sort?: "newest" | "largest" | undefined;
}

/** What is absent stays as it is. */
export interface AdminRoomChange {
  /** Somebody who is in the room, as long as anybody is. */
  readonly ownerId?: string | undefined;
  readonly archived?: boolean | undefined;
}

export interface NewRoom {
  readonly roomType: RoomType;
  /** A channel must have one, a group may, a direct room has none. */
  readonly name?: string | undefined;
  /** The others; exactly one for a direct room. */
  readonly memberIds?: readonly string[] | undefined;
  /** In a bulk creation: the application's own id, with which a repeated call makes nothing twice. */
  readonly externalId?: string | undefined;
}

export interface RoomRange extends PageRange {
  /** Only rooms with that anywhere in their name; direct ones, in the other one's names. */
  readonly query?: string | undefined;
}

/** Who may send live events to a room; `backend`: only `AdminApi.sendEvents`. */
export type EventsFrom = "members" | "admins" | "backend";
