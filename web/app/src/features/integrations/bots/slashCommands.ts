import type { RoomCommand } from "@kodama/client";
import { tabId } from "../../../browser/tabId";
import type { Chat } from "../../../chat/chat";
import { currentTranslator } from "../../../i18n/i18n";
import { describeError } from "../../../requests/errors";
import { putCommandResponse } from "./commandResponses";

/**
 * The result of submitting text: a command ran or failed, or the text is an ordinary message to
 * send.
 */
export type Outcome = "done" | "message" | { readonly failure: string };

/** The slash commands that are available in a room. */
export class SlashCommands {
  readonly #chat: Chat;
  readonly #roomId: string;
  readonly #all: readonly RoomCommand[];

  constructor(chat: Chat, roomId: string, all: readonly RoomCommand[]) {
    this.#chat = chat;
    this.#roomId = roomId;
    this.#all = all;
  }

  /** Returns the commands whose names start with a prefix. */
  startingWith(requested: string): readonly RoomCommand[] {
    return this.#all.filter(({ name }) => name.toLowerCase().startsWith(requested.toLowerCase()));
  }

  /** Returns a status text if the content is a command. */
  response(content: string, isRunning: boolean): string | undefined {
    const t = currentTranslator();
    const { name, hint = "" } = this.#read(content).command ?? {};
    return (
      name &&
      (isRunning ? t("bots.asking") : t("commands.runs", { usage: `/${name} ${hint}`.trim() }))
    );
  }

  /** Runs a command and adds its ephemeral response to the conversation. */
  async run(content: string): Promise<Outcome> {
    const { command, text } = this.#read(content);
    if (!command) {
      return "message";
    }
    const { client, store } = this.#chat;
    try {
      const answer = await client.api.bots.run(this.#roomId, command.name, text, {
        tabId: tabId(),
      });
      if (answer.text && !answer.ephemeralId) {
        putCommandResponse(store, this.#roomId, {
          userId: command.userId,
          timestamp: new Date().toISOString(),
          command: `/${command.name} ${text}`.trim(),
          text: answer.text,
        });
      }
      return "done";
    } catch (cause) {
      return { failure: describeError(cause, currentTranslator()) };
    }
  }

  /** Parses a command. Text such as `/etc/hosts` matches none and is an ordinary message. */
  #read(content: string): { readonly command: RoomCommand | undefined; readonly text: string } {
    const [, requested = "", text = ""] = /^[/／](\S+)([\s\S]*)$/.exec(content) ?? [];
    const command = this.#all.find(({ name }) => name.toLowerCase() === requested.toLowerCase());
    return { command, text: text.trim() };
  }
}

export async function loadSlashCommands(chat: Chat, roomId: string): Promise<SlashCommands> {
  const commands = await chat.client.api.bots.commands(roomId);
  // If two bots offer the same command, the server calls the first.
  const byName = new Map(commands.toReversed().map((command) => [command.name, command]));
  return new SlashCommands(chat, roomId, [...byName.values()].reverse());
}
