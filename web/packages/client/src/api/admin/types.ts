import type { PageRange } from "../../http/types.js";

/** Filters for the audit log. The default is all entries. */
export interface AuditRange extends PageRange {
  /** Selects entries in which this user is the actor or the target. */
  readonly userId?: string | undefined;
  readonly action?: string | undefined;
  /** Actions to leave out. */
  readonly exclude?: readonly string[] | undefined;
  readonly roomId?: string | undefined;
  /** The time range: `since` is inclusive and `until` is exclusive. */
  readonly since?: string | undefined;
  readonly until?: string | undefined;
}
