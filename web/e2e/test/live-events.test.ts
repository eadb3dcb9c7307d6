import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Page } from "@playwright/test";
import { NEW_CONTEXT, Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { skipIfMissing } from "../src/executables.js";
import { API_KEY } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

/** The live event examples, started as a user would. */
const EXAMPLES = join(import.meta.dirname, "../../../examples/live");

let running: ChildProcess | undefined;

test.afterEach(async () => {
  if (running) {
    running.kill();
    await once(running, "exit");
    running = undefined;
  }
});

/** Starts an example and returns its URL. */
async function start(name: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
  running = spawn(process.execPath, [join(EXAMPLES, name, "start.mjs")], {
    env: { ...process.env, KODAMA_URL: sharedServer.url, KODAMA_KEY: API_KEY, PORT: "0", ...env },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const lines = createInterface({ input: running.stdout as NodeJS.ReadableStream });
  const [url] = await once(lines, "line");
  return url;
}

async function visit(url: string): Promise<Page> {
  const { page } = await Visitor.open(url, WITH_SERVICE_WORKER);
  await page.goto("/");
  return page;
}

const visitTwice = (url: string) => Promise.all([visit(url), visit(url)]);

test("shows a live room with a score, hearts and a chat", async () => {
  const [page, other] = await visitTwice(await start("show", { GOAL_MS: "500" }));
  await other.getByText("2 watching").waitFor();
  await page.getByRole("textbox").fill("What a goal!");
  await page.getByRole("textbox").press("Enter");
  await other.getByText("What a goal!").waitFor();
  await page.getByRole("button").click();
  await other.locator(".heart").waitFor();
  await expect.poll(() => other.locator("#score").textContent()).not.toBe("0 : 0");
});

test("shows 500 prices and their changes", async () => {
  const page = await visit(await start("prices"));
  await expect.poll(() => page.locator("#count").textContent()).toBe("500");
  await page.locator(".down").first().waitFor();
  await expect.poll(() => page.locator("#rate").textContent().then(Number)).toBeGreaterThan(0);
});

test("shows more than 100 price changes per second", { tag: "@long" }, async () => {
  const page = await visit(await start("prices"));
  await expect.poll(() => page.locator("#rate").textContent().then(Number)).toBeGreaterThan(100);
});

test("charts MQTT sensor readings and raises an alarm", async () => {
  skipIfMissing("mosquitto");
  const page = await visit(await start("sensors"));
  await expect(page.locator("polyline")).toHaveCount(3);
  await page
    .getByText(/🔥 boiler-\d is at 9\d\.\d °C/)
    .first()
    .waitFor();
});

const text = (page: Page) => page.getByLabel("Document");

async function openDocument(): Promise<readonly [Page, Page]> {
  execFileSync("npm", ["run", "prestart"], { cwd: join(EXAMPLES, "document"), stdio: "ignore" });
  const pages = await visitTwice(await start("document"));
  await Promise.all(pages.map((page) => page.getByText("online").waitFor()));
  // A page shows cursors once it has loaded the document, which may have an earlier test's text.
  await Promise.all(pages.map((page) => page.getByText(/is on line/).waitFor()));
  return pages;
}

test("two users edit one document, also offline", async () => {
  const [page, other] = await openDocument();
  await text(page).fill("桜\n満開");
  await expect(text(other)).toHaveValue("桜\n満開");
  await other.getByText(/is on line 2/).waitFor();

  await other.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await other.context().setOffline(true);
  await other.reload();
  await text(other).fill("桜\n満開 at the river");
  await text(page).fill("Notes: 桜\n満開");
  await other.context().setOffline(false);
  const merged = "Notes: 桜\n満開 at the river";
  await expect.poll(() => text(page).inputValue()).toBe(merged);
  await expect.poll(() => text(other).inputValue()).toBe(merged);
});

test("keeps a document's emoji intact and compacts its old changes", async () => {
  const [page, other] = await openDocument();
  // The first two differ only in their low surrogate, and the last two in their high surrogate.
  for (const emoji of ["😀", "😁", "🈁"]) {
    await text(page).fill(emoji);
    await expect.poll(() => text(other).inputValue()).toBe(emoji);
  }

  const pinned = page.waitForResponse(/\/messages\/\d+\/pin$/);
  await text(page).evaluate((field: HTMLTextAreaElement) => {
    for (let key = 0; key < 210; key++) {
      field.value += "a";
      field.dispatchEvent(new Event("input"));
    }
  });
  await pinned;

  const { page: late } = await Visitor.open(page.url(), NEW_CONTEXT);
  const requested = late.waitForRequest(/\/messages\?/);
  await late.goto("/");
  expect(Number(new URL((await requested).url()).searchParams.get("after_seq"))).toBeGreaterThan(
    200,
  );
  await expect(text(late)).toHaveValue(`🈁${"a".repeat(210)}`);
});
