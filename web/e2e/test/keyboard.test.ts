import { randomUUID } from "node:crypto";
import type { Locator, Page } from "@playwright/test";
import { account, PASSWORD } from "../src/accounts.js";
import {
  composer,
  delivery,
  details,
  message,
  sidebar,
  switcher,
  textIn,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
/** Every element must be reachable within this many Tab presses. */
const MAX_TABS = 40;

/** Presses Tab until the target has focus, and asserts that the focus is visible. */
async function tabTo(page: Page, target: Locator, key: "Tab" | "Shift+Tab" = "Tab"): Promise<void> {
  await target.waitFor();
  for (let i = 0; i < MAX_TABS; i++) {
    if (await target.evaluate((element) => element === document.activeElement)) {
      await expect.poll(() => isMarked(page), `${target} shows its focus`).toBe(true);
      return;
    }
    await page.keyboard.press(key);
  }
  throw new Error(`${target} is not reached with ${key}`);
}

/** Whether the focused element or an ancestor shows a focus indicator. */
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

/** Waits until focus is on or inside the target. */
async function arrived(target: Locator): Promise<void> {
  await expect.poll(() => focused(target)).toBe(true);
}

test("supports all everyday tasks without a mouse", async () => {
  const ken = await account(url, "Ken Keyboard");
  const name = `k-${randomUUID().slice(0, 8)}`;
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const { keyboard } = page;
  const dialog = page.getByRole("dialog");
  const newButton = page.getByRole("button", { name: "New conversation" });

  // Register an account.
  await page.goto("/register");
  await tabTo(page, page.getByLabel("Username"));
  await keyboard.type(name);
  await tabTo(page, page.getByLabel("Display name"));
  await keyboard.type("Ann");
  await tabTo(page, page.getByLabel("Password", { exact: true }));
  await keyboard.type(PASSWORD);
  await keyboard.press("Enter");
  await sidebar(page).waitFor();

  // Create a channel through the menu's second item and the dialog, which traps focus.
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
    await expect.poll(() => focused(dialog)).toBe(true);
  }
  await tabTo(page, dialog.getByLabel("Name", { exact: true }));
  await keyboard.type(`${name}-one`);
  await keyboard.press("Enter");
  await page.getByRole("heading", { name: `${name}-one` }).waitFor();

  // The composer has focus. Type a message with a line break.
  await arrived(composer(page));
  await keyboard.type("First line");
  await keyboard.press("Shift+Enter");
  await keyboard.type("and second");
  await keyboard.press("Enter");
  await delivery(page, "and second", "acked").waitFor();

  // Find a user with Ctrl+K and write to them. Enter opens the first result.
  await keyboard.press("Control+k");
  await keyboard.type(ken.username);
  await keyboard.press("Enter");
  await page.getByRole("heading", { name: "Ken Keyboard" }).waitFor();
  await arrived(composer(page));
  await keyboard.type("Hello Ken");
  await keyboard.press("Enter");
  await delivery(page, "Hello Ken", "acked").waitFor();

  // Switch rooms with the search and arrows, with Alt+arrow, and through the list.
  await keyboard.press("Control+k");
  await keyboard.type(name);
  await keyboard.press("ArrowDown");
  await arrived(switcher(page).getByRole("link", { name: `${name}-one` }));
  await keyboard.press("ArrowUp");
  await arrived(switcher(page).getByRole("searchbox"));
  await keyboard.press("Escape");
  await arrived(composer(page));
  await keyboard.type("x");
  await expect.poll(() => textIn(composer(page))).toBe("x");
  await keyboard.press("Backspace");
  await keyboard.press("Alt+ArrowDown");
  await page.getByRole("heading", { name: `${name}-one` }).waitFor();
  await message(page, "First line").waitFor();
  const link = sidebar(page).getByRole("link", { name: "Ken Keyboard" });
  await tabTo(page, link, "Shift+Tab");
  await keyboard.press("Enter");
  await page.getByRole("heading", { name: "Ken Keyboard" }).waitFor();
  await message(page, "Hello Ken").waitFor();

  // Open the details. Escape closes them and returns focus to the button.
  const opener = page.getByRole("main").getByRole("button", { name: "Conversation details" });
  await tabTo(page, opener, "Shift+Tab");
  await keyboard.press("Enter");
  await details(page).waitFor();
  await keyboard.press("Escape");
  await details(page).waitFor({ state: "detached" });
  await arrived(opener);

  // Move between regions, forward and back.
  await keyboard.press("Escape");
  await arrived(composer(page));
  await keyboard.press("F6");
  await arrived(link);
  await keyboard.press("F6");
  await arrived(page.getByRole("log"));
  await keyboard.press("Shift+F6");
  await arrived(link);

  // Open the shortcuts dialog.
  await keyboard.press("Control+/");
  await dialog.getByText("Next unread conversation").waitFor();
  await keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });

  // Dismissing a dialog returns focus to its opener.
  await tabTo(page, page.getByRole("link", { name: "Settings", exact: true }));
  await keyboard.press("Enter");
  const profile = page.getByRole("button", { name: "Edit profile" });
  await tabTo(page, profile);
  await keyboard.press("Enter");
  await dialog.waitFor();
  await keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
  await arrived(profile);

  // Sign out.
  await tabTo(page, page.getByRole("button", { name: "Sign out" }));
  await keyboard.press("Enter");
  await page.getByRole("button", { name: "Sign in", exact: true }).waitFor();
});

test("skips to the conversation and scrolls it by keyboard", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Long" });
  for (let i = 1; i <= 30; i++) {
    await ann.api.sendMessage(roomId, { clientId: randomUUID(), content: `line ${i}` });
  }
  const visitor = await Visitor.open(url);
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
});
