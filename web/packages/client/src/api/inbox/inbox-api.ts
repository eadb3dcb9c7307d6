import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { InboxMessages, ReadPositionList, ReadPositions } from "../schemas.js";
import type { InboxQuery } from "./types.js";

/** Reads the new messages of many rooms and threads, and marks them as read, in one request each. */
export class InboxApi extends ApiBase {
  /** Returns the first messages of each range. Marks nothing as read. */
  messages(
    { ranges = [], messages = [], limit }: InboxQuery,
    options?: CallOptions,
  ): Promise<InboxMessages> {
    const query = {
      ranges:
        ranges
          .map(({ roomId, threadSeq = 0, afterSeq }) =>
            encodeURIComponent(`${roomId}.${threadSeq}.${afterSeq}`),
          )
          .join() || undefined,
      messages:
        messages.map(({ roomId, seq }) => encodeURIComponent(`${roomId}.${seq}`)).join() ||
        undefined,
      limit,
    };
    return this.http.get(withQuery("/inbox/messages", query), options);
  }

  /**
   * Moves read markers forward and marks mentions as read. Later messages stay unread. Returns the
   * previous state of everything that changed: pass it to `markUnread` to undo the call.
   */
  markRead(
    positions: ReadPositionList<ReadPositions>,
    options?: CallOptions,
  ): Promise<ReadPositionList> {
    return this.http.post("/inbox/read", bodyOf(positions), options);
  }

  /** Moves read markers back and marks mentions as unread. */
  markUnread(positions: ReadPositionList, options?: CallOptions): Promise<void> {
    return this.http.post("/inbox/unread", bodyOf(positions), options);
  }
}

function bodyOf({ rooms }: ReadPositionList): object {
  return { rooms: rooms.map((room) => toWire({ ...room, threads: room.threads?.map(toWire) })) };
}
