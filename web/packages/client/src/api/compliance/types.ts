/** A legal hold on a room or on a user's messages. */
export interface LegalHold {
  readonly holdId: string;
  readonly roomId?: string;
  readonly userId?: string;
  /** The name of the room or user when the hold was created. */
  readonly name: string;
  readonly reason: string;
  readonly createdAt: string;
}

/** The message retention of a room, in days; 0 means forever. */
export interface Retention {
  readonly retentionDays: number;
  /** The server default. */
  readonly serverRetentionDays: number;
  /** Whether the room overrides the server default. */
  readonly own: boolean;
  /** Whether the caller may change the retention. */
  readonly mayChange: boolean;
}
