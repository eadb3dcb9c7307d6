import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect, type Server, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { eventually } from "../test.js";

/** Debian installs `nft` in `/usr/sbin`, which is not on an ordinary user's `PATH`. */
const env = { ...process.env, PATH: `${process.env["PATH"]}:/usr/sbin` };
const TIMEOUT_MS = 60_000;
const MAX_LOG_CHARS = 4_000;

/**
 * A simulated machine: an unnamed network namespace, which exists only while its processes run. It
 * belongs to a user namespace that has no privileges over the real machine's network.
 */
export class Host {
  /** The process that keeps the namespace alive. `ip` accepts it as the namespace's name. */
  readonly pid: number;
  /** A temporary directory for this host's files. */
  readonly folder: string;
  readonly #processes = new Set<ChildProcess>();
  #proxy: Server | undefined;

  private constructor(holder: ChildProcess, folder: string) {
    this.pid = holder.pid as number;
    this.folder = folder;
    this.#track(holder);
  }

  /** @param sibling a host whose user namespace the new one shares, so that they can be linked */
  static async create(sibling?: Host): Promise<Host> {
    const unshare = sibling ? [...sibling.enter, "unshare"] : ["unshare", "--map-root-user"];
    // `cat` exits when its input closes, that is, with the test process.
    const hold = "ip link set lo up && echo created && exec cat";
    const holder = spawn("env", [...unshare, "--net", "sh", "-c", hold], { env });
    const log = recordOutput(holder);
    await new Promise((resolve, reject) => {
      holder.stdout.once("data", resolve);
      holder.once("close", () => reject(new Error(`Cannot create a network namespace: ${log()}`)));
    });
    return new Host(holder, await mkdtemp(join(tmpdir(), "kodama-host-")));
  }

  /** Creates a host that can reach only the server with this loopback URL. */
  static async isolated(url: string): Promise<Host> {
    const host = await Host.create();
    const port = Number(new URL(url).port);
    host.#proxy = await host.listen(port);
    host.#proxy.on("connection", (socket) => splice(socket, connect(port, "127.0.0.1")));
    return host;
  }

  /** The command prefix that runs a program on this host, at most as long as its parent runs. */
  get enter(): readonly string[] {
    const namespaces = [`--target=${this.pid}`, "--user", "--net", "--preserve-credentials"];
    return ["nsenter", ...namespaces, "setpriv", "--pdeathsig=KILL"];
  }

  /** Runs a shell script and returns its output. Throws at the first command that fails. */
  async run(script: string): Promise<string> {
    const command = [...this.enter, "sh", "-ec", script];
    return (await promisify(execFile)("env", command, { env, timeout: TIMEOUT_MS })).stdout;
  }

  /** Starts a program, which stops with the host. The returned function returns its latest output. */
  start(...command: string[]): () => string {
    const options = { env: { ...env, HOME: this.folder, TMPDIR: this.folder } };
    return recordOutput(this.#track(spawn("env", [...this.enter, ...command], options)));
  }

  /** Starts a server and waits until it has bound the TCP or UDP port. It stops with the host. */
  async serve(port: number, ...command: string[]): Promise<void> {
    const log = this.start(...command);
    await eventually(async () => {
      if (!(await this.run(`ss --no-header --numeric --listening --tcp --udp sport = ${port}`))) {
        throw new Error(`No server is listening on port ${port}:\n${log()}`);
      }
    });
  }

  /**
   * Writes a script that runs the executable on this host, and returns the script's path.
   *
   * @param prefix a command that runs the executable, such as `env`
   */
  async launcher(executable: string, prefix: readonly string[] = []): Promise<string> {
    const file = join(this.folder, basename(executable));
    const command = [...this.enter, ...prefix, executable].map((word) => `'${word}'`);
    const script = `#!/bin/sh\nexec ${command.join(" ")} "$@"\n`;
    await writeFile(file, script, { mode: 0o755 });
    return file;
  }

  /** Returns a server of the test process that accepts connections to this host's TCP port. */
  listen(port: number): Promise<Server> {
    return this.#openSocket(`net.createServer().listen(${port}, "0.0.0.0", send)`);
  }

  /** Connects the test process to a TCP port on this host's loopback interface. */
  connect(port: number): Promise<Socket> {
    return this.#openSocket(`net.connect(${port}, "127.0.0.1", send)`);
  }

  async close(): Promise<void> {
    this.#proxy?.close();
    await Promise.all(
      [...this.#processes].map((child) => {
        child.kill("SIGKILL");
        return once(child, "exit");
      }),
    );
    await rm(this.folder, { recursive: true, force: true, maxRetries: 20 });
  }

  /** Has a child process open a socket and pass it back. A socket stays in its first namespace. */
  async #openSocket<T>(expression: string): Promise<T> {
    const script = `function send() { process.send("", this, () => process.exit()); } ${expression}`;
    const child = spawn("env", [...this.enter, process.execPath, "--eval", script], {
      stdio: ["ignore", "ignore", "pipe", "ipc"],
    });
    const log = recordOutput(child);
    const socket = once(child, "message");
    const [status] = await once(child, "close");
    if (status !== 0) {
      throw new Error(`Cannot open a socket in the namespace: ${log()}`);
    }
    return (await socket)[1];
  }

  #track(child: ChildProcess): ChildProcess {
    this.#processes.add(child);
    return child.once("exit", () => this.#processes.delete(child));
  }
}

/** Copies data between two sockets until one of them closes. */
export function splice(a: Socket, b: Socket): void {
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    from
      .setNoDelay()
      .on("error", () => to.destroy())
      .on("close", () => to.destroySoon())
      .pipe(to);
  }
}

/** Returns a function that returns the end of what the process has printed so far. */
function recordOutput(child: ChildProcess): () => string {
  let log = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on("data", (chunk) => {
      log = `${log}${chunk}`.slice(-MAX_LOG_CHARS);
    });
  }
  return () => log;
}
