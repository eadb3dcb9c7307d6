import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { User } from "../users/types.js";
import type { AdminRoom, AdminRoomChange, AdminRoomPage, AdminRoomRange } from "./types.js";

/**
 * Channels and groups for administrators of the server: who owns them and whether people write there,
 * not what is said. Direct rooms are not among them.
 */
export class AdminRoomsApi extends ApiBase {
  /** By any part of their names; `limit` 1 to 200, default 50. */
  list(range: AdminRoomRange = {}, options?: CallOptions): Promise<AdminRoomPage> {
    return this.http.get(withQuery("/admin/rooms", { ...range }), options);
  }

  /** Gives a room an owner, ends writing in it, or brings it back. */
  change(roomId: string, change: AdminRoomChange, options?: CallOptions): Promise<AdminRoom> {
    return this.http.patch(adminRoomPath(roomId), toWire(change), options);
  }

  /** Deletes a room with all that it holds. */
  delete(roomId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(adminRoomPath(roomId), options);
  }

  /** Who can be given a room, by any part of their names. */
  successors(roomId: string, text?: string, options?: CallOptions): Promise<readonly User[]> {
    const path = withQuery(`${adminRoomPath(roomId)}/successors`, { query: text });
    return this.http.list(path, "users", options);
  }
}

function adminRoomPath(roomId: string): string {
  return `/admin/rooms/${encodeURIComponent(roomId)}`;
}
