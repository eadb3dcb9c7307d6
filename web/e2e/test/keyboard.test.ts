import { randomUUID } from "node:crypto";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { account, PASSWORD } from "../src/accounts.js";
import {
  composer,
  delivery,
  details,
  launch,
  message,
  searchField,
  sidebar,
  Visitor,
} from "../src/browser.js";

const url = inject("url");
/** Nothing is farther than that many presses of Tab. */
const MAX_TABS = 40;
let browser: Browser;

beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close());

/** Presses Tab until it is there, and sees to it that one can see where one is. */
async function tabTo(page: Page, target: Locator, key: "Tab" | "Shift+Tab" = "Tab"): Promise<void> {
  await target.waitFor();
  for (let i = 0; i < MAX_TABS; i++) {
    if (await target.evaluate((element) => element === document.activeElement)) {
      expect(await isMarked(page), `${target} shows its focus`).toBe(true);
      return;
    }
    await page.keyboard.press(key);
  }
  throw new Error(`${target} is not reached with ${key}`);
}

/** Whether what has the focus, or what is around it, is drawn as having it. */
function isMarked(page: Page): Promise<boolean> {
  return page.evaluate(() => {
    for (let at = document.activeElement; at && at !== document.body; at = at.parentElement) {
      const { outlineStyle, outlineWidth, boxShadow } = getComputedStyle(at);
      if (outlineStyle !== "none" && Number.parseFloat(outlineWidth) > 0) {
        return true;
      }
      if (at.matches(":focus-within") && /0px 0px 0px [1-9]/.test(boxShadow)) {
        return true;
      }
    }
    return false;
  });
}

function focused(target: Locator): Promise<boolean> {
  return target.evaluate(
    (element) => element === document.activeElement || element.contains(document.activeElement),
  );
}

/** Waits until the focus is there, or within. */
async function arrived(target: Locator): Promise<void> {
  await expect.poll(() => focused(target)).toBe(true);
}

test("should need no mouse for anything that people do all day", async () => {
  const ken = await account(url, "Ken Keyboard");
  const name = `k-${randomUUID().slice(0, 8)}`;
  const visitor = await Visitor.open(browser, url);
  const { page } = visitor;
  const { keyboard } = page;
  const dialog = page.getByRole("dialog");
  const newButton = page.getByRole("button", { name: "New conversation" });

  // An account.
  await page.goto("/register");
  await tabTo(page, page.getByLabel("Username"));
  await keyboard.type(name);
  await tabTo(page, page.getByLabel("Display name"));
  await keyboard.type("Ann");
  await tabTo(page, page.getByLabel("Password", { exact: true }));
  await keyboard.type(PASSWORD);
  await keyboard.press("Enter");
  await sidebar(page).waitFor();

  // A channel: the menu, its second entry, the dialog, which keeps the focus inside.
  await tabTo(page, newButton);
  await keyboard.press("Enter");
  await arrived(page.getByRole("menuitem", { name: "New direct message" }));
  await keyboard.press("ArrowDown");
  await arrived(page.getByRole("menuitem", { name: "New channel" }));
  await keyboard.press("Enter");
  await dialog.waitFor();
  await arrived(dialog.getByLabel("Name", { exact: true }));
  for (let i = 0; i < 12; i++) {
    await keyboard.press("Tab");
    expect(await focused(dialog)).toBe(true);
  }
  await tabTo(page, dialog.getByLabel("Name", { exact: true }));
  await keyboard.type(`${name}-one`);
  await keyboard.press("Enter");
  await page.getByRole("heading", { name: `${name}-one` }).waitFor();

  // The composer has the focus: write, and break a line.
  await arrived(composer(page));
  await keyboard.type("First line");
  await keyboard.press("Shift+Enter");
  await keyboard.type("and second");
  await keyboard.press("Enter");
  await delivery(page, "and second", "acked").waitFor();

  // Somebody is found with Ctrl+K, and written to: Enter takes the first that the search finds.
  await keyboard.press("Control+k");
  await keyboard.type(ken.username);
  await keyboard.press("Enter");
  await page.getByRole("heading", { name: "Ken Keyboard" }).waitFor();
  await arrived(composer(page));
  await keyboard.type("Hello Ken");
  await keyboard.press("Enter");
  await delivery(page, "Hello Ken", "acked").waitFor();

  // Rooms: with the search and arrows, with Alt and an arrow, and through the list.
  await keyboard.press("Control+k");
  await keyboard.type(name);
  await keyboard.press("ArrowDown");
  await arrived(page.getByRole("main").getByRole("link", { name: `${name}-one` }));
  await keyboard.press("ArrowUp");
  await arrived(searchField(page));
  await keyboard.press("Escape");
  await keyboard.press("Escape");
  await arrived(composer(page));
  await keyboard.press("Alt+ArrowUp");
  await page.getByRole("heading", { name: `${name}-one` }).waitFor();
  await message(page, "First line").waitFor();
  const link = sidebar(page).getByRole("link", { name: "Ken Keyboard" });
  await tabTo(page, link, "Shift+Tab");
  await keyboard.press("Enter");
  await page.getByRole("heading", { name: "Ken Keyboard" }).waitFor();
  await message(page, "Hello Ken").waitFor();

  // Details open, and Escape closes them and goes back to the button.
  const opener = page.getByRole("main").getByRole("button", { name: "About this conversation" });
  await tabTo(page, opener, "Shift+Tab");
  await keyboard.press("Enter");
  await details(page).waitFor();
  await keyboard.press("Escape");
  await details(page).waitFor({ state: "detached" });
  await arrived(opener);

  // From one part of the page to the next, and back.
  await keyboard.press("Escape");
  await arrived(composer(page));
  await keyboard.press("F6");
  await arrived(link);
  await keyboard.press("F6");
  await arrived(page.getByRole("log"));
  await keyboard.press("Shift+F6");
  await arrived(link);

  // What else there is.
  await keyboard.press("Control+/");
  await dialog.getByText("Next unread conversation").waitFor();
  await keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });

  // A dialog that is given up goes back to where it was opened from.
  await tabTo(page, page.getByRole("link", { name: "Settings", exact: true }));
  await keyboard.press("Enter");
  const profile = page.getByRole("button", { name: "Edit profile" });
  await tabTo(page, profile);
  await keyboard.press("Enter");
  await dialog.waitFor();
  await keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
  await arrived(profile);

  // Out.
  await tabTo(page, page.getByRole("button", { name: "Sign out" }));
  await keyboard.press("Enter");
  await page.getByRole("button", { name: "Sign in" }).waitFor();
  await page.context().close();
});

test("should skip to the conversation, and let it be scrolled", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Long" });
  for (let i = 1; i <= 30; i++) {
    await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: `line ${i}` });
  }
  const visitor = await Visitor.open(browser, url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await message(page, "line 30").waitFor();

  await page.locator("body").evaluate(() => (document.activeElement as HTMLElement).blur());
  const skip = page.getByRole("link", { name: "Skip to the conversation" });
  await tabTo(page, skip);
  await page.keyboard.press("Enter");
  const log = page.getByRole("log");
  await tabTo(page, log);
  const before = await log.evaluate((element) => element.scrollTop);
  await page.keyboard.press("PageUp");
  await expect.poll(() => log.evaluate((element) => element.scrollTop)).toBeLessThan(before);
  await page.context().close();
});
