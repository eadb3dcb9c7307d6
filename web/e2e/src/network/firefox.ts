import { on, once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import WebSocket from "ws";
import { eventually } from "../test.js";
import { Engine, type Script } from "./engine.js";
import type { Host } from "./host.js";

const PORT = 9222;
const TIMEOUT_MS = 60_000;
/** Synthetic devices without a prompt. The autoplay policy and ICE keep their defaults. */
const PREFERENCES = `
user_pref("media.navigator.streams.fake", true);
user_pref("media.navigator.permission.disabled", true);
// Reports a mouse (fine pointer and hover), which a headless Firefox lacks.
user_pref("ui.primaryPointerCapabilities", 6);
user_pref("ui.allPointerCapabilities", 6);
`;
/** A synthetic output device. Without one, an audio element fails when it plays. */
const SPEAKER = 'user_pref("media.cubeb.force_mock_context", true);';

type ScriptResult =
  | { type: "success"; result: { value: string } }
  | { type: "exception"; exceptionDetails: { text: string } };

/**
 * One tab of Firefox ESR, controlled by WebDriver BiDi. Playwright sends commands that Firefox ESR
 * does not know.
 */
export class Firefox extends Engine {
  readonly #socket: WebSocket;
  #context = "";
  #lastId = 0;

  private constructor(socket: WebSocket) {
    super();
    this.#socket = socket;
  }

  /** Starts Firefox with a fresh profile. It stops with the host. */
  static async launch(host: Host, { hasSpeaker = false } = {}): Promise<Firefox> {
    await writeFile(join(host.folder, "user.js"), PREFERENCES + (hasSpeaker ? SPEAKER : ""));
    await host.serve(
      PORT,
      ...["firefox-esr", "--headless", "--profile", host.folder, `--remote-debugging-port=${PORT}`],
    );
    // The port opens before the BiDi endpoint exists.
    const socket = await eventually(async () => {
      const connection = await host.connect(PORT);
      const opening = new WebSocket(`ws://127.0.0.1:${PORT}/session`, {
        createConnection: () => connection,
      });
      await once(opening, "open");
      return opening;
    });
    const firefox = new Firefox(socket);
    await firefox.#send("session.new", { capabilities: {} });
    const tab = await firefox.#send<{ context: string }>("browsingContext.create", { type: "tab" });
    firefox.#context = tab.context;
    return firefox;
  }

  async goto(url: string): Promise<void> {
    await this.#send("browsingContext.navigate", { context: this.#context, url, wait: "complete" });
  }

  async evaluate<A, R>(script: Script<A, R>, argument?: A): Promise<Awaited<R>> {
    const outcome = await this.#send<ScriptResult>("script.callFunction", {
      functionDeclaration: `async () => JSON.stringify([await (${script})(${JSON.stringify(argument)})])`,
      target: { context: this.#context },
      awaitPromise: true,
    });
    if (outcome.type === "exception") {
      throw new Error(outcome.exceptionDetails.text);
    }
    return JSON.parse(outcome.result.value)[0];
  }

  /** Waits for an enabled button with this accessible name, and activates it as a user gesture. */
  async click(name: string): Promise<void> {
    await eventually(async () => {
      const { nodes } = await this.#send<{ nodes: object[] }>("browsingContext.locateNodes", {
        context: this.#context,
        locator: { type: "accessibility", value: { role: "button", name } },
      });
      const outcome = await this.#send<ScriptResult>("script.callFunction", {
        functionDeclaration:
          '(...all) => all.find((b) => b.isConnected && !b.matches(":disabled, [aria-disabled=true]")).click()',
        arguments: nodes,
        target: { context: this.#context },
        awaitPromise: false,
        userActivation: true,
      });
      if (outcome.type === "exception") {
        throw new Error(`Firefox shows no enabled button "${name}"`);
      }
    });
  }

  protected perform(source: object): Promise<unknown> {
    return this.#send("input.performActions", { context: this.#context, actions: [source] });
  }

  async #send<T>(method: string, params: object): Promise<T> {
    const id = ++this.#lastId;
    this.#socket.send(JSON.stringify({ id, method, params }));
    const options = { close: ["close"], signal: AbortSignal.timeout(TIMEOUT_MS) };
    for await (const [data] of on(this.#socket, "message", options)) {
      const response = JSON.parse(String(data));
      if (response.id === id) {
        if (response.type === "error") {
          throw new Error(`${method} failed: ${response.error}: ${response.message}`);
        }
        return response.result;
      }
    }
    throw new Error(`Firefox closed the connection during ${method}`);
  }
}
