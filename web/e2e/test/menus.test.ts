import type { Locator, Page } from "@playwright/test";
import { account, sendMany } from "../src/accounts.js";
import { button, composer, countNow, message, messageToolsReady, sidebar } from "../src/browser.js";
import type { ContextOptions } from "../src/contexts.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
/** Also fails a test on a violation of the content security policy. */
const open = visitors();
const PHONE = { viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true };

async function openRoom(options?: ContextOptions): Promise<Page> {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Launch" });
  await sendMany(url, ann, roomId, ["Ready?"]);
  const page = await open(ann, `/r/${roomId}`, options);
  await messageToolsReady(page);
  return page;
}

const focused = (target: Locator) => target.and(target.page().locator(":focus")).waitFor();

/** Waits until the layer is within the window, directly above or below its control. */
async function expectAnchored(layer: Locator, control: Locator): Promise<void> {
  const anchor = await control.elementHandle();
  const measure = () =>
    layer.evaluate((element, anchor) => {
      const { top, bottom, left, right } = element.getBoundingClientRect();
      const at = anchor?.getBoundingClientRect() ?? new DOMRect();
      return {
        isAdjacent: Math.abs(Math.max(top - at.bottom, at.top - bottom) - 6) <= 1,
        fits: top >= 0 && left >= 0 && bottom <= innerHeight && right <= innerWidth,
      };
    }, anchor);
  await expect.poll(measure).toEqual({ isAdjacent: true, fits: true });
}

test("a menu fits a low window, and hands the focus back or on", async () => {
  const page = await openRoom({ viewport: { width: 1280, height: 320 } });
  const menu = page.getByRole("menu");
  await message(page, "Ready?").hover();
  await button(page, "More").click();
  await expectAnchored(menu, button(page, "More"));
  await page.keyboard.press("Escape");
  await focused(button(page, "More"));

  await button(page, "Message options").press("Enter");
  await focused(menu.getByRole("menuitem").first());
  await page.keyboard.press("Tab");
  await focused(composer(page));

  await button(page, "Launch").click();
  await expectAnchored(menu, button(page, "Launch"));
  await checkScreen(page, "room-menu");
  const row = sidebar(page).getByRole("link", { name: "Launch" });
  await row.click({ button: "right" });
  await expectAnchored(menu, row);
});

test("menus and popovers work by touch, and do not open the keyboard", async () => {
  const page = await openRoom(PHONE);
  const menu = page.getByRole("menu");
  await button(page, "Launch").tap();
  await menu.getByRole("menuitem", { name: "Move to section" }).tap();
  await expectAnchored(page.getByRole("menu", { name: "Move to section" }), button(page, "Launch"));
  await button(page, "Launch").tap();
  await menu.waitFor({ state: "detached" });

  await button(page, "Emoji").tap();
  const picker = page.getByRole("dialog", { name: "Emoji" });
  await picker.getByLabel("Search emoji").waitFor();
  await expectAnchored(picker, button(page, "Emoji"));
  expect(await countNow(picker.locator(":focus"))).toBe(0);
  await button(page, "Message options").tap();
  await picker.waitFor({ state: "detached" });
  await expectAnchored(menu, button(page, "Message options"));
});

test("a popover in a dialog takes the focus and closes first", async () => {
  const page = await open(await account(url, "Ann"), "/settings");
  await button(page, "Set a status").click();
  const picker = page.getByRole("dialog", { name: "Emoji" });
  await button(page, "Emoji").click();
  await focused(picker.getByLabel("Search emoji"));
  await picker.getByText("😀").first().waitFor();
  await checkScreen(page, "status-emoji");
  await expectAnchored(picker, button(page, "Emoji"));
  await page.keyboard.press("Escape");
  await picker.waitFor({ state: "detached" });
  await focused(button(page, "Emoji"));
});
