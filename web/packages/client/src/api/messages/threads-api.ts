import { type HttpCalls, query } from "../../http/http-client.js";
import type { CallOptions, PageRange, ThreadPage } from "../../types.js";

/** Threads that the caller began, answered or follows. Given a reply, a call means its thread. */
export class ThreadsApi {
  readonly #calls: HttpCalls;

  /** @internal */
  constructor(calls: HttpCalls) {
    this.#calls = calls;
  }

  /** Answered last first. */
  list(range: PageRange = {}, options?: CallOptions): Promise<ThreadPage> {
    return this.#calls.call("GET", query("/threads", { ...range }), undefined, options);
  }

  /** Moves the caller's read marker of a thread forward, never back. */
  markRead(roomId: string, rootSeq: number, seq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("POST", `${path(roomId, rootSeq)}/thread/read`, { seq }, options);
  }

  /** Who answers follows by that. */
  follow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("PUT", `${path(roomId, rootSeq)}/follow`, undefined, options);
  }

  unfollow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", `${path(roomId, rootSeq)}/follow`, undefined, options);
  }
}

function path(roomId: string, rootSeq: number): string {
  return `/rooms/${encodeURIComponent(roomId)}/messages/${rootSeq}`;
}
