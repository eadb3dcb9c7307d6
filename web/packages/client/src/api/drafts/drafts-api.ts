import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { Draft, DraftList, DraftUpdate } from "../schemas.js";

/** Unsent messages that the user's devices share. A `state` event with `drafts` reports a change. */
export class DraftsApi extends ApiBase {
  /** Returns all of the caller's drafts, most recently changed first. */
  list(options?: CallOptions): Promise<DraftList> {
    return this.http.get("/drafts", options);
  }

  /**
   * Replaces a draft, or deletes it if the update is empty. Returns the current draft. Rejects with
   * the code `changed` unless `rev` is the current one.
   */
  save(update: DraftUpdate, options?: CallOptions): Promise<Draft> {
    return this.http.put("/drafts", toWire(update), options);
  }
}
