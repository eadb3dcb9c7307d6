import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { Call, JoinCallRequest, JoinedCall } from "../schemas.js";

/** Starts, joins and leaves voice and video calls. A room has at most one call. */
export class CallsApi extends ApiBase {
  /** Returns the room's call, or fails with `not_found`. */
  get(roomId: string, options?: CallOptions): Promise<Call> {
    return this.http.get(`${roomPath(roomId)}/call`, options);
  }

  /**
   * Joins the room's call, or starts one. Fails with `call_full`, or with `not_found` if the call
   * `request.callId` has ended. Joining again returns new TURN credentials, and replaces an earlier
   * session of the same device.
   */
  join(roomId: string, request: JoinCallRequest, options?: CallOptions): Promise<JoinedCall> {
    return this.http.post(`${roomPath(roomId)}/call`, toWire(request), options);
  }

  /** Removes a session from the call. The request completes even if the page closes. */
  leave(roomId: string, sessionId: string, options?: CallOptions): Promise<void> {
    return this.http.post(`${roomPath(roomId)}/call/leave`, toWire({ sessionId }), options);
  }

  /**
   * Stops the ringing on all of the user's devices. The user can still join. With `callId`, a later
   * call in the room is not affected.
   */
  decline(roomId: string, callId?: string, options?: CallOptions): Promise<void> {
    return this.http.post(`${roomPath(roomId)}/call/decline`, toWire({ callId }), options);
  }
}
