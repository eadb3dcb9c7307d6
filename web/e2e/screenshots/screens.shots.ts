import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { MemoryTokenStore, type Room, Session } from "@kodama/client";
import { type Browser, devices, type Page } from "@playwright/test";
import { readCatalog } from "../../build/texts/catalogs.ts";
import { account, sendMany } from "../src/accounts.js";
import { settled, Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { CALL_ARGS, CALL_PERMISSIONS } from "../src/calls.js";
import { launchFullBrowser } from "../src/chromium.js";
import type { ContextOptions } from "../src/contexts.js";
import { KodamaServer } from "../src/server.js";
import { eventually, expect, onTestFinished, test } from "../src/test.js";

const FOLDER = join(import.meta.dirname, "../../../docs/screenshots");
const AIKO = { username: "aiko", password: "kodama-demo" };

let server: KodamaServer;
let browser: Browser;
let rooms: readonly Room[];

test.beforeAll(async () => {
  mkdirSync(FOLDER, { recursive: true });
  [server, browser] = await Promise.all([
    KodamaServer.start("--demo"),
    launchFullBrowser(CALL_ARGS),
  ]);
  const session = new Session({ baseUrl: server.url, store: new MemoryTokenStore() });
  // The server is ready before the demo data is complete.
  await eventually(async () => {
    await session.login(AIKO);
    rooms = (await session.api.rooms()).rooms;
    expect(rooms.filter((room) => room.lastSeq > 4)).toHaveLength(6);
  });
  await session.logout();
});

test.afterAll(async () => {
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

const LOOKS = (["en", "ja"] as const).flatMap((language) =>
  (["light", "dark"] as const).map((colorScheme) => ({ language, colorScheme })),
);

/** Opens a page in a language and a theme, and returns a function that saves its screenshots. */
async function open(
  { language, colorScheme }: (typeof LOOKS)[number],
  options: ContextOptions = {},
) {
  const locale = language === "ja" ? "ja-JP" : "en-GB";
  const visitor = await Visitor.openIn(browser, server.url, {
    locale,
    colorScheme,
    permissions: [...CALL_PERMISSIONS, "notifications"],
    ...WITH_SERVICE_WORKER,
    ...options,
  });
  const { page } = visitor;
  await page.addInitScript(() => localStorage.setItem("kodama.push-offered", "yes"));
  onTestFinished(() => page.context().close());
  const shoot = async (screen: string) => {
    await page.mouse.move(0, 0); // A message under the pointer shows its toolbar.
    await page.waitForLoadState("networkidle");
    await page.locator(".animate-spin:visible").first().waitFor({ state: "detached" });
    const path = join(FOLDER, `${screen}-${language}-${colorScheme}.png`);
    await page.screenshot({ path, animations: "disabled", caret: "hide" });
  };
  const catalog = readCatalog(language);
  const named = (role: "button" | "menuitem", key: string) =>
    page.getByRole(role, { name: catalog[key] ?? key, exact: true });
  return { visitor, page, shoot, named };
}

async function showRoom(page: Page, type: Room["roomType"]): Promise<void> {
  await page.goto(pathOf(type));
  await page.getByRole("article").last().waitFor();
}

for (const look of LOOKS) {
  test.describe(`${look.language}, ${look.colorScheme}`, () => {
    test("reading", async () => {
      const { visitor, page, shoot } = await open(look);
      await page.goto("/");
      await page.locator("input[name=username]").waitFor();
      await shoot("sign-in");
      await page.goto("/register");
      await page.locator("input[name=displayName]").waitFor();
      await shoot("register");

      await restoreUnread();
      await visitor.signIn(AIKO);
      await page.locator("[data-row]").first().waitFor();
      await page.keyboard.press("j");
      await page.getByRole("article").first().waitFor();
      await shoot("inbox");
      for (const type of ["direct", "group", "channel"] as const) {
        await showRoom(page, type);
        await shoot(type);
      }
      await page.getByRole("link", { name: /5 replies|返信5件/ }).click();
      await page.getByText("Sure, give me an hour").waitFor();
      await shoot("thread");
      await showRoom(page, "channel");
      await page.locator("header button[aria-expanded]:not([aria-haspopup])").click();
      await page.getByRole("tab").nth(1).click();
      await page.locator("[data-part=panel]").getByText("Ben Carter").waitFor();
      await shoot("details");

      await page.goto("/search#q=launch");
      await page.locator("[data-row] mark").first().click();
      await page.getByRole("article").first().waitFor();
      await page.getByRole("searchbox").or(page.getByRole("combobox")).first().focus();
      await page.keyboard.press("End");
      await shoot("search");
      await page.goto("/people");
      await page.getByText("@mei").waitFor();
      await shoot("people");
      await page.goto("/settings");
      await page.getByRole("radio").first().waitFor();
      await shoot("settings");
      await page
        .getByRole("heading", { name: readCatalog(look.language)["notify.title"] ?? "" })
        .first()
        .evaluate((heading) => heading.scrollIntoView());
      await shoot("notifications");
    });

    test("writing and dialogs", async () => {
      const { visitor, page, shoot, named } = await open(look);
      await visitor.signIn(AIKO);
      await showRoom(page, "direct");
      const input = settled(page.getByRole("textbox"));
      const lines =
        look.language === "ja"
          ? ["**リリース前**の確認です。", "- `main` のテスト", "変更履歴の更新"]
          : ["Before the **release**:", "- Test `main`", "Update the changelog"];
      for (const [index, line] of lines.entries()) {
        await input.pressSequentially(line);
        if (index < lines.length - 1) {
          await input.press(line.startsWith("- ") ? "Enter" : "Shift+Enter");
        }
      }
      await named("button", "composer.format").click();
      await shoot("writing");
      await named("button", "composer.format").click();
      await input.press("ControlOrMeta+a");
      await input.press("Backspace");

      await named("button", "voice.record").click();
      await page.getByText("0:02").waitFor();
      await shoot("voice");
      await named("button", "voice.discard").click();

      const dialog = page.getByRole("dialog");
      const close = async () => {
        await page.keyboard.press("Escape");
        // Closing navigates back in the history, which would cancel the next navigation.
        await page.waitForFunction(() => !history.state?.layers);
      };
      await page.keyboard.press("ControlOrMeta+k");
      await dialog.waitFor();
      await page.keyboard.type(look.language === "ja" ? "通知" : "notif");
      await dialog.getByText("/dnd").waitFor();
      await shoot("palette");
      await showRoom(page, "channel");
      for (const [item, screen] of ["new-direct", "new-channel", "browse"].entries()) {
        await page.locator("nav button[aria-haspopup=menu]").click();
        await page.getByRole("menuitem").nth(item).click();
        await dialog.getByRole("listitem").first().waitFor();
        await shoot(screen);
        await close();
      }
      const message = page.getByRole("article", { name: "Ben Carter" }).last();
      await message.hover();
      await named("button", "message.more").click();
      await named("menuitem", "message.moreActions").press("ArrowRight");
      await named("menuitem", "report.open").waitFor();
      await shoot("message-menu");
    });

    test("a phone", async () => {
      const { visitor, page, shoot } = await open(look, {
        userAgent: devices["Pixel 7"]?.userAgent ?? "",
        viewport: { width: 390, height: 844 },
        isMobile: true,
        hasTouch: true,
      });
      await page.goto("/");
      await page.locator("input[name=username]").waitFor();
      await shoot("phone-sign-in");
      await restoreUnread();
      await visitor.signIn(AIKO);
      await page.locator("a[href^='/r/']").first().waitFor();
      await shoot("phone-list");
      await page.goto("/inbox");
      await page.locator("[data-row]").first().waitFor();
      await shoot("phone-inbox");
      await showRoom(page, "group");
      await shoot("phone-conversation");
      await showRoom(page, "channel");
      await shoot("phone-channel");
    });
  });
}

// These come last, because they add messages and an account that the other screens would show.
for (const look of LOOKS) {
  test(`a call: ${look.language}, ${look.colorScheme}`, async () => {
    const [caller, callee] = await Promise.all([open(look), open(look)]);
    const peer = rooms.find(({ roomType }) => roomType === "direct")?.peer?.username ?? "";
    await Promise.all([
      caller.visitor.signIn(AIKO),
      callee.visitor.signIn({ ...AIKO, username: peer }),
    ]);
    await showRoom(caller.page, "direct");
    await caller.named("button", "call.start").click();
    await callee.named("button", "call.answer").click();
    await caller.page.getByText("0:03").waitFor();
    await caller.shoot("call");
    await caller.named("button", "call.leave").click();
  });
}

for (const look of LOOKS) {
  test(`operations: ${look.language}, ${look.colorScheme}`, async () => {
    const { visitor, page, shoot } = await open(look);
    await visitor.signIn(AIKO, "/manage/server/operations");
    await page.getByRole("figure").first().waitFor();
    await traffic();
    await page.getByRole("radio").first().click();
    await shoot("operations");
  });
}
