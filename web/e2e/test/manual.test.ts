import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { JAR_ARGS, java, KodamaServer } from "../src/server.js";
import { expect, test } from "../src/test.js";

const ROOT = join(import.meta.dirname, "../../..");

let server: KodamaServer;

test.beforeAll(async () => {
  server = await KodamaServer.start();
});
test.afterAll(async () => {
  await server?.close();
});

/** Runs the shell blocks of pages in one shell, against the test server, and returns the output. */
async function runCommandsOf(...pages: string[]): Promise<string> {
  const text = pages.map((page) => readFileSync(join(ROOT, "docs", page), "utf8")).join("\n");
  const blocks = text.matchAll(/^ *```sh\n(.*?)^ *```/gms);
  const script = [...blocks]
    .map(([, commands]) => commands)
    .join("\n")
    .replaceAll("http://localhost:8080", server.url)
    // The launcher would rebuild the jar that other tests are running.
    .replaceAll("./kodama ", '"$@" ');
  const args = ["-euo", "pipefail", "-c", script, "bash", java(), ...JAR_ARGS];
  const { stdout } = await promisify(execFile)("bash", args, {
    cwd: ROOT,
    env: { ...process.env, KODAMA_DATA_DIR: server.dataDirectory },
  });
  return stdout;
}

test("the commands of the API quick start and the pages that continue it work", async () => {
  const output = await runCommandsOf(
    "develop/quick-start.md",
    "develop/tasks-and-notes.md",
    "develop/slack.md",
  );

  expect(output).toContain("1 Hello from curl\n2 Hello from the WebSocket\n");
  expect(output).toContain("Book the room\ndone\napproved\n# Agenda\n- [x] Budget\n2 versions\n");
  expect(output).toContain('"user":"ops-bot"');
});

test("the commands of the embedding guide work", async () => {
  const output = await runCommandsOf("develop/embedding.md");

  expect(output).toContain("\nOrder 4711\n");
});
