import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { MessageCallOptions } from "../messages/call-options.js";
import { actionPath, messagePath, roomPath } from "../paths.js";
import type {
  AgentThreads,
  BlockAction,
  BotResponse,
  BotStatus,
  Message,
  NewEphemeralMessage,
  NewStream,
  RoomCommand,
  Shortcut,
  ShortcutRun,
  StreamPiece,
  StreamResult,
  StreamState,
} from "../schemas.js";
import type { InteractionOptions, PressOptions } from "./types.js";

/**
 * Commands, controls, shortcuts, ephemeral messages and streamed answers.
 *
 * For a command or a button press, the server calls the bot and returns its response.
 * If the bot does not send a valid response within 5 s, the call rejects with a `ProblemError` with
 * the code `bot_failed`.
 */
export class BotsApi extends ApiBase {
  /** Returns the commands that the user can run in the room. */
  commands(roomId: string, options?: CallOptions): Promise<readonly RoomCommand[]> {
    const path = `${roomPath(roomId)}/commands`;
    return this.http.list(path, "commands", options);
  }

  /** Runs a slash command. `text` is the input after the command name. */
  run(
    roomId: string,
    name: string,
    text: string,
    options?: InteractionOptions,
  ): Promise<BotResponse> {
    return this.http.post(
      `${roomPath(roomId)}/commands${interactionQuery(options)}`,
      { name, text },
      options,
    );
  }

  /** Presses a button of a message. Not idempotent: each press calls the bot. */
  press(
    roomId: string,
    seq: number,
    id: string,
    options?: PressOptions & MessageCallOptions,
  ): Promise<BotResponse> {
    const path = `${messagePath(roomId, seq)}/buttons/${encodeURIComponent(id)}`;
    return this.http.post(path + interactionQuery(options), undefined, options);
  }

  /** Presses a button of an ephemeral message. */
  pressEphemeral(
    roomId: string,
    buttonToken: string,
    buttonId: string,
    options?: PressOptions,
  ): Promise<BotResponse> {
    const path = `${roomPath(roomId)}/ephemeral-messages/buttons`;
    return this.http.post(
      path + interactionQuery(options),
      toWire({ buttonToken, buttonId }),
      options,
    );
  }

  /** Uses a control in the `blocks` of a message. Not idempotent: each call reaches the bot. */
  act(
    roomId: string,
    seq: number,
    action: BlockAction,
    options?: MessageCallOptions,
  ): Promise<BotResponse> {
    return this.http.post(actionPath(roomId, seq, "/actions", options), toWire(action), options);
  }

  /** Uses a control in the `blocks` of an ephemeral message. */
  actEphemeral(
    roomId: string,
    buttonToken: string,
    action: BlockAction,
    options?: CallOptions,
  ): Promise<BotResponse> {
    const path = `${roomPath(roomId)}/ephemeral-messages/actions`;
    return this.http.post(path, toWire({ ...action, buttonToken }), options);
  }

  /** Returns the shortcuts of all bots that the user may use. */
  shortcuts(options?: CallOptions): Promise<readonly Shortcut[]> {
    return this.http.list("/shortcuts", "shortcuts", options);
  }

  /** Runs a shortcut. A message shortcut sends that message to the bot. */
  runShortcut(botId: string, run: ShortcutRun, options?: CallOptions): Promise<void> {
    return this.http.post(`/bots/${encodeURIComponent(botId)}/shortcuts`, toWire(run), options);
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

  /** Returns the titles, statuses and prompts that bots have given one thread or the newest ones. */
  agentThreads(roomId: string, threadSeq?: number, options?: CallOptions): Promise<AgentThreads> {
    const query = threadSeq ? `?thread_seq=${threadSeq}` : "";
    return this.http.get(`${roomPath(roomId)}/agent-threads${query}`, options);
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

function interactionQuery(options?: PressOptions & MessageCallOptions): string {
  return withQuery("", {
    ask_confirmation: options?.askConfirmation ? "true" : undefined,
    tab_id: options?.tabId,
    message_id: options?.messageId,
  });
}
