import type { NewMessage } from "../messages/types.js";

export interface NewScheduledMessage extends NewMessage {
  readonly roomId: string;
  /** A future time within one year. */
  readonly sendAt: string;
}

export interface ScheduledMessage extends NewScheduledMessage {
  readonly scheduledId: string;
  /** Only a repeated `create` returns `sent` or `cancelled`. */
  readonly state: "waiting" | "failed" | "sent" | "cancelled";
  /** The HTTP API error code of a failed message, such as `not_allowed`. */
  readonly reason?: string;
}

/** Absent fields are unchanged. */
export interface ScheduledMessageUpdate {
  readonly content?: string | undefined;
  readonly sendAt?: string | undefined;
}

/** `nextCursor` is absent on the last page. */
export interface ScheduledMessagePage {
  readonly scheduled: readonly ScheduledMessage[];
  readonly nextCursor?: string;
}
