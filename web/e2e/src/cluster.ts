import { execFile, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, open, readFile, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import { JAR, java, LIMITS, NO_DRAIN } from "./server.js";

const LAUNCHER = join(import.meta.dirname, "../../../deploy/local/target/kodama-local.jar");
/** A fixed path, so that the next run finds and stops what a killed run left behind. */
const FOLDER = join(import.meta.dirname, "../target/cluster");
const START_TIMEOUT_MS = 300_000;
/** The processes live only for minutes, so they skip the optimizing JIT compiler. */
const ENVIRONMENT = {
  ...process.env,
  JDK_JAVA_OPTIONS: `${process.env["JDK_JAVA_OPTIONS"] ?? ""} -XX:TieredStopAtLevel=1`,
};
/** The offsets from the base port that a cluster uses. */
const PORTS = [0, 1, 10, 11, 30, 50, 70, 71, 72, 80, 90];
const MAX_ATTEMPTS = 50;

interface ClusterNode {
  readonly name: string;
  readonly pid: number | null;
  readonly ready: boolean;
}

interface Status {
  readonly ui: string;
  readonly parts: readonly ClusterNode[];
}

/**
 * A multi-process cluster on free local ports: two gateways, a worker and an API server behind
 * Nginx, with RabbitMQ, Redis and PostgreSQL.
 */
export class KodamaCluster {
  /** The URL of Nginx, which serves the web app. */
  readonly url: string;

  private constructor(url: string) {
    this.url = url;
  }

  static async start(): Promise<KodamaCluster> {
    for (const jar of [JAR, LAUNCHER]) {
      if (!existsSync(jar)) {
        throw new Error(`${jar} is missing: run ./kodama build first`);
      }
    }
    await stopCluster();
    await mkdir(FOLDER, { recursive: true });
    const base = await freeBase();
    const sizes = ["--gateways=2", "--workers=1", "--apis=1"];
    const settings = [...LIMITS, NO_DRAIN].map((flag) => `--set=${flag.replace("--", "")}`);
    try {
      await command("up", `--port-base=${base}`, ...sizes, ...settings);
      return new KodamaCluster((await status()).ui);
    } catch (error) {
      const silent = await threadDumps();
      await stopCluster();
      throw new Error(`The cluster did not come up. ${silent}`, { cause: error });
    }
  }

  /** Kills one process to simulate a crash. */
  async kill(name: string): Promise<void> {
    const pid = (await status()).parts.find((part) => part.name === name)?.pid;
    if (pid == null) {
      throw new Error(`${name} does not run`);
    }
    process.kill(pid, "SIGKILL");
  }

  /** Restarts all stopped processes and waits until they respond. */
  async heal(): Promise<void> {
    await command("up");
  }

  /** Stops everything and removes its data. */
  async close(): Promise<void> {
    await stopCluster();
  }
}

async function stopCluster(): Promise<void> {
  if (existsSync(join(FOLDER, "plan.json"))) {
    await command("down");
  }
  await rm(FOLDER, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
}

/** Runs `./kodama cluster …` without building first. Throws with its output on failure. */
async function command(...words: readonly string[]): Promise<void> {
  const file = join(FOLDER, "command.log");
  const log = await open(file, "w");
  // Log to a file, because the started processes outlive the command and would keep a pipe open.
  const running = spawn(java(), ["-jar", LAUNCHER, "cluster", ...words, ...LOCATION_ARGS], {
    stdio: ["ignore", log.fd, log.fd],
    env: ENVIRONMENT,
    timeout: START_TIMEOUT_MS,
  });
  await log.close();
  const code = await new Promise<number | null>((resolve, reject) => {
    running.once("error", reject);
    running.once("exit", resolve);
  });
  if (code !== 0) {
    throw new Error(`cluster ${words[0]} ended with ${code}:\n${await readFile(file, "utf8")}`);
  }
}

/** Returns the main thread's stack of each process that runs but does not respond. */
async function threadDumps(): Promise<string> {
  const silent = (await status()).parts.filter((part) => part.pid !== null && !part.ready);
  for (const { pid } of silent) {
    process.kill(pid as number, "SIGQUIT"); // The JVM writes a thread dump to its log and continues.
  }
  await pause(1_000);
  const logs = silent.map(async ({ name }) => {
    const log = await readFile(join(FOLDER, name, `${name}.log`), "utf8");
    const main = /"main".*?\n\n/s.exec(log)?.[0] ?? log.slice(-1_000);
    return `${name} does not answer:\n${main}`;
  });
  return (await Promise.all(logs)).join("\n");
}

const LOCATION_ARGS = [`--data=${FOLDER}`, `--jar=${JAR}`];

async function status(): Promise<Status> {
  const words = ["-jar", LAUNCHER, "cluster", "status", "--json", ...LOCATION_ARGS];
  // The command exits with 1 while a process is down, but still prints the status.
  const { stdout } = await promisify(execFile)(java(), words, { env: ENVIRONMENT }).catch(
    (error: { readonly stdout: string }) => error,
  );
  return JSON.parse(stdout) as Status;
}

/** Finds a base port for which all of a cluster's ports are free, below the ephemeral range. */
async function freeBase(): Promise<number> {
  for (let i = 0; i < MAX_ATTEMPTS; i++) {
    const base = 20_000 + 100 * Math.floor(Math.random() * 120);
    const free = await Promise.all(PORTS.map((offset) => isFree(base + offset)));
    if (!free.includes(false)) {
      return base;
    }
  }
  throw new Error("no free ports for a cluster");
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once("error", () => resolve(false));
    probe.listen(port, "127.0.0.1", () => probe.close(() => resolve(true)));
  });
}
