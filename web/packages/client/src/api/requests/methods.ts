import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions, PageRange } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { MessageCallOptions } from "../messages/call-options.js";
import { actionPath, roomPath } from "../paths.js";
import type {
  Message,
  RemindedUsers,
  RequestInput,
  RequestList,
  RequestPage,
  RequestResponse,
} from "../schemas.js";

/** The `KodamaApi` methods for tasks and approvals. `KodamaClient.changes` also works offline. */
export abstract class RequestMethods extends ApiBase {
  /** Makes a message a task or an approval, or replaces its assignees and due date. */
  setRequest(
    roomId: string,
    seq: number,
    request: RequestInput,
    options?: MessageCallOptions,
  ): Promise<Message> {
    return this.http.put(actionPath(roomId, seq, "/request", options), toWire(request), options);
  }

  /** Removes the task or approval, and keeps the message. */
  removeRequest(roomId: string, seq: number, options?: MessageCallOptions): Promise<void> {
    return this.http.delete(actionPath(roomId, seq, "/request", options), options);
  }

  /** Finishes or reopens a task, or decides an approval. Rejects with `changed` if `content` is outdated. */
  respondToRequest(
    roomId: string,
    seq: number,
    response: RequestResponse,
    options?: MessageCallOptions,
  ): Promise<Message> {
    const path = actionPath(roomId, seq, "/request/response", options);
    return this.http.put(path, toWire(response), options);
  }

  /** Notifies the users who have not responded or confirmed. Allowed once a day for each message. */
  remindNonResponders(
    roomId: string,
    seq: number,
    options?: MessageCallOptions,
  ): Promise<RemindedUsers> {
    return this.http.post(actionPath(roomId, seq, "/reminders", options), undefined, options);
  }

  /** Returns the open requests that the caller owes and waits for, soonest due first. */
  listRequests(options?: CallOptions): Promise<RequestList> {
    return this.http.get("/requests", options);
  }

  /** Returns a room's tasks and approvals, newest first. `status` defaults to `open`. */
  listRoomRequests(
    roomId: string,
    range: PageRange & { readonly status?: "open" | "finished" | undefined } = {},
    options?: CallOptions,
  ): Promise<RequestPage> {
    return this.http.get(withQuery(`${roomPath(roomId)}/requests`, { ...range }), options);
  }
}
