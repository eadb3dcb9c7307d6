import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { freePort } from "./ports.js";
import { eventually } from "./test.js";

const PACKAGES = ["client", "react"].map((name) =>
  join(import.meta.dirname, "../../packages", name),
);
const GENERATED = /^(node_modules|dist|package-lock\.json)$|\.tgz$/;

/** A copy of an application outside the repository, which installs the packed packages. */
export class HostApp {
  readonly folder: string;
  readonly port: number;
  readonly url: string;
  #process: ChildProcess | undefined;

  private constructor(folder: string, port: number) {
    this.folder = folder;
    this.port = port;
    this.url = `http://127.0.0.1:${port}`;
  }

  static async copy(source: string): Promise<HostApp> {
    const folder = await mkdtemp(join(tmpdir(), "host-app-"));
    await cp(source, folder, {
      recursive: true,
      filter: (path) => !GENERATED.test(basename(path)),
    });
    return new HostApp(folder, await freePort());
  }

  /** Installs the application's dependencies, Kodama's packages as last built, and further ones. */
  async install(...packages: string[]): Promise<void> {
    const packed = await this.run("npm", "pack", "--silent", "--ignore-scripts", ...PACKAGES);
    const archives = packed.trim().split("\n");
    await this.run(
      ...["npm", "install", "--prefer-offline", "--no-audit"],
      ...archives.map((name) => `./${name}`),
      ...packages,
    );
  }

  /** Runs a program in the application's folder, and returns its output. */
  async run(...[program = "", ...args]: string[]): Promise<string> {
    try {
      return (await promisify(execFile)(program, args, this.#options())).stdout;
    } catch (error) {
      // Compilers write their errors to standard output.
      throw new Error(`${error}\n${(error as { stdout?: string }).stdout}`);
    }
  }

  /** Starts a Node.js program that listens on `PORT`, and waits until it responds. */
  async start(args: readonly string[], env: Record<string, string> = {}): Promise<void> {
    const options = this.#options({ PORT: `${this.port}`, ...env });
    this.#process = spawn(process.execPath, args, {
      ...options,
      stdio: ["ignore", "ignore", "inherit"],
    });
    await eventually(() => fetch(this.url, { method: "HEAD" }));
  }

  /** Serves the output of `vite build`. */
  preview(): Promise<void> {
    const address = ["--host", "127.0.0.1", "--port", `${this.port}`, "--strictPort"];
    return this.start(["node_modules/vite/bin/vite.js", "preview", ...address]);
  }

  async stop(): Promise<void> {
    if (this.#process?.kill()) {
      await once(this.#process, "exit");
    }
  }

  async close(): Promise<void> {
    await this.stop();
    await rm(this.folder, { recursive: true, force: true });
  }

  #options(env: Record<string, string> = {}) {
    const isolated = { NODE_ENV: undefined, NEXT_TELEMETRY_DISABLED: "1" };
    return { cwd: this.folder, env: { ...process.env, ...isolated, ...env } };
  }
}
