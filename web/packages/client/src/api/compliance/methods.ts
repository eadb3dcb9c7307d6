import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { Retention } from "../schemas.js";

/** The `KodamaApi` methods for retention and data archives. */
export abstract class ComplianceMethods extends ApiBase {
  /** Downloads all data of the caller as a ZIP archive of JSON files and the avatar. */
  archive(options?: CallOptions): Promise<Blob> {
    return this.http.download("/users/me/archive", options);
  }

  /** Returns the message retention of a room. */
  retention(roomId: string, options?: CallOptions): Promise<Retention> {
    return this.http.get(`${roomPath(roomId)}/retention`, options);
  }

  /**
   * Sets the message retention of a room. 0 means forever, and undefined restores the server
   * default. Requires an administrator, or the room owner if the server settings allow it.
   */
  setRetention(
    roomId: string,
    retentionDays: number | undefined,
    options?: CallOptions,
  ): Promise<Retention> {
    const path = `${roomPath(roomId)}/retention`;
    return retentionDays === undefined
      ? this.http.delete(path, options)
      : this.http.put(path, toWire({ retentionDays }), options);
  }
}
