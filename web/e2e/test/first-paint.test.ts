import type { Page } from "@playwright/test";
import { type Account, account, direct, sendMany } from "../src/accounts.js";
import { composer, message, sidebar, textIn, Visitor } from "../src/browser.js";
import { storedText } from "../src/offline-copy.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

/** Opens a conversation in which Ann has read all of Ken's messages. */
async function openConversation() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  await write(ken, roomId, 1, 80);
  await ann.api.markRead(roomId, 80);
  const visitor = await Visitor.open(url);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await message(visitor.page, "h80").waitFor();
  await expect.poll(() => storedText(visitor.page)).toContain("h79");
  return { ken, roomId, visitor, page: visitor.page };
}

function write(who: Account, roomId: string, first: number, last: number): Promise<unknown> {
  const contents = Array.from({ length: last - first + 1 }, (_, i) => `h${first + i}`);
  return sendMany(url, who, roomId, contents);
}

const ROOMS = /\/rooms(\?|$)/;
const HISTORY = /\/messages(\?|$)/;

/**
 * Holds all API responses. The returned function releases them, those that match `first` before the
 * others.
 */
async function holdResponses(page: Page, first: RegExp): Promise<() => Promise<void>> {
  const [early, late] = [gate(), gate()];
  await page.route("**/api/**", async (route) => {
    await (first.test(route.request().url()) ? early : late).opened;
    await route.continue();
  });
  return async () => {
    const answered = page.waitForEvent("requestfinished", (request) => first.test(request.url()));
    early.open();
    await answered;
    await page.evaluate(() => new Promise(requestAnimationFrame));
    late.open();
  };
}

function gate() {
  let open = () => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { open, opened };
}

for (const [name, first] of [
  ["the rooms", ROOMS],
  ["the history", HISTORY],
] as const) {
  test(`should show what was there last until the server answers, and then what came in since: ${name} first`, async () => {
    const { ken, roomId, page } = await openConversation();
    const address = page.url();
    // Leave the page, because messages that arrive while it is open are read immediately.
    await page.goto("about:blank");
    await write(ken, roomId, 81, 140);
    const release = await holdResponses(page, first);
    await page.goto(address);
    await message(page, "h80").waitFor();
    await sidebar(page).getByRole("link", { name: "Ken" }).waitFor();
    await composer(page).fill("half a sen");
    await release();
    // The room reopens at the first new message, and typing continues uninterrupted.
    await page.getByTestId("new-line").waitFor();
    await message(page, "h81").waitFor();
    await composer(page).pressSequentially("tence");
    await expect.poll(() => textIn(composer(page))).toBe("half a sentence");
  });
}
