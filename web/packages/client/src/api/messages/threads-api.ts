import { withQuery } from "../../http/http-client.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { messagePath } from "../paths.js";
import type { ThreadPage } from "../schemas.js";
import type { ThreadRange } from "./types.js";

/**
 * The threads that the caller started, replied to or follows. If a call is given the `seq` of a
 * reply, it applies to that reply's thread.
 */
export class ThreadsApi extends ApiBase {
  /** Returns a page of threads, most recent reply first. */
  list({ roomId, ...range }: ThreadRange = {}, options?: CallOptions): Promise<ThreadPage> {
    return this.http.get(withQuery("/threads", { ...range, room_id: roomId }), options);
  }

  /** Moves the caller's read marker of a thread forward, never back. */
  markRead(roomId: string, rootSeq: number, seq: number, options?: CallOptions): Promise<void> {
    return this.http.post(`${messagePath(roomId, rootSeq)}/thread/read`, { seq }, options);
  }

  /** Marks a reply and the later ones as unread, and follows their thread. The room's marker stays. */
  markUnread(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.http.post(`${messagePath(roomId, seq)}/thread/unread`, undefined, options);
  }

  /** Follows a thread. Replying to a thread also follows it. */
  follow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void> {
    return this.http.put(`${messagePath(roomId, rootSeq)}/follow`, undefined, options);
  }

  unfollow(roomId: string, rootSeq: number, options?: CallOptions): Promise<void> {
    return this.http.delete(`${messagePath(roomId, rootSeq)}/follow`, options);
  }
}
