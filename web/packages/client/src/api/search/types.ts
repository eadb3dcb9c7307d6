import type { CallOptions, PageRange } from "../../http/types.js";
import type { Message } from "../messages/types.js";

/** A message that says what was looked for. */
export interface SearchResult extends Message {
  /**
   * Where its text says so, in Unicode code points: from the first to before the last, ascending, not
   * overlapping. Absent where only the name of a file does.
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

export interface SearchOptions extends CallOptions, PageRange {
  /** What comes first; default `newest`. */
  readonly sort?: "newest" | "best" | undefined;
  /** In which days begin and end, such as `Asia/Tokyo`; default UTC. */
  readonly timeZone?: string | undefined;
}
