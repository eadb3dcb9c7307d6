import type { PageRange } from "../../http/types.js";

export interface GroupRange extends PageRange {
  /** Filters by a substring of the handle or name. */
  readonly query?: string | undefined;
}
