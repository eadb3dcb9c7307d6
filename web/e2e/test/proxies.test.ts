import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { PASSWORD } from "../src/accounts.js";
import { composer, message, NEW_CONTEXT, sendMessage, Visitor } from "../src/browser.js";
import { nginxPath, skipIfMissing } from "../src/executables.js";
import { freePort } from "../src/ports.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";

/** The manual, from which administrators copy the proxy configuration. */
const MANUAL = readFileSync(
  join(import.meta.dirname, "../../../docs/install/reverse-proxy.md"),
  "utf8",
);

let folder: string;
const running: ChildProcess[] = [];

test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "kodama-proxies-"));
  const key = ["-newkey", "rsa:2048", "-nodes", "-keyout", "key.pem"];
  const certificate = ["-x509", "-days", "2", "-subj", "/CN=localhost", "-out", "certificate.pem"];
  execFileSync("openssl", ["req", ...key, ...certificate], { cwd: folder, stdio: "ignore" });
});
test.afterAll(async () => {
  await Promise.all(running.map((proxy) => proxy.kill("SIGTERM") && once(proxy, "exit")));
  await rm(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
});

/** Returns the manual's code block that contains a text. */
function copied(text: string): string {
  const blocks = [...MANUAL.matchAll(/```\w*\n([^`]+)```/g)].map(([, block]) => block ?? "");
  const block = blocks.find((item) => item.includes(text));
  expect(block, text).toBeDefined();
  return block as string;
}

async function begin(command: string, args: string[], url: string): Promise<void> {
  const env = { ...process.env, XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder, HOME: folder };
  const proxy = spawn(command, args, { cwd: folder, env, stdio: ["ignore", "ignore", "inherit"] });
  running.push(proxy);
  for (let tries = 0; tries < 600; tries++) {
    try {
      execFileSync("curl", ["-ksf", "-o", "/dev/null", `${url}/health/live`]);
      return;
    } catch {
      await pause(100);
    }
  }
  throw new Error(`${command} does not lead to the server`);
}

async function nginx(server: KodamaServer, site: string, path = ""): Promise<string> {
  const [https, http] = [await freePort(), await freePort()];
  const own = site
    .replace("listen 443", `listen ${https}`)
    .replace("listen 80", `listen ${http}`)
    .replaceAll("/etc/letsencrypt/live/chat.example.com/fullchain.pem", `${folder}/certificate.pem`)
    .replaceAll("/etc/letsencrypt/live/chat.example.com/privkey.pem", `${folder}/key.pem`)
    .replaceAll("chat.example.com", "localhost")
    .replaceAll("http://127.0.0.1:8080", server.url);
  const file = join(folder, `nginx-${https}.conf`);
  const places = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (name) => `${name}_temp_path ${folder}/${name};`,
  );
  await writeFile(
    file,
    `pid ${file}.pid; error_log stderr error; events {}\nhttp { access_log off; ${places.join(" ")}\n${own}\n}`,
  );
  await begin(nginxPath(), ["-c", file, "-g", "daemon off;"], `https://localhost:${https}${path}`);
  return `https://localhost:${https}`;
}

async function caddy(server: KodamaServer, path = ""): Promise<string> {
  const [https, http] = [await freePort(), await freePort()];
  const site = copied(`reverse_proxy ${path}`)
    .replace("chat.example.com", `localhost:${https}`)
    .replace("127.0.0.1:8080", server.url);
  const file = join(folder, "Caddyfile");
  // HTTP/3 is off, because the UDP port of the same number is the reservation.
  const here = `{\n\tservers {\n\t\tprotocols h1 h2\n\t}\n\tadmin off\n\tskip_install_trust\n\thttp_port ${http}\n\thttps_port ${https}\n}\n`;
  await writeFile(file, here + site);
  await begin(
    "caddy",
    ["run", "--config", file, "--adapter", "caddyfile"],
    `https://localhost:${https}${path}`,
  );
  return `https://localhost:${https}`;
}

const BEHIND = ["--http.trusted-proxies", "127.0.0.1", "--team.registration="];

/** Registers a user, sends a message, and finds it again after a reload. */
async function use(server: KodamaServer, url: string, path = ""): Promise<void> {
  // The service worker stays blocked, because browsers refuse it with an untrusted certificate.
  const visitor = await Visitor.open(url, { ...NEW_CONTEXT, ignoreHTTPSErrors: true });
  const { page } = visitor;
  await page.goto(`${path}/`);
  await page.getByLabel("Setup link or code").waitFor();
  await page.goto(`${path}/${await server.setupFragment()}`);
  await page.getByLabel("Team name").fill("Hinoki");
  await page.keyboard.press("Enter");
  await page.getByLabel("Invited people").check();
  await page.keyboard.press("Enter");
  await page.getByLabel("Username").fill("ada");
  await page.getByLabel("Display name").fill("Ada");
  await page.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await page.keyboard.press("Enter");
  const link = await page.getByLabel("Invite link", { exact: true }).inputValue();
  expect(link).toMatch(`${url}${path}/invite/`);
  await page.getByRole("button", { name: "Continue" }).click();
  await page.getByRole("link", { name: "Everyone" }).first().click();
  await composer(page).waitFor();
  await sendMessage(page, "Through the proxy");
  await message(page, "Through the proxy").waitFor();
  expect(new URL(page.url()).pathname).toMatch(`${path}/r/`);

  const upload = await page.evaluate(async (base) => {
    const answer = await fetch(`${base}/api/v1/server`);
    return answer.status;
  }, path);
  expect(upload).toBe(200);
  await page.reload();
  await message(page, "Through the proxy").waitFor();
  expect(visitor.consoleErrors).toEqual([]);
  await page.context().close();
}

test("works behind Nginx as configured in the manual", async () => {
  skipIfMissing("nginx");
  const server = await KodamaServer.start(...BEHIND);
  try {
    await use(server, await nginx(server, copied("map $http_upgrade")));
  } finally {
    await server.close();
  }
});

test("works behind Caddy as configured in the manual", async () => {
  skipIfMissing("caddy");
  const server = await KodamaServer.start(...BEHIND);
  try {
    await use(server, await caddy(server));
  } finally {
    await server.close();
  }
});

test("redirects the bare subpath behind Caddy as configured in the manual", async () => {
  skipIfMissing("caddy");
  const server = await KodamaServer.start(...BEHIND, "--http.base-path", "/chat");
  onTestFinished(() => server.close());
  const url = await caddy(server, "/chat");
  expect(String(execFileSync("curl", ["-ksfL", `${url}/chat`]))).toContain('data-base="/chat"');
});

test("works under a base path, whether or not the proxy strips it", async () => {
  skipIfMissing("nginx");
  const server = await KodamaServer.start(...BEHIND, "--http.base-path", "/team/chat");
  try {
    const site = copied("map $http_upgrade");
    const left = site.replace("location / {", "location /team/chat/ {");
    await use(server, await nginx(server, left, "/team/chat"), "/team/chat");
    const bare = await fetch(`${server.url}/team/chat`, { redirect: "manual" });
    expect([bare.status, bare.headers.get("location")]).toEqual([308, "/team/chat/"]);
    const taken = left.replace(
      "proxy_pass http://127.0.0.1:8080;",
      "proxy_pass http://127.0.0.1:8080/;",
    );
    const url = await nginx(server, taken, "/team/chat");
    const visitor = await Visitor.open(url, {
      ...NEW_CONTEXT,
      ignoreHTTPSErrors: true,
    });
    await visitor.page.goto("/team/chat/settings");
    await visitor.page.getByLabel("Username").waitFor();
    expect(visitor.consoleErrors).toEqual([]);
    await visitor.page.context().close();
  } finally {
    await server.close();
  }
});
