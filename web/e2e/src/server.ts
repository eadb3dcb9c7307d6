import { type ChildProcess, execFile, spawn, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { mkdtemp, open, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import { freePort } from "./ports.js";

export const JAR = join(import.meta.dirname, "../../../server/target/kodama.jar");
const ARCHIVE = join(JAR, "../kodama.jsa");
const AOT_CACHE = process.env["TEST_AOT_CACHE"];
const START_MS = 180_000;
const STOP_MS = 30_000;

const DEADLINES = join(
  import.meta.dirname,
  "../../../testing/src/main/resources/test-server.properties",
);

/** The settings of every test server and cluster, as `name=value`. */
export const SETTINGS = [
  ...(readFileSync(DEADLINES, "utf8").match(/^[^#\s].*/gm) ?? []),
  // Tests share one address and act faster than users.
  "limits.logins-per-minute=100000",
  "limits.logins-burst=100000",
  "limits.messages-per-second=1000000",
  "limits.messages-burst=1000000",
  // A stopping server does not wait for its clients to move to another one.
  "gateway.drain=0s",
];

export const JVM_OPTIONS = [
  // The processes live only for minutes, so they skip the optimizing JIT compiler.
  "-XX:TieredStopAtLevel=1",
  "-XX:+UseSerialGC",
  // Classes load without full collections and without verification.
  "-XX:MetaspaceSize=128m",
  "-XX:+UnlockDiagnosticVMOptions",
  "-XX:-BytecodeVerificationRemote",
  "-Dkodama.test.preview-seconds=60",
  "-Dkodama.test.password-memory-kib=64",
  // Compares each hit of the history cache with the store.
  "-ea:io.kodama.core.api.history...",
];

/** The arguments of `java` that come before a Kodama command. */
export const JAR_ARGS = [
  ...JVM_OPTIONS,
  ...["--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"],
  // The classes of an earlier run speed up startup.
  AOT_CACHE ? `-XX:AOTCache=${AOT_CACHE}` : `-XX:SharedArchiveFile=${ARCHIVE}`,
  ...["-XX:+UseCompactObjectHeaders", "-Xlog:aot*=off", "-Xlog:cds=off", "-Xlog:cds+dynamic=off"],
  ...["-jar", JAR],
];

/** The API key of every server that the tests start. */
export const API_KEY = "a key for the browser tests";

/** The secret that every server shares with coturn. It has no effect without TURN URLs. */
export const TURN_SECRET = "a-turn-secret-for-the-browser-tests";
export const TURN_PASSWORD = "a-static-turn-password";

/** Signs the requests to an application's backend. It has no effect without a backend URL. */
export const BACKEND_SECRET = `whsec_${btoa("a secret for the browser tests")}`;

const SECRETS = {
  KODAMA_BACKEND_SECRET: BACKEND_SECRET,
  KODAMA_API_KEY: API_KEY,
  KODAMA_CALLS_TURN_SECRET: TURN_SECRET,
  KODAMA_CALLS_TURN_PASSWORD: TURN_PASSWORD,
};

/** A single-process Kodama server on a free port, with its data in a temporary directory. */
export class KodamaServer {
  readonly url: string;
  readonly dataDirectory: string;
  readonly #port: number;
  readonly #folder: string;
  #process: ChildProcess | undefined;

  private constructor(port: number, folder: string) {
    this.#port = port;
    this.#folder = folder;
    this.dataDirectory = join(folder, "data");
    this.url = `http://127.0.0.1:${port}`;
  }

  /**
   * Starts a server without users. If `TEST_DATA_TEMPLATE` is set, the data is a copy of that
   * directory, which saves `initdb` and the migrations. The first call creates it if necessary.
   *
   * @param flags additional flags for `kodama run`, in which `{url}` is the server's address
   */
  static async start(...flags: string[]): Promise<KodamaServer> {
    const template = process.env["TEST_DATA_TEMPLATE"];
    if (template && !existsSync(template)) {
      await KodamaServer.#createTemplate(template);
    }
    return KodamaServer.#start(template, flags);
  }

  static async #createTemplate(template: string): Promise<void> {
    const server = await KodamaServer.#start(undefined, []);
    try {
      await server.#end("SIGTERM");
      await rename(server.dataDirectory, template);
    } catch (error) {
      // Another worker may have created it in the meantime.
      if (!existsSync(template)) {
        throw error;
      }
    } finally {
      await server.close();
    }
  }

  static async #start(template: string | undefined, flags: string[]): Promise<KodamaServer> {
    if (!existsSync(JAR)) {
      throw new Error("server/target/kodama.jar is missing: run ./kodama build first");
    }
    const folder = await mkdtemp(join(tmpdir(), "kodama-e2e-"));
    const server = new KodamaServer(await freePort(), folder);
    try {
      if (template) {
        await promisify(execFile)("cp", ["-Rp", template, server.dataDirectory]);
      }
      await server.run(...flags);
    } catch (error) {
      await server.close();
      throw error;
    }
    return server;
  }

  /** Starts the process with the existing data and waits until it is ready. */
  async run(...flags: string[]): Promise<void> {
    const log = await open(join(this.#folder, "server.log"), "a");
    const settings = SETTINGS.map((setting) => `--${setting}`).filter(
      (setting) => !flags.some((flag) => flag.split("=")[0] === setting.split("=")[0]),
    );
    const started = spawn(
      java(),
      [
        ...JAR_ARGS,
        ...["run", "--port", String(this.#port), "--http.host", "127.0.0.1"],
        ...["--data", this.dataDirectory, ...settings],
        ...flags.map((flag) => flag.replace("{url}", this.url)),
      ],
      { stdio: ["ignore", log.fd, log.fd], env: { ...process.env, ...SECRETS } },
    );
    this.#process = started;
    await log.close();
    const until = Date.now() + START_MS;
    while (!(await this.#ready())) {
      if (hasEnded(started) || Date.now() > until) {
        throw new Error(`The server did not become ready:\n${this.#log()}`);
      }
      await pause(100);
    }
  }

  /** Returns the fragment of the setup link in the log of a server without an administrator. */
  async setupFragment(): Promise<string> {
    const find = () => /#setup=\w+(?=\W)/.exec(this.#log())?.[0];
    const until = Date.now() + START_MS;
    while (find() === undefined && Date.now() < until) {
      await pause(100);
    }
    return find() ?? "";
  }

  /** Runs a command such as `backup` on the server's data directory. */
  async command(...args: string[]): Promise<void> {
    await promisify(execFile)(java(), [...JAR_ARGS, ...args, "--data", this.dataDirectory]);
  }

  /** Stops the process, replaces its data with a backup, and starts it again. */
  async restore(backup: string): Promise<void> {
    await this.#end("SIGTERM");
    await rm(this.dataDirectory, { recursive: true });
    await this.command("restore", backup);
    await this.run();
  }

  /** Kills the process to simulate a crash. */
  async kill(): Promise<void> {
    await this.#end("SIGKILL");
  }

  /** Stops the process gracefully and removes its data. */
  async close(): Promise<void> {
    try {
      await this.#end("SIGTERM");
    } finally {
      await rm(this.#folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
    }
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const ending = this.#process;
    this.#process = undefined;
    if (ending === undefined || hasEnded(ending)) {
      return;
    }
    const ended = new Promise<void>((resolve) => ending.once("exit", () => resolve()));
    ending.kill(signal);
    const force = setTimeout(() => ending.kill("SIGKILL"), STOP_MS);
    await ended;
    clearTimeout(force);
  }

  async #ready(): Promise<boolean> {
    try {
      return (await fetch(`${this.url}/health/ready`)).ok;
    } catch {
      return false; // Not listening yet.
    }
  }

  #log(): string {
    return readFileSync(join(this.#folder, "server.log"), "utf8").slice(-4_000);
  }
}

let jdk: string | undefined;

/** Returns the Java executable that `./kodama` uses. */
export function java(): string {
  const programs = join(import.meta.dirname, "../../../scripts/programs");
  jdk ??= spawnSync(programs, ["path", "jdk"], { encoding: "utf8" }).stdout.trim();
  if (jdk === "") {
    throw new Error("JDK 25 was not found. Run ./kodama build, which installs it.");
  }
  return join(jdk, "bin/java");
}

function hasEnded(process: ChildProcess): boolean {
  return process.exitCode !== null || process.signalCode !== null;
}
