import type { PageRange } from "../../http/types.js";
import type { Message } from "../messages/types.js";
import type { PreviewOptions } from "../rooms/types.js";

/** A message that matches a search query. */
export interface SearchResult extends Message {
  /**
   * The matching ranges of the text in Unicode code points, ascending and not overlapping. `from`
   * is inclusive and `to` is exclusive. Absent if only a file name matches.
   */
  readonly matches?: readonly (readonly [from: number, to: number])[];
}

/** `nextCursor` is absent on the last page. */
export interface SearchResultPage {
  readonly messages: readonly SearchResult[];
  readonly nextCursor?: string;
  /** The server is still building its search index, so messages may be missing. */
  readonly incomplete?: boolean;
}

export interface SearchOptions extends PreviewOptions, PageRange {
  /** The sort order. Default: `newest`. */
  readonly sort?: "newest" | "best" | undefined;
  /** The time zone for date filters, such as `Asia/Tokyo`. Default: UTC. */
  readonly timeZone?: string | undefined;
}
