import { withQuery } from "../../http/http-client.js";
import { ApiBase } from "../api-base.js";
import type { SearchResultPage } from "../schemas.js";
import type { SearchOptions } from "./types.js";

/** The `KodamaApi` methods for message search. */
export abstract class SearchMethods extends ApiBase {
  /**
   * Searches the messages of the caller's rooms. The query supports words, `"exact phrases"`,
   * `-exclusions`, and filters such as `from:ann in:"spring party" after:2026-12-01 has:file`.
   * `limit` is 1 to 200, default 50.
   */
  search(text: string, options: SearchOptions = {}): Promise<SearchResultPage> {
    const { sort, timeZone, limit, cursor } = options;
    const path = withQuery("/search", {
      q: text,
      sort,
      time_zone: timeZone,
      limit,
      cursor,
      preview: options.preview ? "true" : undefined,
      close: options.close ? "true" : undefined,
    });
    return this.http.get(path, options);
  }
}
