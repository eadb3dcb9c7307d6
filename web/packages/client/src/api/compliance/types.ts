/** A legal hold, of a room or of what a person writes. */
export interface LegalHold {
  readonly holdId: string;
  readonly roomId?: string;
  readonly userId?: string;
  /** What the room or the person was called when it began. */
  readonly name: string;
  readonly reason: string;
  readonly createdAt: string;
}

/** How long a room keeps its messages, in days; 0 is for good. */
export interface Retention {
  readonly retentionDays: number;
  /** What holds for rooms without a rule of their own. */
  readonly serverRetentionDays: number;
  /** Whether the room has one. */
  readonly own: boolean;
  /** Whether the caller may choose. */
  readonly mayChange: boolean;
}
