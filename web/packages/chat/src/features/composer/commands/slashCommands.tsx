import type { RoomCommand } from "@kodama/client";
import { describeError } from "@kodama/ui/requests";
import { matchesWithTypo } from "@kodama/ui/text";
import { type Command, type CommandContext, isAvailable } from "../../../commands/command";
import type { CommandSuggestion, SuggestedCommands } from "../../input/suggestions/commands";
import { runBotCommand } from "../../integrations/bots/runBotCommand";
import { commandNameIn } from "./commandName";
import { SendAsMessageDialog } from "./SendAsMessageDialog";

/**
 * The result of submitting text: a command ran or failed, the user keeps editing, or the text is an
 * ordinary message to send.
 */
export type Outcome = "done" | "kept" | "message" | { readonly failure: string };

/** The composer that the user is typing in. */
export interface Input extends CommandContext {
  /** Bots receive no commands from a thread. */
  readonly isThread: boolean;
  /** No command takes files. */
  readonly hasFiles: boolean;
}

interface Invocation extends CommandSuggestion {
  /** Undefined if the command cannot run in this composer or with this text. */
  readonly run: (() => Promise<unknown>) | undefined;
}

/** The slash commands of a room. A bot's command replaces the built-in command of the same name. */
export class SlashCommands implements SuggestedCommands {
  readonly #roomId: string;
  readonly #builtIn: readonly Command[];
  /** Undefined if the server did not list them. No command runs then, because any name may be a bot's. */
  readonly #ofBots: readonly RoomCommand[] | undefined;
  readonly #input: () => Input;

  private constructor(
    roomId: string,
    builtIn: readonly Command[],
    ofBots: readonly RoomCommand[] | undefined,
    input: () => Input,
  ) {
    this.#roomId = roomId;
    this.#builtIn = builtIn;
    this.#ofBots = ofBots;
    this.#input = input;
  }

  /** If the bots' commands cannot be loaded, those of `before` stay. */
  static async load(roomId: string, input: () => Input, before?: SlashCommands) {
    const { chat, load } = input();
    const [builtIn, ofBots] = await Promise.all([
      load(),
      chat.client.api.bots.commands(roomId).catch(() => (before ? before.#ofBots : undefined)),
    ]);
    return new SlashCommands(roomId, builtIn, ofBots, input);
  }

  get isComplete(): boolean {
    return this.#ofBots !== undefined;
  }

  /** Returns the usable commands whose names start with a prefix. */
  startingWith(prefix: string): readonly CommandSuggestion[] {
    const names = [
      ...(this.#ofBots ?? []).map(({ name }) => name),
      ...this.#builtIn.flatMap(({ slash }) => slash?.names[0] ?? []),
    ];
    return [...new Set(names.map(normalize))]
      .filter((name) => name.startsWith(normalize(prefix)))
      .flatMap((name) => this.#find(`/${name}`) ?? [])
      .filter(({ run }) => run);
  }

  /** Returns a status text if the content is a command. */
  statusOf(content: string, isRunning: boolean): string | undefined {
    const { t } = this.#input();
    const { name, hint = "", run } = this.#find(content) ?? {};
    const isBot = this.#ofBots?.some((command) => command.name === name);
    return (
      run &&
      (isRunning && isBot
        ? t("bots.asking")
        : t("commands.runs", { usage: `/${name} ${hint}`.trim() }))
    );
  }

  /** Runs a command. Asks before text that only looks like one is posted. */
  async run(content: string): Promise<Outcome> {
    const found = this.#find(content);
    if (found?.run) {
      try {
        return (await found.run()) === false ? "kept" : "done";
      } catch (cause) {
        return { failure: describeError(cause, this.#input().t) };
      }
    }
    const name = found?.name ?? commandNameIn(content);
    return name === undefined ? "message" : this.#confirm(name, found !== undefined);
  }

  async #confirm(name: string, exists: boolean): Promise<Outcome> {
    const { t, showDialog } = this.#input();
    const reason = this.isComplete
      ? t(exists ? "slash.unusable" : "slash.unknown", { name: `/${name}` })
      : t("slash.unloaded");
    const similar = this.startingWith("").find((other) => matchesWithTypo(other.name, name));
    let outcome: Outcome = "kept";
    await showDialog((close) => (
      <SendAsMessageDialog
        reason={reason}
        suggestion={exists ? undefined : similar?.name}
        onSend={() => {
          outcome = "message";
        }}
        onClose={close}
      />
    ));
    return outcome;
  }

  #find(content: string): Invocation | undefined {
    const input = this.#input();
    const mayRun = this.isComplete && !input.hasFiles;
    const [, word = "", rest = ""] = /^[/／](\S+)([\s\S]*)$/.exec(content) ?? [];
    // If two bots offer the same command, the server calls the first.
    const bot = this.#ofBots?.find(({ name }) => normalize(name) === normalize(word));
    if (bot) {
      const run = () => runBotCommand(input.chat, this.#roomId, bot, rest.trim());
      return { ...bot, run: mayRun && !input.isThread ? run : undefined };
    }
    // Japanese needs no space after the name.
    const name = /^[a-z]+(?=[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}])/iu.exec(word)?.[0] ?? word;
    const command = this.#builtIn.find(({ slash }) => slash?.names.includes(normalize(name)));
    const isShadowed = this.#ofBots?.some((other) => normalize(other.name) === normalize(name));
    if (!command?.slash || isShadowed) {
      return undefined;
    }
    const { names, usage } = command.slash;
    const argument = (word.slice(name.length) + rest).trim();
    const fits = mayRun && isAvailable(command, input) && (usage !== undefined || argument === "");
    return {
      name: names[0],
      ...(usage && { hint: usage(input.t) }),
      description: command.title(input.t),
      run: fits ? async () => command.run(input, argument) : undefined,
    };
  }
}

function normalize(name: string): string {
  return name.normalize("NFKC").toLowerCase();
}
