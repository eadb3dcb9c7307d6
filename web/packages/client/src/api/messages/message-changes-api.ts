import { withQuery } from "../../http/http-client.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { actionPath, messagePath, roomPath } from "../paths.js";
import type { ResponseOptions } from "../polls/types.js";
import type { PreviewOptions } from "../rooms/types.js";
import type { ChangePage, Message, ReactorPage, ReaderPage, VoterPage } from "../schemas.js";
import type { MessageCallOptions } from "./call-options.js";
import type { ChangeRange, ReaderState } from "./types.js";

/**
 * Edits, deletes, reacts to, pins, votes on and confirms messages. Every call is idempotent and
 * resolves after the change is stored.
 */
export class MessageChangesApi extends ApiBase {
  /** Returns the current state of a message. */
  message(roomId: string, seq: number, options?: PreviewOptions): Promise<Message> {
    return this.http.get(
      withQuery(messagePath(roomId, seq), { preview: options?.preview ? "true" : undefined }),
      options,
    );
  }

  /**
   * Edits one of the caller's messages, or a shared note, which requires `rev`. If the message has
   * changed since `rev`, rejects with the code `changed`. While the message has a vote, a
   * confirmation or an approver's decision, rejects with `has_responses`.
   *
   * @param content the new text, or an empty string to keep only the attachments
   */
  edit(
    roomId: string,
    seq: number,
    content: string,
    rev?: number,
    options?: MessageCallOptions,
  ): Promise<Message> {
    return this.http.patch(actionPath(roomId, seq, "", options), { content, rev }, options);
  }

  /**
   * Replaces the application data of a message, for an API key with the `manage` right. The message
   * counts as edited only if `content` changes too. `rev` is a precondition, as in `edit`.
   */
  replaceData(
    roomId: string,
    seq: number,
    change: {
      readonly data: Readonly<Record<string, unknown>>;
      readonly content?: string | undefined;
      readonly rev?: number | undefined;
    },
    options?: MessageCallOptions,
  ): Promise<Message> {
    return this.http.patch(actionPath(roomId, seq, "", options), change, options);
  }

  /** Deletes a message for all users. */
  delete(roomId: string, seq: number, options?: MessageCallOptions): Promise<void> {
    return this.http.delete(actionPath(roomId, seq, "", options), options);
  }

  /** Adds the caller's reaction: an emoji or a word. */
  react(
    roomId: string,
    seq: number,
    reaction: string,
    options?: MessageCallOptions,
  ): Promise<void> {
    return this.http.put(reactionPath(roomId, seq, reaction, options), undefined, options);
  }

  unreact(
    roomId: string,
    seq: number,
    reaction: string,
    options?: MessageCallOptions,
  ): Promise<void> {
    return this.http.delete(reactionPath(roomId, seq, reaction, options), options);
  }

  /**
   * Returns the first users of each reaction or, with `reaction`, a page of that reaction's users.
   */
  reactions(
    roomId: string,
    seq: number,
    range: PageRange & { readonly reaction?: string | undefined } = {},
    options?: PreviewOptions,
  ): Promise<ReactorPage> {
    const path = withQuery(`${messagePath(roomId, seq)}/reactions`, {
      ...range,
      preview: options?.preview ? "true" : undefined,
    });
    return this.http.get(path, options);
  }

  pin(roomId: string, seq: number, options?: MessageCallOptions): Promise<void> {
    return this.http.put(actionPath(roomId, seq, "/pin", options), undefined, options);
  }

  unpin(roomId: string, seq: number, options?: MessageCallOptions): Promise<void> {
    return this.http.delete(actionPath(roomId, seq, "/pin", options), options);
  }

  /** Returns the pinned messages, most recently pinned first. */
  pins(roomId: string, options?: PreviewOptions): Promise<readonly Message[]> {
    const path = withQuery(`${roomPath(roomId)}/pins`, {
      preview: options?.preview ? "true" : undefined,
    });
    return this.http.list(path, "messages", options);
  }

  /**
   * Returns the current state of each message that changed after a `rev`. Applying the result to
   * messages read at that `rev` gives the same state as a fresh read.
   */
  since(roomId: string, range: ChangeRange, options?: PreviewOptions): Promise<ChangePage> {
    const path = withQuery(`${roomPath(roomId)}/changes`, {
      after_rev: range.afterRev,
      min_seq: range.minSeq,
      preview: options?.preview ? "true" : undefined,
      limit: range.limit,
    });
    return this.http.get(path, options);
  }

  /**
   * Replaces the caller's vote with these option indexes. An empty list withdraws it. Rejects with
   * `already_voted` if this credential may not replace the user's anonymous vote.
   */
  vote(
    roomId: string,
    seq: number,
    indexes: readonly number[],
    options?: ResponseOptions,
  ): Promise<void> {
    const body = { options: indexes, content: options?.seenContent };
    return this.http.put(actionPath(roomId, seq, "/vote", options), body, options);
  }

  /** Lists the voters of the option with this index. Fails with `not_allowed` if anonymous. */
  voters(
    roomId: string,
    seq: number,
    option: number,
    range: PageRange = {},
    options?: CallOptions,
  ): Promise<VoterPage> {
    const path = withQuery(`${messagePath(roomId, seq)}/poll/voters`, { option, ...range });
    return this.http.get(path, options);
  }

  /** Ends voting permanently. For the author and room admins. */
  closePoll(roomId: string, seq: number, options?: MessageCallOptions): Promise<void> {
    return this.http.post(actionPath(roomId, seq, "/poll/close", options), undefined, options);
  }

  /** Confirms another user's message that was sent with `confirm`. */
  confirm(roomId: string, seq: number, options?: ResponseOptions): Promise<void> {
    const body = { content: options?.seenContent };
    return this.http.put(actionPath(roomId, seq, "/confirmation", options), body, options);
  }

  unconfirm(roomId: string, seq: number, options?: MessageCallOptions): Promise<void> {
    return this.http.delete(actionPath(roomId, seq, "/confirmation", options), options);
  }

  /** Permanently removes the link previews from one of the caller's messages. */
  removeLinks(roomId: string, seq: number, options?: MessageCallOptions): Promise<void> {
    return this.http.delete(actionPath(roomId, seq, "/links", options), options);
  }

  /** Returns the members in a state (default `read`), except the author and bots. */
  readers(
    roomId: string,
    seq: number,
    range: PageRange & { readonly state?: ReaderState | undefined } = {},
    options?: CallOptions,
  ): Promise<ReaderPage> {
    const path = withQuery(`${messagePath(roomId, seq)}/readers`, { ...range });
    return this.http.get(path, options);
  }
}

function reactionPath(
  roomId: string,
  seq: number,
  reaction: string,
  options?: MessageCallOptions,
): string {
  return actionPath(roomId, seq, `/reactions/${encodeURIComponent(reaction)}`, options);
}
