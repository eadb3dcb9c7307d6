import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Bot, BotKeys, Message } from "@kodama/client";
import { webApi } from "@slack/bolt";
import type { Account } from "./accounts.js";
import { freePort } from "./ports.js";
import { expect } from "./test.js";

const EXAMPLE = join(import.meta.dirname, "../../../examples/slack/app.mjs");

export const TRANSPORTS = ["HTTP", "Socket Mode"] as const;
export type Transport = (typeof TRANSPORTS)[number];

/** A bot account, and the process that runs the example in examples/slack with it. */
export class BoltBot {
  readonly account: Bot & BotKeys;
  readonly #apiUrl: string;
  /** Undefined in Socket Mode. */
  readonly #port: number | undefined;
  #process: ChildProcess | undefined;

  private constructor(account: Bot & BotKeys, url: string, port: number | undefined) {
    this.account = account;
    this.#apiUrl = `${url}/slack/api/`;
    this.#port = port;
  }

  /** Creates the account without starting the process. */
  static async create(url: string, admin: Account, transport: Transport): Promise<BoltBot> {
    const port = transport === "HTTP" ? await freePort() : undefined;
    const account = await admin.api.admin.bots.add({
      username: `bolt${randomUUID().slice(0, 8)}`,
      displayName: "Bolt",
      protocol: "slack",
      url: port === undefined ? undefined : `http://127.0.0.1:${port}/slack/events`,
      commands: [{ name: "deploy" }, { name: "incident" }, { name: "transcript" }],
      features: { homeTab: true },
    });
    return new BoltBot(account, url, port);
  }

  /** Starts the process and waits until it listens or is connected. */
  start(): Promise<void> {
    const { token, secret } = this.account;
    const transport =
      this.#port === undefined
        ? { SLACK_APP_TOKEN: `xapp-${token}` }
        : { SLACK_SIGNING_SECRET: secret, PORT: String(this.#port) };
    // A script on standard input imports from the working directory, where Bolt is installed.
    const child = spawn(process.execPath, ["--input-type=module"], {
      cwd: import.meta.dirname,
      env: { SLACK_API_URL: this.#apiUrl, SLACK_BOT_TOKEN: `xoxb-${token}`, ...transport },
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.#process = child;
    child.stdin.end(readFileSync(EXAMPLE));
    return new Promise((resolve, reject) => {
      child.stdout.on("data", (output) => String(output).includes("is running") && resolve());
      child.once("exit", (code) => reject(new Error(`The bot exited with status ${code}`)));
    });
  }

  async stop(): Promise<void> {
    if (this.#process?.kill()) {
      await once(this.#process, "exit");
    }
  }

  /** Returns a Web API client with the bot's token. It fails instead of retrying. */
  client(): webApi.WebClient {
    return new webApi.WebClient(`xoxb-${this.account.token}`, {
      slackApiUrl: this.#apiUrl,
      retryConfig: { retries: 0 },
    });
  }

  /** Creates a room for a user and this bot. */
  async roomWith(user: Account): Promise<BotRoom> {
    const memberIds = [this.account.userId];
    const { roomId } = await user.api.createRoom({ roomType: "group", name: "Ops", memberIds });
    return new BotRoom(roomId, user, this.account);
  }
}

/** A user's view of a room that has a bot. */
export class BotRoom {
  readonly id: string;
  readonly #user: Account;
  readonly #bot: Bot;

  constructor(id: string, user: Account, bot: Bot) {
    this.id = id;
    this.#user = user;
    this.#bot = bot;
  }

  /** Sends a message and returns its sequence number. */
  async send(content: string): Promise<number> {
    const clientId = randomUUID();
    await this.#user.api.sendMessage(this.id, { clientId, content });
    return (await this.#waitFor({ clientId })).seq;
  }

  mentionBot(): Promise<number> {
    return this.send(`@${this.#bot.username} hello`);
  }

  /** Waits for a message of the bot that has these fields. */
  botMessage(fields: Partial<Message>): Promise<Message> {
    return this.#waitFor({ userId: this.#bot.userId, ...fields });
  }

  async #waitFor(fields: Partial<Message>): Promise<Message> {
    const expected = expect.objectContaining(fields);
    const history = async () => (await this.#user.api.messages(this.id)).messages;
    await expect.poll(history).toContainEqual(expected);
    return (await history()).find((message) => expected["asymmetricMatch"](message)) as Message;
  }
}
