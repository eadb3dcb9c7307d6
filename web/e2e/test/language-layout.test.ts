import type { Locator, Page } from "@playwright/test";
import { type Account, account, sendFrames } from "../src/accounts.js";
import { message, searchField } from "../src/browser.js";
import { clipped, overflowing } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();
const ARABIC = "مرحبا بالجميع!";
const ENGLISH = "Hello everyone!";

let ann: Account;
let room: string;

test.beforeAll(async () => {
  ann = await account(url, "Ann");
  const layla = await account(url, "ليلى");
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Tea",
    memberIds: [layla.userId],
  });
  room = `/r/${roomId}`;
  await sendFrames(
    url,
    layla,
    [ARABIC, ENGLISH, "جرّب `--help`"].map((content) => ({ room_id: roomId, content })),
  );
});

async function setLanguage(page: Page, tag: string): Promise<void> {
  await page.evaluate(
    (newValue) => dispatchEvent(new StorageEvent("storage", { key: "kodama.language", newValue })),
    tag,
  );
  await page.locator(`html[lang=${tag}]`).waitFor({ state: "attached" });
}

/** Checks the screen that shows `content` in both languages, on a phone and on a desktop. */
async function expectFit(page: Page, content: string): Promise<void> {
  for (const [width, tag] of [
    [1280, "en-XA"],
    [360, "en-XA"],
    [360, "ar"],
    [1280, "ar"],
  ] as const) {
    await page.setViewportSize({ width, height: 800 });
    await setLanguage(page, tag);
    await page.locator(content).first().waitFor();
    await expect
      .poll(async () => [...(await overflowing(page)), ...(await clipped(page))], {
        message: `${page.url()} in ${tag} at ${width} px`,
      })
      .toEqual([]);
  }
}

/** The visual order of the first and the last character of an element's text. */
function textDirection(element: Locator): Promise<string> {
  return element.evaluate((it) => {
    const text = document.createTreeWalker(it, NodeFilter.SHOW_TEXT).nextNode() as Text;
    const x = (index: number) => {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + 1);
      return range.getBoundingClientRect().x;
    };
    return x(0) < x(text.length - 1) ? "ltr" : "rtl";
  });
}

function box(element: Locator): Promise<DOMRect> {
  return element.evaluate((it) => it.getBoundingClientRect().toJSON());
}

test("the main screens fit with longer texts and from right to left", async () => {
  await expectFit(await open(null, "/"), "input[name=password]");
  const page = await open(ann, "/inbox");
  await expectFit(page, "[data-row]");
  for (const [path, content] of [
    [room, "[role=log] article"],
    [`${room}/thread/1`, "[data-part=panel] [data-message-input]"],
    [`${room}/about`, "[role=tabpanel] button"],

    ["/settings", "[role=switch]"],
  ] as const) {
    await page.goto(path);
    await page.locator(content).first().waitFor();
    await expectFit(page, content);
  }
  await page.goto("/search");
  await searchField(page).fill("everyone");
  await expectFit(page, "[data-row] mark");
  await page.keyboard.press("Control+/");
  await expectFit(page, "[role=dialog] kbd");
  await expectFit(
    await open({ username: sharedServer.admin }, "/manage/messages"),
    "[role=switch]",
  );
});

test("Arabic mirrors the layout, and user text keeps its own direction", async () => {
  const page = await open(ann, `${room}/about`);
  const tabs = page.getByRole("tab");
  await tabs.nth(1).click();
  for (const tag of ["en", "ar"]) {
    await setLanguage(page, tag);
    await expect.poll(() => textDirection(message(page, ARABIC).getByText(ARABIC))).toBe("rtl");
    await expect.poll(() => textDirection(message(page, ENGLISH).getByText(ENGLISH))).toBe("ltr");
    await expect.poll(() => textDirection(page.getByRole("log").locator("code"))).toBe("ltr");
    await expect.poll(() => textDirection(page.getByText(`@${ann.username}`))).toBe("ltr");
  }

  const main = await box(page.getByRole("main"));
  expect((await box(tabs.first())).right).toBeLessThan(main.left);
  await page.keyboard.press("ArrowLeft");
  await tabs.nth(2).and(page.locator(":focus")).waitFor();
  const icon = page.locator("main .lucide-panel-right");
  await expect.poll(() => icon.evaluate((it) => getComputedStyle(it).scale)).toBe("-1 1");

  const title = page.locator("main header [aria-haspopup=menu]").first();
  await title.click();
  await expect
    .poll(async () => (await box(page.getByRole("menu"))).right)
    .toBeCloseTo((await box(title)).right, -1);
});
