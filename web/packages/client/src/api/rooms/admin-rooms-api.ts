import { type HttpCalls, query } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type {
  CallOptions,
  KeptRoom,
  KeptRoomChange,
  KeptRoomPage,
  KeptRoomRange,
  User,
} from "../../types.js";

/**
 * Channels and groups for administrators of the server: who owns them and whether people write there,
 * not what is said. Direct rooms are not among them.
 */
export class RoomCareApi {
  readonly #calls: HttpCalls;

  /** @internal */
  constructor(calls: HttpCalls) {
    this.#calls = calls;
  }

  /** By any part of their names; `limit` 1 to 200, default 50. */
  list(range: KeptRoomRange = {}, options?: CallOptions): Promise<KeptRoomPage> {
    return this.#calls.call("GET", query("/admin/rooms", { ...range }), undefined, options);
  }

  /** Gives a room an owner, ends writing in it, or brings it back. */
  change(roomId: string, change: KeptRoomChange, options?: CallOptions): Promise<KeptRoom> {
    return this.#calls.call("PATCH", pathOf(roomId), toWire(change), options);
  }

  /** Deletes a room with all that it holds. */
  delete(roomId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", pathOf(roomId), undefined, options);
  }

  /** Who can be given a room, by any part of their names. */
  async successors(roomId: string, text?: string, options?: CallOptions): Promise<readonly User[]> {
    const path = query(`${pathOf(roomId)}/successors`, { query: text });
    return (await this.#calls.call<{ users: User[] }>("GET", path, undefined, options)).users;
  }
}

function pathOf(roomId: string): string {
  return `/admin/rooms/${encodeURIComponent(roomId)}`;
}
