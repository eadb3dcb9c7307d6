import { type HttpCalls, query } from "../../http/http-client.js";
import type {
  CallOptions,
  ChangePage,
  ChangeRange,
  Message,
  PageRange,
  ReactorPage,
} from "../../types.js";

/**
 * What becomes of messages after they were sent. Every call answers after the change is stored, and
 * the same call again changes nothing.
 */
export class MessageChangesApi {
  readonly #calls: HttpCalls;

  /** @internal */
  constructor(calls: HttpCalls) {
    this.#calls = calls;
  }

  /** One message as it is now. */
  message(roomId: string, seq: number, options?: CallOptions): Promise<Message> {
    return this.#calls.call("GET", messagePath(roomId, seq), undefined, options);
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
    return this.#calls.call("PATCH", messagePath(roomId, seq), { content, rev }, options);
  }

  /** For everybody. */
  delete(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", messagePath(roomId, seq), undefined, options);
  }

  /** Adds one's own reaction: an emoji or a word. */
  react(roomId: string, seq: number, reaction: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("PUT", reactionPath(roomId, seq, reaction), undefined, options);
  }

  unreact(roomId: string, seq: number, reaction: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", reactionPath(roomId, seq, reaction), undefined, options);
  }

  /** Who reacted: the first of each reaction, or with `reaction` a page of one. */
  reactions(
    roomId: string,
    seq: number,
    range: PageRange & { readonly reaction?: string | undefined } = {},
    options?: CallOptions,
  ): Promise<ReactorPage> {
    const path = query(`${messagePath(roomId, seq)}/reactions`, { ...range });
    return this.#calls.call("GET", path, undefined, options);
  }

  pin(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("PUT", `${messagePath(roomId, seq)}/pin`, undefined, options);
  }

  unpin(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", `${messagePath(roomId, seq)}/pin`, undefined, options);
  }

  /** Pinned last first. */
  async pins(roomId: string, options?: CallOptions): Promise<readonly Message[]> {
    const path = `/rooms/${encodeURIComponent(roomId)}/pins`;
    const answer = await this.#calls.call<{ messages: Message[] }>("GET", path, undefined, options);
    return answer.messages;
  }

  /**
   * The present state of each message that was changed after a `rev`. Whoever holds messages as they
   * were at that `rev` then has what a fresh read gives.
   */
  since(roomId: string, range: ChangeRange, options?: CallOptions): Promise<ChangePage> {
    const path = query(`/rooms/${encodeURIComponent(roomId)}/changes`, {
      after_rev: range.afterRev,
      min_seq: range.minSeq,
      limit: range.limit,
    });
    return this.#calls.call("GET", path, undefined, options);
  }
}

function messagePath(roomId: string, seq: number): string {
  return `/rooms/${encodeURIComponent(roomId)}/messages/${seq}`;
}

function reactionPath(roomId: string, seq: number, reaction: string): string {
  return `${messagePath(roomId, seq)}/reactions/${encodeURIComponent(reaction)}`;
}
