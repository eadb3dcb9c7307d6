import type { PageRange } from "../../http/types.js";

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
  readonly authorId: string;
  readonly reporterId: string;
  readonly reason: string;
  readonly state: ReportState;
  readonly createdAt: string;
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
