import type { CallOptions, PageRange } from "../../http/types.js";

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

/** Filters for the room list; by default all rooms. `ownerless` includes deactivated owners. */
export interface AdminRoomRange extends PageRange {
  readonly query?: string | undefined;
  /** Finds exactly this external ID. Cannot be combined with other filters. */
  readonly externalId?: string | undefined;
  readonly state?: "live" | "archived" | "ownerless" | undefined;
  /** `largest` sorts by storage usage, descending. Default: `newest`. */
  readonly sort?: "newest" | "largest" | undefined;
}

export interface PreviewOptions extends CallOptions {
  /** Also reads public channels that the caller has not joined. Not for guests, bots or banned users. */
  readonly preview?: boolean | undefined;
}

export interface RoomRange extends PageRange {
  /** Filters by a substring of the room name or, for direct messages, of another member's names. */
  readonly query?: string | undefined;
}
