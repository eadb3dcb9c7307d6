import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { Retention } from "./types.js";

/** The `KodamaApi` methods for retention and data archives. */
export abstract class ComplianceMethods extends ApiBase {
  /** All that the server has of the caller: a ZIP with JSON and the picture. */
  archive(options?: CallOptions): Promise<Blob> {
    return this.http.download("/users/me/archive", options);
  }

  /** How long a room keeps its messages. */
  retention(roomId: string, options?: CallOptions): Promise<Retention> {
    return this.http.get(`${roomPath(roomId)}/retention`, options);
  }

  /**
   * Gives a room a rule of its own, 0 for good; undefined: the server's holds again. For
   * administrators, and the room's owner where they let owners.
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
