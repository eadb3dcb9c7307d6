import { withQuery } from "../../http/http-client.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { messagePath } from "../paths.js";
import type { ThreadPage } from "./types.js";

/** Threads that the caller began, answered or follows. Given a reply, a call means its thread. */
export class ThreadsApi extends ApiBase {
  /** Answered last first. */
  list(range: PageRange = {}, options?: CallOptions): Promise<ThreadPage> {
    return this.http.get(withQuery("/threads", { ...range }), options);
  }

  /** Moves the caller's read marker of a thread forward, never back. */
  markRead(roomId: string, rootSeq: number, seq: number, options?: CallOptions): Promise<void> {
    return this.http.post(`${messagePath(roomId, rootSeq)}/thread/read`, { seq }, options);
  }

  /** Who answers follows by that. */
  follow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void> {
    return this.http.put(`${messagePath(roomId, rootSeq)}/follow`, undefined, options);
  }

  unfollow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void> {
    return this.http.delete(`${messagePath(roomId, rootSeq)}/follow`, options);
  }
}
