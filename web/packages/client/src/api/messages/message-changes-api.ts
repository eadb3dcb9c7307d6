import { withQuery } from "../../http/http-client.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { messagePath, roomPath } from "../paths.js";
import type { ChangePage, ChangeRange, Message, ReactorPage } from "./types.js";

/**
 * What becomes of messages after they were sent. Every call answers after the change is stored, and
 * the same call again changes nothing.
 */
export class MessageChangesApi extends ApiBase {
  /** One message as it is now. */
  message(roomId: string, seq: number, options?: CallOptions): Promise<Message> {
    return this.http.get(messagePath(roomId, seq), options);
  }

  /**
   * Writes one's own message anew. With `rev`, the state that was edited, it rejects with the code
   * `changed` when the message was changed since.
   *
   * @param content empty to leave nothing but the message's files
   */
  edit(
    roomId: string,
    seq: number,
    content: string,
    rev?: number,
    options?: CallOptions,
  ): Promise<Message> {
    return this.http.patch(messagePath(roomId, seq), { content, rev }, options);
  }

  /** For everybody. */
  delete(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.http.delete(messagePath(roomId, seq), options);
  }

  /** Adds one's own reaction: an emoji or a word. */
  react(roomId: string, seq: number, reaction: string, options?: CallOptions): Promise<void> {
    return this.http.put(reactionPath(roomId, seq, reaction), undefined, options);
  }

  unreact(roomId: string, seq: number, reaction: string, options?: CallOptions): Promise<void> {
    return this.http.delete(reactionPath(roomId, seq, reaction), options);
  }

  /** Who reacted: the first of each reaction, or with `reaction` a page of one. */
  reactions(
    roomId: string,
    seq: number,
    range: PageRange & { readonly reaction?: string | undefined } = {},
    options?: CallOptions,
  ): Promise<ReactorPage> {
    const path = withQuery(`${messagePath(roomId, seq)}/reactions`, { ...range });
    return this.http.get(path, options);
  }

  pin(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.http.put(`${messagePath(roomId, seq)}/pin`, undefined, options);
  }

  unpin(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.http.delete(`${messagePath(roomId, seq)}/pin`, options);
  }

  /** Pinned last first. */
  pins(roomId: string, options?: CallOptions): Promise<readonly Message[]> {
    const path = `${roomPath(roomId)}/pins`;
    return this.http.list(path, "messages", options);
  }

  /**
   * The present state of each message that was changed after a `rev`. Whoever holds messages as they
   * were at that `rev` then has what a fresh read gives.
   */
  since(roomId: string, range: ChangeRange, options?: CallOptions): Promise<ChangePage> {
    const path = withQuery(`${roomPath(roomId)}/changes`, {
      after_rev: range.afterRev,
      min_seq: range.minSeq,
      limit: range.limit,
    });
    return this.http.get(path, options);
  }
}

function reactionPath(roomId: string, seq: number, reaction: string): string {
  return `${messagePath(roomId, seq)}/reactions/${encodeURIComponent(reaction)}`;
}
