import { once } from "node:events";
import { Agent, request } from "node:http";
import { json } from "node:stream/consumers";
import { DISPLAY_VARIABLES, startDisplay } from "./display.js";
import { Engine, type Script } from "./engine.js";
import type { Host } from "./host.js";

/** The host has its own network namespace, so this port is always free. */
const PORT = 4444;

/** One window of WebKitGTK, which shares its engine with Safari, controlled by W3C WebDriver. */
export class WebKit extends Engine {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 1 });
  #session = "/session";

  private constructor(host: Host) {
    super();
    this.#agent.createConnection = (_options, done) => {
      host.connect(PORT).then(
        (socket) => done?.(null, socket),
        (error) => done?.(error, undefined as never),
      );
      return undefined;
    };
  }

  /** Starts WebKit on a virtual display. Both stop with the host. */
  static async launch(host: Host): Promise<WebKit> {
    await startDisplay(host);
    await host.serve(
      PORT,
      // The PID namespace ends the browser's processes together with the driver.
      ..."unshare --pid --mount-proc --kill-child env".split(" "),
      ...DISPLAY_VARIABLES,
      ..."DBUS_SESSION_BUS_ADDRESS=disabled: NO_AT_BRIDGE=1 WEBKIT_DISABLE_COMPOSITING_MODE=1".split(
        " ",
      ),
      ...["LC_ALL=C.UTF-8", "WebKitWebDriver", `--port=${PORT}`],
    );
    const webKit = new WebKit(host);
    const { sessionId } = await webKit.#send<{ sessionId: string }>("", { capabilities: {} });
    webKit.#session += `/${sessionId}`;
    return webKit;
  }

  goto(url: string): Promise<void> {
    return this.#send("/url", { url });
  }

  evaluate<A, R>(script: Script<A, R>, argument?: A): Promise<Awaited<R>> {
    return this.#send("/execute/sync", {
      script: `return (${script})(${JSON.stringify(argument)})`,
      args: [],
    });
  }

  protected perform(source: object): Promise<unknown> {
    return this.#send("/actions", { actions: [source] });
  }

  async #send<T>(command: string, body: object): Promise<T> {
    const url = `http://127.0.0.1:${PORT}${this.#session}${command}`;
    const sent = request(url, { method: "POST", agent: this.#agent }).end(JSON.stringify(body));
    const [response] = await once(sent, "response");
    const { value } = (await json(response)) as { value: T };
    if (response.statusCode !== 200) {
      throw new Error(`POST ${url} failed: ${JSON.stringify(value)}`);
    }
    return value;
  }
}
