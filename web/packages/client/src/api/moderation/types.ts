import type { PageRange } from "../../http/types.js";
import type { Message } from "../messages/types.js";

export interface Ban {
  readonly userId: string;
  /** When the ban ends; absent if it is permanent. */
  readonly until?: string;
}

export type ReportState = "open" | "closed";

/** A reported message in the moderation queue. */
export interface MessageReport {
  readonly reportId: string;
  readonly roomId: string;
  /** Absent if the room has no name. */
  readonly roomName?: string;
  readonly seq: number;
  /** The text when it was reported; `—` after retention or erasure of the author's messages. */
  readonly content: string;
  /** The whole message at that time; absent if it is erased or was reported with 0.3.0. */
  readonly message?: Message;
  /** Its reactions, confirmations and named votes. */
  readonly responses?: readonly MessageResponse[];
  readonly authorId: string;
  readonly reporterId: string;
  readonly reason: string;
  readonly state: ReportState;
  readonly createdAt: string;
}

export interface MessageResponse {
  readonly userId: string;
  readonly type: "reaction" | "vote" | "confirmation";
  readonly reaction?: string;
  /** The options of a vote, numbered from 0. */
  readonly options?: readonly number[];
}

export interface ReportRange extends PageRange {
  /** Default: `open`. */
  readonly state?: ReportState | undefined;
}

/** `nextCursor` is absent on the last page. */
export interface ReportPage {
  readonly reports: readonly MessageReport[];
  readonly nextCursor?: string;
}
