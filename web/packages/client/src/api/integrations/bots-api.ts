import type { HttpCalls } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type {
  Bot,
  BotAnswer,
  BotChange,
  BotKeys,
  CallOptions,
  NewBot,
  RoomCommand,
} from "../../types.js";

/**
 * What people have programs do. The server asks the program and answers with what that says; one that does
 * not answer within 5 s, or not well, is a `ProblemError` with the code `bot_failed`.
 */
export class BotsApi {
  readonly #calls: HttpCalls;

  /** @internal */
  constructor(calls: HttpCalls) {
    this.#calls = calls;
  }

  /** Those of the bots that are members of the room. */
  async commands(roomId: string, options?: CallOptions): Promise<readonly RoomCommand[]> {
    const path = `${roomPath(roomId)}/commands`;
    return (await this.#calls.call<{ commands: RoomCommand[] }>("GET", path, undefined, options))
      .commands;
  }

  /** Runs a command; `text` is what stands behind its name. */
  run(roomId: string, name: string, text: string, options?: CallOptions): Promise<BotAnswer> {
    return this.#calls.call("POST", `${roomPath(roomId)}/commands`, { name, text }, options);
  }

  /** Presses a button of a message; pressing it again is a new call. */
  press(roomId: string, seq: number, id: string, options?: CallOptions): Promise<BotAnswer> {
    const path = `${roomPath(roomId)}/messages/${seq}/buttons/${encodeURIComponent(id)}`;
    return this.#calls.call("POST", path, undefined, options);
  }
}

/** Accounts of programs, for administrators. */
export class BotCareApi {
  readonly #calls: HttpCalls;

  /** @internal */
  constructor(calls: HttpCalls) {
    this.#calls = calls;
  }

  async list(options?: CallOptions): Promise<readonly Bot[]> {
    return (await this.#calls.call<{ bots: Bot[] }>("GET", "/admin/bots", undefined, options)).bots;
  }

  add(bot: NewBot, options?: CallOptions): Promise<Bot & BotKeys> {
    return this.#calls.call("POST", "/admin/bots", toWire(bot), options);
  }

  /** The answer has a `secret` where the bot had no address before. */
  change(
    userId: string,
    change: BotChange,
    options?: CallOptions,
  ): Promise<Bot & Pick<BotKeys, "secret">> {
    return this.#calls.call("PATCH", botPath(userId), toWire(change), options);
  }

  /** Gives a bot new keys; the old ones end at once. */
  renew(userId: string, options?: CallOptions): Promise<BotKeys> {
    return this.#calls.call("POST", `${botPath(userId)}/token`, undefined, options);
  }

  /** Its messages stay. */
  remove(userId: string, options?: CallOptions): Promise<void> {
    return this.#calls.call("DELETE", botPath(userId), undefined, options);
  }
}

function botPath(userId: string): string {
  return `/admin/bots/${encodeURIComponent(userId)}`;
}

function roomPath(roomId: string): string {
  return `/rooms/${encodeURIComponent(roomId)}`;
}
