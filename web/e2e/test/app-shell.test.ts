import { brotliCompressSync } from "node:zlib";
import type { Request } from "@playwright/test";
import { account, direct, sendMany, stored } from "../src/accounts.js";
import {
  composer,
  delivery,
  message,
  NEW_CONTEXT,
  sendMessage,
  sidebar,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import type { ContextOptions } from "../src/contexts.js";
import { rows } from "../src/inbox.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
/** The budget of compressed JavaScript before the first page is usable. */
const MAX_SCRIPT_BYTES = 250_000;
const MAX_SETTINGS_SCRIPTS = 14;
const MAX_CHUNKS = 100;

/** Signs in to a new context. `path` leads to a conversation with one message. */
async function signedIn(options: ContextOptions, isUnread = false) {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  await sendMany(url, isUnread ? ken : ann, roomId, ["Here we are"]);
  await expect.poll(() => stored(ann, roomId)).toHaveLength(1);
  if (!isUnread) {
    await ann.api.markRead(roomId, 1);
  }
  const visitor = await Visitor.open(url, options);
  await visitor.storeSession(ann);
  return { page: visitor.page, path: `/r/${roomId}` };
}

/** Opens the conversation. The ack proves that the page is connected. */
async function conversation(options: ContextOptions) {
  const { page, path } = await signedIn(options);
  await page.goto(path);
  await sendMessage(page, "Connected");
  await delivery(page, "Connected", "acked").waitFor();
  return { page, path };
}

/** Returns the real language whose initial texts are the largest download. */
async function largestLanguage(): Promise<string> {
  const worker = await (await fetch(`${url}/sw.js`)).text();
  const sizes = await Promise.all(
    [...worker.matchAll(/\/assets\/texts-(?!en-XA)([\w-]+)-initial-\w+\.js/g)].map(
      async ([path, tag = ""]) => {
        const texts = await (await fetch(url + path)).text();
        return { tag, bytes: brotliCompressSync(texts).length };
      },
    ),
  );
  return sizes.reduce((a, b) => (a.bytes > b.bytes ? a : b)).tag;
}

for (const [screen, choice] of [
  ["conversation", "en"],
  ["conversation", "largest"],
  ["inbox", "largest"],
] as const) {
  test(`loads at most 250 KB of scripts until the ${screen} is usable (${choice})`, async () => {
    const language = choice === "largest" ? await largestLanguage() : choice;
    const isInbox = screen === "inbox";
    // Load everything over the network, without the HTTP cache or the service worker.
    const { page, path } = await signedIn(NEW_CONTEXT, isInbox);
    await page.addInitScript((value) => localStorage.setItem("kodama.language", value), language);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send("Network.enable");
    await devtools.send("Network.setCacheDisabled", { cacheDisabled: true });
    // The editor loads when the page is idle, and the page must be usable without it.
    await page.addInitScript(() => Object.assign(globalThis, { requestIdleCallback: () => 0 }));
    const scripts: Request[] = [];
    const calls: string[] = [];
    page.on("requestfinished", (request) => {
      if (request.resourceType() === "script") {
        scripts.push(request);
      } else if (request.url().includes(`/rooms${path.slice(2)}`)) {
        calls.push(request.url());
      }
    });

    await page.goto(isInbox ? "/" : path);
    await (isInbox ? rows(page).getByText("Here we are") : message(page, "Here we are")).waitFor();
    const control = isInbox ? "[role=radiogroup]" : "[data-composer] textarea";
    await page.locator(`html[lang=${language}] ${control}`).waitFor();
    if (!isInbox) {
      await page.locator("#main[data-message-tools]").waitFor({ state: "attached" });
    }

    const sizes = await Promise.all(scripts.map((script) => script.sizes()));
    const bytes = sizes.reduce((sum, size) => sum + size.responseBodySize, 0);
    const lengths = await Promise.all(
      scripts.map(async (script) => (await (await script.response())?.body())?.length ?? 0),
    );
    const unpacked = lengths.reduce((sum, length) => sum + length, 0);
    expect(scripts.length).toBeGreaterThan(0);
    // The two sizes would be equal if the scripts were uncompressed or not measured on the wire.
    expect(unpacked).toBeGreaterThan(2 * bytes);
    expect(bytes).toBeLessThanOrEqual(MAX_SCRIPT_BYTES);
    // Prefetched requests are not repeated.
    expect(calls.filter((url) => url.includes("/messages?"))).toHaveLength(isInbox ? 0 : 1);
    await page.context().close();
  });
}

test("groups the lazy scripts by page", async () => {
  const { page } = await conversation(NEW_CONTEXT);
  const scripts: string[] = [];
  page.on("request", (request) => {
    if (request.resourceType() === "script") {
      scripts.push(request.url());
    }
  });
  await page.getByRole("link", { name: "Settings", exact: true }).click();
  await page.getByRole("heading", { name: "Notifications", exact: true }).waitFor();
  expect(scripts.length, scripts.join("\n")).toBeLessThanOrEqual(MAX_SETTINGS_SCRIPTS);

  const worker = await (await fetch(`${url}/sw.js`)).text();
  const chunks = new Set(worker.match(/\/assets\/(?!texts-)[\w-]+\.js/g));
  expect(chunks.size).toBeLessThanOrEqual(MAX_CHUNKS);
});

test("repeats no request before it is connected", async () => {
  // The scripts are cached, so they all run before the session is restored.
  const { page } = await conversation(NEW_CONTEXT);
  const requested: string[] = [];
  const note = (request: Request) => {
    if (request.url().includes("/api/")) {
      requested.push(`${request.method()} ${request.url()}`);
    }
  };
  // Until it is replaced, the old page can still send requests.
  page.once("framenavigated", () => page.on("request", note));
  // After connecting, the app refetches what may have changed.
  page.once("websocket", () => page.off("request", note));
  await Promise.all([page.waitForEvent("websocket"), page.reload()]);
  await message(page, "Here we are").waitFor();
  expect(requested).toContain(`GET ${url}/api/v1/rooms`);
  expect(requested).toEqual([...new Set(requested)]);
});

test("opens offline, recovers when the network returns, and caches no API responses", async () => {
  const { page, path } = await conversation(WITH_SERVICE_WORKER);
  const context = page.context();
  await page.evaluate(async () => {
    const { active } = await navigator.serviceWorker.ready;
    if (active?.state !== "activated") {
      await new Promise((resolve) => active?.addEventListener("statechange", resolve));
    }
  });

  await context.setOffline(true);
  await page.reload();
  await sidebar(page).waitFor();
  await page.getByTestId("connection").filter({ hasText: "You are offline" }).waitFor();
  const later = await context.newPage();
  await later.goto("/");
  await sidebar(later).waitFor();
  await later.close();

  await context.setOffline(false);
  await composer(page).waitFor();
  await message(page, "Here we are").waitFor();
  expect(new URL(page.url()).pathname).toBe(path);

  const cached = await page.evaluate(async () => {
    const caches_ = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
    const requests = await Promise.all(caches_.map((cache) => cache.keys()));
    return requests.flat().map((request) => new URL(request.url).pathname);
  });
  expect(cached).toContain("/");
  expect(cached.filter((path) => /^\/(api|ws|metrics|health)/.test(path))).toEqual([]);
});

test("precaches the static imports of each precached script", async () => {
  const textOf = async (path: string) => (await fetch(url + path)).text();
  const precached = (await textOf("/sw.js")).match(/\/assets\/[\w-]+\.js/g) ?? [];
  const sources = await Promise.all(precached.map(textOf));
  const imports = sources.flatMap((source) => [
    ...source.matchAll(/\b(?:from|import)\s*["'`]\.\/([\w-]+\.js)["'`]/g),
  ]);
  expect(imports).not.toEqual([]);
  expect(precached).toEqual(expect.arrayContaining(imports.map(([, name]) => `/assets/${name}`)));
});
