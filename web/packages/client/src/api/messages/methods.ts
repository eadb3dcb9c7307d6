import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { PreviewOptions } from "../rooms/types.js";
import type { Accepted, DeviceCursor, MessageList, MessagePage, NewMessage } from "../schemas.js";
import type { HistoryRange } from "./types.js";

/** The `KodamaApi` methods for messages, read markers and device cursors. */
export abstract class MessageMethods extends ApiBase {
  /** Sends a message over HTTP. Prefer `KodamaClient.send`, which retries automatically. */
  sendMessage(roomId: string, message: NewMessage, options?: CallOptions): Promise<Accepted> {
    return this.http.post(`${roomPath(roomId)}/messages`, toWire(message), options);
  }

  messages(
    roomId: string,
    range: HistoryRange = {},
    options?: PreviewOptions,
  ): Promise<MessagePage> {
    const path = withQuery(`${roomPath(roomId)}/messages`, {
      from_time: range.fromTime,
      after_seq: range.afterSeq,
      before_seq: range.beforeSeq,
      around_seq: range.aroundSeq,
      thread_seq: range.threadSeq,
      in_room: range.inRoom && "true",
      preview: options?.preview ? "true" : undefined,
      limit: range.limit,
      include: range.include?.join() || undefined,
    });
    return this.http.get(path, options);
  }

  /** Moves the caller's read marker forward, never back. */
  markRead(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.http.post(`${roomPath(roomId)}/read`, { seq }, options);
  }

  /**
   * Moves the caller's read marker back to just before a message. Other users still see the
   * previous read position.
   */
  markUnread(roomId: string, seq: number, options?: CallOptions): Promise<void> {
    return this.http.post(`${roomPath(roomId)}/unread`, { seq }, options);
  }

  /**
   * Reports mentions of the caller as seen: at most 200 messages, or all of the room. Moving a read marker
   * does not do this. Idempotent.
   */
  markMentionsRead(
    roomId: string,
    which: { readonly seqs: readonly number[] } | { readonly all: true },
    options?: CallOptions,
  ): Promise<void> {
    return this.http.post(`${roomPath(roomId)}/mentions/read`, which, options);
  }

  /** Returns the current state of messages that mention the caller or `@all`, newest first. */
  mentions(range: PageRange = {}, options?: CallOptions): Promise<MessageList> {
    return this.http.get(withQuery("/mentions", { ...range }), options);
  }

  cursors(deviceId: string, options?: CallOptions): Promise<readonly DeviceCursor[]> {
    const path = withQuery("/sync", { device_id: deviceId });
    return this.http.list(path, "rooms", options);
  }

  /** Stores a device's acknowledged `seq` for each room id. */
  putCursors(
    deviceId: string,
    cursors: Readonly<Record<string, number>>,
    options?: CallOptions,
  ): Promise<void> {
    return this.http.put("/sync", { device_id: deviceId, cursors }, options);
  }
}
