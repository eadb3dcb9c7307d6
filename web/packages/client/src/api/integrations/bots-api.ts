import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import { messagePath, roomPath } from "../paths.js";
import type { BotResponse, RoomCommand } from "./types.js";

/**
 * Runs bot commands and presses message buttons. The server calls the bot and returns its response.
 * If the bot does not send a valid response within 5 s, the call rejects with a `ProblemError` with
 * the code `bot_failed`.
 */
export class BotsApi extends ApiBase {
  /** Returns the commands of the bots that are members of the room. */
  commands(roomId: string, options?: CallOptions): Promise<readonly RoomCommand[]> {
    const path = `${roomPath(roomId)}/commands`;
    return this.http.list(path, "commands", options);
  }

  /** Runs a slash command. `text` is the input after the command name. */
  run(roomId: string, name: string, text: string, options?: CallOptions): Promise<BotResponse> {
    return this.http.post(`${roomPath(roomId)}/commands`, { name, text }, options);
  }

  /** Presses a button of a message. Not idempotent: each press calls the bot. */
  press(roomId: string, seq: number, id: string, options?: CallOptions): Promise<BotResponse> {
    const path = `${messagePath(roomId, seq)}/buttons/${encodeURIComponent(id)}`;
    return this.http.post(path, undefined, options);
  }
}
