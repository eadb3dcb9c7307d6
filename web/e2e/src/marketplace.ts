import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { freePort } from "./ports.js";
import { API_KEY, BACKEND_SECRET, KodamaServer } from "./server.js";

export const EXAMPLE = join(import.meta.dirname, "../../../examples/marketplace");
const PACKAGES = ["client", "react"].map((name) =>
  join(import.meta.dirname, "../../packages", name),
);

/** The marketplace example outside the repository, with the packed packages and a server of its own. */
export class Marketplace {
  readonly folder: string;
  readonly url: string;
  readonly #port: number;
  #server: KodamaServer | undefined;
  #backend: ChildProcess | undefined;

  private constructor(folder: string, port: number) {
    this.folder = folder;
    this.#port = port;
    this.url = `http://127.0.0.1:${port}`;
  }

  static async create(): Promise<Marketplace> {
    return new Marketplace(await mkdtemp(join(tmpdir(), "marketplace-")), await freePort());
  }

  get server(): KodamaServer {
    return this.#server as KodamaServer;
  }

  /** Copies, installs and builds the example, and starts the server and the backend. */
  async start(): Promise<void> {
    const filter = (path: string) => !["node_modules", "dist"].includes(basename(path));
    await cp(EXAMPLE, this.folder, { recursive: true, filter });
    const archives = await this.run("npm", "pack", "--silent", ...PACKAGES);
    await this.run("npm", "pkg", "delete", "dependencies.@kodama/react");
    await this.run(
      "npm",
      "install",
      "--prefer-offline",
      ...archives
        .trim()
        .split("\n")
        .map((name) => `./${name}`),
    );
    await this.run("npx", "vite", "build");
    this.#server = await KodamaServer.start(...this.#flags());
    await this.startBackend();
  }

  /** Runs a program in the example's folder, and returns its output. */
  async run(program: string, ...args: string[]): Promise<string> {
    const env = { ...process.env, NODE_ENV: undefined };
    return (await promisify(execFile)(program, args, { cwd: this.folder, env })).stdout;
  }

  async startBackend(): Promise<void> {
    const env = {
      KODAMA_URL: this.server.url,
      KODAMA_KEY: API_KEY,
      KODAMA_BACKEND_SECRET: BACKEND_SECRET,
      PORT: `${this.#port}`,
    };
    const backend = spawn(process.execPath, ["backend.mjs"], {
      cwd: this.folder,
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#backend = backend;
    await new Promise((resolve, reject) => {
      backend.stdout.once("data", resolve);
      backend.once("exit", () => reject(new Error("The example's backend did not start.")));
    });
  }

  async stopBackend(): Promise<void> {
    if (this.#backend?.kill()) {
      await once(this.#backend, "exit");
    }
  }

  async restartServer(): Promise<void> {
    await this.server.run(...this.#flags());
  }

  async close(): Promise<void> {
    await this.stopBackend();
    await this.#server?.close();
    await rm(this.folder, { recursive: true, force: true });
  }

  #flags(): string[] {
    return [
      `--backend.check-url=${this.url}/chat-check`,
      "--backend.message-types=shop.offer",
      "--outbound.allowed-networks=127.0.0.1/32",
    ];
  }
}
