import type { User } from "../users/types.js";

/** A member's role in a room, from least to most privileged. */
export type Role = "member" | "admin" | "owner";

export interface Member extends User {
  readonly role: Role;
  readonly joinedAt?: string;
  readonly readSeq: number;
  /**
   * The membership ends with its last source. Absent for guests and bots, and if the room has no
   * linked group and the page has only direct members.
   */
  readonly sources?: readonly MembershipSource[];
}

/** One reason why a user is a member. Only the type `group` has `groupId` and `handle`. */
export interface MembershipSource {
  readonly type: "direct" | "group" | "sso";
  readonly groupId?: string;
  readonly handle?: string;
}

/** `nextCursor` is absent on the last page. */
export interface MemberPage {
  readonly members: readonly Member[];
  readonly nextCursor?: string;
  /** Present if the room has an active guest, on this page or any other. */
  readonly hasGuests?: true;
}

/** A join, leave or rename in a room. Later servers may add kinds. */
export interface RoomEvent {
  /** Increases with each event of the room. */
  readonly number: number;
  /** The `seq` of the room's newest message at the time of the event; 0 if there was none. */
  readonly afterSeq: number;
  readonly kind: "joined" | "left" | "renamed";
  /** The user who joined, left or renamed the room. */
  readonly userId: string;
  /** The user who added or removed `userId`; absent if the user joined or left voluntarily. */
  readonly byUserId?: string;
  /** The new name of the room. */
  readonly name?: string;
  readonly timestamp: string;
}

/** Oldest first. `hasMore` is true if the requested range has older events. */
export interface EventPage {
  readonly events: readonly RoomEvent[];
  readonly hasMore: boolean;
}
