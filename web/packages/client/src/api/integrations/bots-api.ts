import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { Message } from "../messages/types.js";
import { messagePath, roomPath } from "../paths.js";
import type {
  BotResponse,
  BotStatus,
  NewEphemeralMessage,
  NewStream,
  PressOptions,
  RoomCommand,
  StreamPiece,
  StreamResult,
  StreamState,
} from "./types.js";

/**
 * Commands, buttons, ephemeral messages and streamed answers.
 *
 * For a command or a button press, the server calls the bot and returns its response.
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
  press(roomId: string, seq: number, id: string, options?: PressOptions): Promise<BotResponse> {
    const path = `${messagePath(roomId, seq)}/buttons/${encodeURIComponent(id)}`;
    return this.http.post(path + pressQuery(options), undefined, options);
  }

  /** Presses a button of an ephemeral message. */
  pressEphemeral(
    roomId: string,
    buttonToken: string,
    buttonId: string,
    options?: PressOptions,
  ): Promise<BotResponse> {
    const path = `${roomPath(roomId)}/ephemeral-messages/buttons`;
    return this.http.post(path + pressQuery(options), toWire({ buttonToken, buttonId }), options);
  }

  /** Sends a message to the open connections of one member, without storing it. For bots. */
  sendEphemeral(
    roomId: string,
    message: NewEphemeralMessage,
    options?: CallOptions,
  ): Promise<{ readonly ephemeralId: string }> {
    return this.http.post(`${roomPath(roomId)}/ephemeral-messages`, toWire(message), options);
  }

  /** Shows what the bot is doing, until its next message or for two minutes. For bots. */
  setStatus(roomId: string, status: BotStatus, options?: CallOptions): Promise<void> {
    return this.http.put(`${roomPath(roomId)}/bot-status`, toWire(status), options);
  }

  /** Posts the placeholder of a streamed answer. For bots. `StreamWriter` is easier to use. */
  startStream(roomId: string, stream: NewStream, options?: CallOptions): Promise<Message> {
    return this.http.post(`${roomPath(roomId)}/streams`, toWire(stream), options);
  }

  /** Appends text and returns the total length. Idempotent. */
  appendStream(
    roomId: string,
    seq: number,
    piece: StreamPiece,
    options?: CallOptions,
  ): Promise<{ readonly length: number }> {
    return this.http.post(`${roomPath(roomId)}/streams/${seq}/append`, piece, options);
  }

  /** Stores the final text. Idempotent. */
  finishStream(
    roomId: string,
    seq: number,
    result: StreamResult,
    options?: CallOptions,
  ): Promise<Message> {
    return this.http.post(`${roomPath(roomId)}/streams/${seq}/finish`, result, options);
  }

  /** Returns the text so far. `StreamReader` keeps it current. */
  stream(roomId: string, seq: number, options?: CallOptions): Promise<StreamState> {
    return this.http.get(`${roomPath(roomId)}/streams/${seq}`, options);
  }
}

function pressQuery(options?: PressOptions): string {
  return options?.askConfirmation ? "?ask_confirmation=true" : "";
}
