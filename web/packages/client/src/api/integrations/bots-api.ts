import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { messagePath, roomPath } from "../paths.js";
import type { BotResponse, RoomCommand } from "./types.js";

/**
 * What people have programs do. The server asks the program and answers with what that says; one that does
 * not answer within 5 s, or not well, is a `ProblemError` with the code `bot_failed`.
 */
export class BotsApi extends ApiBase {
  /** Those of the bots that are members of the room. */
  commands(roomId: string, options?: CallOptions): Promise<readonly RoomCommand[]> {
    const path = `${roomPath(roomId)}/commands`;
    return this.http.list(path, "commands", options);
  }

  /** Runs a command; `text` is what stands behind its name. */
  run(roomId: string, name: string, text: string, options?: CallOptions): Promise<BotResponse> {
    return this.http.post(`${roomPath(roomId)}/commands`, { name, text }, options);
  }

  /** Presses a button of a message; pressing it again is a new call. */
  press(roomId: string, seq: number, id: string, options?: CallOptions): Promise<BotResponse> {
    const path = `${messagePath(roomId, seq)}/buttons/${encodeURIComponent(id)}`;
    return this.http.post(path, undefined, options);
  }
}
