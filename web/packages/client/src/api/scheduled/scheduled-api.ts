import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  NewScheduledMessage,
  RepeatPreview,
  RepeatRule,
  ScheduledMessage,
  ScheduledMessagePage,
  ScheduledMessageUpdate,
} from "../schemas.js";

/** Messages that the server sends later. `update` and `cancel` reject with `sent` once it has. */
export class ScheduledApi extends ApiBase {
  /** Schedules a message. A retry with the same room and `clientId` returns the existing one. */
  create(message: NewScheduledMessage, options?: CallOptions): Promise<ScheduledMessage> {
    return this.http.post("/scheduled", toWire(message), options);
  }

  /** Returns the caller's waiting and failed messages, soonest first. */
  list(range: PageRange = {}, options?: CallOptions): Promise<ScheduledMessagePage> {
    return this.http.get(withQuery("/scheduled", { ...range }), options);
  }

  /** Updates a message. A failed one is retried, immediately unless `sendAt` is given. */
  update(
    scheduledId: string,
    change: ScheduledMessageUpdate,
    options?: CallOptions,
  ): Promise<ScheduledMessage> {
    return this.http.patch(scheduledPath(scheduledId), toWire(change), options);
  }

  cancel(scheduledId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(scheduledPath(scheduledId), options);
  }

  /** Returns a rule with its defaults, and its next three occurrences. */
  preview(repeat: RepeatRule, options?: CallOptions): Promise<RepeatPreview> {
    return this.http.post("/scheduled/preview", toWire({ repeat }), options);
  }

  /** Returns the repeating messages of all members, newest first. Only for room admins. */
  listSeries(
    roomId: string,
    range: PageRange = {},
    options?: CallOptions,
  ): Promise<ScheduledMessagePage> {
    return this.http.get(withQuery(seriesPath(roomId), { ...range }), options);
  }

  /** Stops any member's repeating message. Only for room admins. */
  stopSeries(roomId: string, scheduledId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(`${seriesPath(roomId)}/${encodeURIComponent(scheduledId)}`, options);
  }

  /** Sends the later occurrences as the caller, with this text. Only for room admins. */
  takeOverSeries(
    roomId: string,
    scheduledId: string,
    content: string,
    options?: CallOptions,
  ): Promise<ScheduledMessage> {
    const path = `${seriesPath(roomId)}/${encodeURIComponent(scheduledId)}/takeover`;
    return this.http.post(path, { content }, options);
  }
}

function seriesPath(roomId: string): string {
  return `/rooms/${encodeURIComponent(roomId)}/series`;
}

function scheduledPath(scheduledId: string): string {
  return `/scheduled/${encodeURIComponent(scheduledId)}`;
}
