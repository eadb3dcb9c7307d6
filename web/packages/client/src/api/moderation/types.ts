import type { PageRange } from "../../http/types.js";
import type { ReportState } from "../schemas.js";

export interface ReportRange extends PageRange {
  /** Default: `open`. */
  readonly state?: ReportState | undefined;
}
