import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { roomPath } from "../paths.js";
import type { Summary, SummaryRequest } from "../schemas.js";

/** The `KodamaApi` methods for summaries by the connected model. */
export abstract class SummaryMethods extends ApiBase {
  /**
   * Summarizes a thread or a room's messages. While the status is `pending`, repeat the call with
   * the returned `upToSeq`.
   */
  summarizeMessages(
    roomId: string,
    request: SummaryRequest,
    options?: CallOptions,
  ): Promise<Summary> {
    return this.http.post(`${roomPath(roomId)}/summaries`, toWire(request), options);
  }
}
