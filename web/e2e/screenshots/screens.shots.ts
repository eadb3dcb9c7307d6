import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { MemoryTokenStore, type Room, Session } from "@kodama/client";
import { type Browser, devices, type Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { account, sendMany } from "../src/accounts.js";
import { Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { launchFullBrowser } from "../src/chromium.js";
import { KodamaServer } from "../src/server.js";

const FOLDER = join(import.meta.dirname, "../../../docs/screenshots");
const AIKO = { username: "aiko", password: "kodama-demo" };

let server: KodamaServer;
let browser: Browser;
let rooms: readonly Room[];

beforeAll(async () => {
  mkdirSync(FOLDER, { recursive: true });
  [server, browser] = await Promise.all([KodamaServer.start("--demo"), launchFullBrowser()]);
  const session = new Session({ baseUrl: server.url, store: new MemoryTokenStore() });
  // The server is ready before the demo data is complete.
  await vi.waitFor(
    async () => {
      await session.login(AIKO);
      rooms = (await session.api.rooms()).rooms;
      expect(rooms.filter((room) => room.lastSeq > 4)).toHaveLength(5);
    },
    { timeout: 60_000, interval: 500 },
  );
  await session.logout();
}, 180_000);

afterAll(async () => {
  await browser?.close();
  await server?.close();
});

function pathOf(type: Room["roomType"]): string {
  const room = rooms.find((one) =>
    type === "channel" ? one.name === "general" : one.roomType === type,
  );
  return `/r/${room?.roomId}`;
}

/** Makes the last messages of each room unread, because earlier screenshots have read them. */
async function restoreUnread(): Promise<void> {
  const session = new Session({ baseUrl: server.url, store: new MemoryTokenStore() });
  await session.login(AIKO);
  await session.api.inbox.markUnread({
    rooms: rooms.map(({ roomId, lastSeq }) => ({ roomId, seq: Math.max(0, lastSeq - 3) })),
  });
  await session.logout();
}

/** Generates load, so that the operations page has data to show. */
async function traffic(): Promise<void> {
  const writer = await account(server.url, "Load");
  const { roomId } = await writer.api.createRoom({ roomType: "group", name: "load" });
  const until = Date.now() + 7_000;
  for (let n = 1; Date.now() < until; n++) {
    const burst = Array.from({ length: 120 + 80 * (n % 3) }, (_, i) => `${n}.${i}`);
    await sendMany(server.url, writer, roomId, burst);
    await new Promise((resolve) => setTimeout(resolve, 400));
  }
}

describe.each(["en", "ja"])("in %s", (language) => {
  test.each(["light", "dark"] as const)(
    "in %s colours",
    async (colorScheme) => {
      const layout = { locale: language === "ja" ? "ja-JP" : "en-GB", colorScheme };
      const shoot = async (page: Page, screen: string) => {
        await page.waitForLoadState("networkidle");
        await page.screenshot({
          path: join(FOLDER, `${screen}-${language}-${colorScheme}.png`),
          animations: "disabled",
          caret: "hide",
        });
      };
      const context = await Visitor.openIn(browser, server.url, {
        ...layout,
        ...WITH_SERVICE_WORKER,
      });
      const { page } = context;
      await page.goto("/");
      await page.locator("input[name=username]").waitFor();
      await shoot(page, "sign-in");
      await page.goto("/register");
      await page.locator("input[name=displayName]").waitFor();
      await shoot(page, "register");

      await restoreUnread();
      await context.signIn(AIKO);
      await page.locator("a[href^='/r/']").first().waitFor();
      await page.getByRole("article").first().waitFor();
      await shoot(page, "inbox");
      for (const [screen, type] of [
        ["direct", "direct"],
        ["group", "group"],
        ["channel", "channel"],
      ] as const) {
        await page.goto(pathOf(type));
        await page.getByRole("article").last().waitFor();
        await shoot(page, screen);
      }
      await page.getByRole("link", { name: /5 replies|5\s*件/ }).click();
      await page.getByText("Sure, give me an hour").waitFor();
      await shoot(page, "thread");
      await page.goto(pathOf("channel"));
      await page.locator("header button[aria-expanded]:not([aria-haspopup])").click();
      await page.getByRole("tab").nth(1).click();
      await page.locator("[data-part=panel]").getByText("Ben Carter").waitFor();
      await shoot(page, "details");
      await page.locator("header button[aria-expanded]:not([aria-haspopup])").click();

      await page.keyboard.press("Control+k");
      await page.getByRole("searchbox").fill("the");
      await page.keyboard.press("Control+Enter");
      await page.locator("#main mark").first().waitFor();
      await shoot(page, "search");

      const dialog = page.getByRole("dialog");
      const menu = page.locator("nav button[aria-haspopup=menu]");
      for (const [item, screen] of ["new-direct", "new-channel", "new-group", "browse"].entries()) {
        await menu.click();
        await page.getByRole("menuitem").nth(item).click();
        await dialog.waitFor();
        await dialog.getByRole("listitem").first().waitFor();
        await shoot(page, screen);
        await page.keyboard.press("Escape");
        await dialog.waitFor({ state: "detached" });
        // Closing navigates back in the history, which would cancel the next navigation.
        await page.waitForTimeout(200);
      }

      await page.goto("/people");
      await page.getByText("@mei").waitFor();
      await shoot(page, "people");
      await page.goto("/settings");
      await page.getByRole("radio").first().waitFor();
      await shoot(page, "settings");

      await page.goto("/ops");
      await page.getByRole("figure").first().waitFor();
      await traffic();
      await page.getByRole("radio").first().click();
      await shoot(page, "operations");
      await page.context().close();

      const phone = await Visitor.openIn(browser, server.url, {
        ...WITH_SERVICE_WORKER,
        ...layout,
        userAgent: devices["Pixel 7"]?.userAgent ?? "",
        viewport: { width: 390, height: 844 },
        isMobile: true,
        hasTouch: true,
      });
      await phone.page.goto("/");
      await phone.page.locator("input[name=username]").waitFor();
      await shoot(phone.page, "phone-sign-in");
      await restoreUnread();
      await phone.signIn(AIKO);
      await phone.page.locator("a[href^='/r/']").first().waitFor();
      await shoot(phone.page, "phone-list");
      await phone.page.goto("/inbox");
      await phone.page.getByRole("article").first().waitFor();
      await shoot(phone.page, "phone-inbox");
      await phone.page.goto(pathOf("group"));
      await phone.page.getByRole("article").last().waitFor();
      await shoot(phone.page, "phone-conversation");
      await phone.page.goto(pathOf("channel"));
      await phone.page.getByRole("article").last().waitFor();
      await shoot(phone.page, "phone-channel");
      await phone.page.context().close();
    },
    180_000,
  );
});
