import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  AdminRoom,
  AdminRoomChange,
  AdminRoomPage,
  DefaultChannel,
  OwnedRoom,
  User,
} from "../schemas.js";
import type { AdminRoomRange } from "./types.js";

/**
 * Manages the ownership and archiving of channels and groups, for server administrators. It gives
 * no access to messages, and excludes direct rooms.
 */
export class AdminRoomsApi extends ApiBase {
  /** Lists rooms, optionally by a substring of the name. `limit` is 1 to 200, default 50. */
  list(range: AdminRoomRange = {}, options?: CallOptions): Promise<AdminRoomPage> {
    const { externalId, ...rest } = range;
    return this.http.get(withQuery("/admin/rooms", { ...rest, external_id: externalId }), options);
  }

  get(roomId: string, options?: CallOptions): Promise<AdminRoom> {
    return this.http.get(adminRoomPath(roomId), options);
  }

  /** Lists the active rooms that up to 100 users own. `limit` is 1 to 100, default 20. */
  ownedBy(
    userIds: readonly string[],
    limit?: number,
    options?: CallOptions,
  ): Promise<readonly OwnedRoom[]> {
    const path = withQuery("/admin/owned-rooms", {
      user_ids: userIds.map(encodeURIComponent).join(),
      limit,
    });
    return this.http.list(path, "rooms", options);
  }

  /**
   * Changes the owner or the application data of a room, archives it or unarchives it. If the data
   * differs from `expectedData`, changes nothing and rejects with the reason `data_changed`.
   */
  change(roomId: string, change: AdminRoomChange, options?: CallOptions): Promise<AdminRoom> {
    return this.http.patch(adminRoomPath(roomId), toWire(change), options);
  }

  /** Returns the channels that every new account joins. */
  defaultChannels(options?: CallOptions): Promise<readonly DefaultChannel[]> {
    return this.http.list("/admin/default-channels", "channels", options);
  }

  /** Replaces the default channels with at most 20 public channels. */
  async setDefaultChannels(
    roomIds: readonly string[],
    options?: CallOptions,
  ): Promise<readonly DefaultChannel[]> {
    const { channels } = await this.http.put<{ channels: DefaultChannel[] }>(
      "/admin/default-channels",
      { room_ids: roomIds },
      options,
    );
    return channels;
  }

  /** Deletes a room and all its content. */
  delete(roomId: string, options?: CallOptions): Promise<void> {
    return this.http.delete(adminRoomPath(roomId), options);
  }

  /** Returns the users who can become the room's owner, optionally by a substring of the name. */
  successors(roomId: string, text?: string, options?: CallOptions): Promise<readonly User[]> {
    const path = withQuery(`${adminRoomPath(roomId)}/successors`, { query: text });
    return this.http.list(path, "users", options);
  }
}

function adminRoomPath(roomId: string): string {
  return `/admin/rooms/${encodeURIComponent(roomId)}`;
}
