import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { MessageCallOptions } from "../messages/call-options.js";
import { actionPath, roomPath } from "../paths.js";
import type { Ban, User } from "../schemas.js";

/** Blocks users, reports messages and bans users from rooms. */
export class ModerationApi extends ApiBase {
  /** Returns the users that the caller has blocked. Their messages still arrive, so hide them. */
  blockedUsers(options?: CallOptions): Promise<readonly User[]> {
    return this.http.list("/blocks", "users", options);
  }

  /** Stops direct messages in both directions, and notifications about the user's messages. */
  block(userId: string, options?: CallOptions): Promise<void> {
    return this.http.put(blockPath(userId), undefined, options);
  }

  unblock(userId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(blockPath(userId), options);
  }

  /** Reports a message to the server administrators. `reason` has 1 to 1,000 characters. */
  report(
    roomId: string,
    seq: number,
    reason: string,
    options?: MessageCallOptions,
  ): Promise<{ readonly reportId: string }> {
    return this.http.post(actionPath(roomId, seq, "/report", options), { reason }, options);
  }

  /** Returns the bans in effect. For room admins, like `ban` and `unban`. */
  bans(roomId: string, options?: CallOptions): Promise<readonly Ban[]> {
    return this.http.list(`${roomPath(roomId)}/bans`, "bans", options);
  }

  /** Removes a user from a room and keeps them out until the given time, or permanently. */
  ban(roomId: string, userId: string, until?: string, options?: CallOptions): Promise<void> {
    return this.http.put(banPath(roomId, userId), { until }, options);
  }

  unban(roomId: string, userId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(banPath(roomId, userId), options);
  }
}

function blockPath(userId: string): string {
  return `/blocks/${encodeURIComponent(userId)}`;
}

function banPath(roomId: string, userId: string): string {
  return `${roomPath(roomId)}/bans/${encodeURIComponent(userId)}`;
}
