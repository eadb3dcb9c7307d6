// Shared setup for the examples: a Kodama server, and a page that signs in each visitor as a new
// user.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };

/** Uses your server (KODAMA_URL, KODAMA_KEY), or starts a temporary one for the example. */
async function server() {
  if (process.env.KODAMA_URL) {
    return { url: process.env.KODAMA_URL, key: process.env.KODAMA_KEY };
  }
  const key = `kdm_${randomUUID().replaceAll("-", "")}`;
  const data = mkdtempSync(join(tmpdir(), "kodama-example-"));
  const port = await freePort();
  const command = new URL("../../kodama", import.meta.url).pathname;
  const flags = ["run", "--data", data, "--host", "127.0.0.1", "--port", `${port}`];
  const env = { ...process.env, KODAMA_API_KEY: key };
  run(command, flags, { env, stdio: ["ignore", "ignore", "inherit"] }, () => rmSync(data, { recursive: true, force: true, maxRetries: 20 }));
  const url = `http://127.0.0.1:${port}`;
  while (!(await fetch(`${url}/health/ready`).catch(() => undefined))?.ok) {
    await pause(200);
  }
  return { url, key };
}

const running = new Set();

/** Runs a child process. When either process exits, the other stops too. */
export function run(command, flags, options, after = () => {}) {
  const child = spawn(command, flags, { stdio: ["ignore", "inherit", "inherit"], ...options, detached: true });
  running.add(child);
  child.once("exit", () => {
    running.delete(child);
    after();
    end();
  });
}

function end() {
  // Signal the whole process group.
  for (const child of running) process.kill(-child.pid, "SIGTERM");
  if (running.size === 0) process.exit();
}
process.once("SIGINT", end);
process.once("SIGTERM", end);

export function freePort() {
  return new Promise((done) => {
    const probe = createServer().listen(0, "127.0.0.1", () => {
      const { port } = probe.address();
      probe.close(() => done(port));
    });
  });
}

/** Returns a Kodama server and helpers that call it with the application's API key. */
export async function kodama() {
  const { url, key } = await server();
  const call = async (method, path, body, as) => {
    const headers = { Authorization: `Bearer ${key}`, "Content-Type": "application/json", ...(as && { "Kodama-User": as }) };
    const answer = await fetch(`${url}/api/v1${path}`, { method, headers, body: JSON.stringify(body) });
    if (!answer.ok) {
      throw new Error(`${method} ${path}: ${await answer.text()}`);
    }
    return answer.status === 204 ? undefined : await answer.json();
  };
  const person = async (name, { guest = false } = {}) => {
    const user = { username: name, display_name: name, external_id: `example ${name}`, guest };
    return (await call("POST", "/admin/users", { users: [user], reject_existing: true })).users[0].user_id;
  };
  /** Returns the same room on each start, because its name is also its `external_id`. */
  const room = async (name, owner, type = "group") => {
    const wanted = { room_type: type, name, external_id: `example ${name}`, member_ids: [owner] };
    return (await call("POST", "/admin/rooms", { rooms: [wanted] })).rooms[0].room_id;
  };
  return { url, key, call, person, room };
}

/**
 * Serves a directory at http://localhost:PORT. `/me` creates a guest user, adds it to the room and
 * returns its name and token. A real application would identify the user from its own session here.
 */
export function serve(folder, { url, call, person }, { room, owner }) {
  let guests = 0;
  createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    try {
      if (pathname === "/me") {
        const name = `guest-${Date.now().toString(36)}-${++guests}`;
        const id = await person(name, { guest: true });
        await call("PUT", `/rooms/${room}/members/${id}`, { role: "member" }, owner);
        const { tokens } = await call("POST", "/admin/tokens", { user_ids: [id] });
        response.end(JSON.stringify({ name, token: tokens[0].access_token }));
        return;
      }
      const file = pathname === "/" ? "/index.html" : pathname;
      const text = readFileSync(new URL(`.${file}`, folder), "utf8");
      response.setHeader("Content-Type", `${TYPES[extname(file)]}; charset=utf-8`);
      response.end(text.replaceAll("KODAMA", url).replaceAll("ROOM", room));
    } catch (failure) {
      response.writeHead(pathname === "/me" ? 500 : 404).end(String(failure));
    }
  }).listen(process.env.PORT ?? 3100, "127.0.0.1", function () {
    console.log(`http://localhost:${this.address().port}`);
  });
}
