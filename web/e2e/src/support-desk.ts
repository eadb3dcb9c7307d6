import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { HostApp } from "./host-app.js";
import { API_KEY, KodamaServer } from "./server.js";

export const EXAMPLE = join(import.meta.dirname, "../../../examples/support-desk");

/** Puts React in a script of its own, so that a test can leave it out of the download size. */
const VITE_CONFIG = `const groups = [{ name: "react-itself", test: /node_modules.(react|react-dom|scheduler)[/]/ }];
export default { build: { rolldownOptions: { output: { codeSplitting: { groups } } } } };`;

/** The support desk example, with the packed packages and a server of its own. */
export class SupportDesk {
  readonly app: HostApp;
  readonly server: KodamaServer;
  readonly #flags: readonly string[];

  private constructor(app: HostApp, server: KodamaServer, flags: readonly string[]) {
    this.app = app;
    this.server = server;
    this.#flags = flags;
  }

  static async start(...serverFlags: string[]): Promise<SupportDesk> {
    const flags = ["--backend.message-types=desk.appointment", ...serverFlags];
    const app = await HostApp.copy(EXAMPLE);
    const desk = new SupportDesk(app, await KodamaServer.start(...flags), flags);
    try {
      await app.install();
      await writeFile(join(app.folder, "vite.config.js"), VITE_CONFIG);
      await app.run("env", `VITE_KODAMA_URL=${desk.server.url}`, "npx", "vite", "build");
      await desk.startBackend();
      return desk;
    } catch (error) {
      await desk.close();
      throw error;
    }
  }

  startBackend(): Promise<void> {
    return this.app.start(["backend.ts"], { KODAMA_URL: this.server.url, KODAMA_KEY: API_KEY });
  }

  restartServer(): Promise<void> {
    return this.server.run(...this.#flags);
  }

  async close(): Promise<void> {
    await this.app.close();
    await this.server.close();
  }
}
