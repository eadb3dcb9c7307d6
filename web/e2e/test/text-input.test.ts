import type { Page } from "playwright-core";
import { expect, inject, test } from "vitest";
import { account, direct } from "../src/accounts.js";
import { composer, delivery, message, messages, sendMessage, Visitor } from "../src/browser.js";

const url = inject("url");

/** Opens a conversation with a user named 佐藤 はる. */
async function conversation(options = {}) {
  const ann = await account(url, "Ann");
  const haru = await account(url, "佐藤 はる");
  const { roomId } = await direct(ann, haru);
  const visitor = await Visitor.open(url, options);
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await composer(visitor.page).waitFor();
  const stored = async () =>
    (await ann.api.messages(roomId)).messages.map((message) => message.content).toReversed();
  return { page: visitor.page, haru, stored };
}

/** Dispatches a paste event with this clipboard content. */
async function paste(page: Page, content: { readonly [type: string]: string }): Promise<void> {
  await composer(page).evaluate((area, given) => {
    const clipboardData = new DataTransfer();
    for (const [type, text] of Object.entries(given)) {
      clipboardData.setData(type, text);
    }
    const init = { clipboardData, bubbles: true, cancelable: true };
    area.dispatchEvent(new ClipboardEvent("paste", init));
  }, content);
}

test("copies messages as they were typed", async () => {
  const { page } = await conversation({ permissions: ["clipboard-read", "clipboard-write"] });
  const typed = [
    "C:\\Users\\ann\\.ssh and **bold**",
    "2. yes\n5. no",
    "a | b\n--- | ---\n2*3*4 | _x",
  ];
  for (const text of typed) {
    await composer(page).fill(text);
    await page.keyboard.press("Enter");
  }
  await delivery(page, "2*3*4", "acked").waitFor();
  await expect.poll(() => messages(page).locator("table").count()).toBe(1);

  await page.evaluate(() => {
    const [first, ...rest] = document.querySelectorAll("[role=log] article");
    getSelection()?.setBaseAndExtent(first as Node, 0, rest.at(-1) as Node, 1);
  });
  await page.keyboard.press("Control+C");

  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(typed.join("\n"));
});

test("autocompletes mentions by part of a name, and emoji by shortcode", async () => {
  const { page, haru, stored } = await conversation();
  await composer(page).pressSequentially("はい@ha");
  await page.getByRole("option", { name: "佐藤 はる" }).waitFor();
  await page.keyboard.press("Enter");
  await composer(page).pressSequentially("ok :拍手");
  await page.getByRole("option").first().waitFor();
  await page.keyboard.press("Enter");
  await composer(page).pressSequentially(":tada:");
  await expect.poll(() => composer(page).inputValue()).toBe(`はい@${haru.username} ok 👏🎉`);
  await page.keyboard.press("Control+Z");
  expect(await composer(page).inputValue()).toContain(":tada");
  await page.keyboard.press("Control+Enter");
  await delivery(page, "👏", "acked").waitFor();
  expect(await stored()).toEqual([expect.stringContaining(`はい@${haru.username} ok 👏`)]);
});

test("inserts a line break on Enter on a phone", async () => {
  const { page, stored } = await conversation({
    viewport: { width: 390, height: 800 },
    hasTouch: true,
    isMobile: true,
  });
  await composer(page).tap();
  await page.keyboard.type("one");
  await page.keyboard.press("Enter");
  await page.keyboard.type("two");
  await page.getByRole("button", { name: "Send" }).tap();
  await delivery(page, "two", "acked").waitFor();
  expect(await stored()).toEqual(["one\ntwo"]);
});

test("sends pasted cells as a table, and collapses a long text", async () => {
  const { page } = await conversation();
  await paste(page, {
    "text/plain": "部材\t数量\n杉\t48\n",
    "text/html": "<table><tr><td>部材</td></tr></table>",
  });
  await page.getByText("Table, 2 × 2").waitFor();
  await sendMessage(page, "見積です");
  await delivery(page, "見積です", "acked").waitFor();
  // The parser loads with the first text that needs it.
  await message(page, "見積です").locator("td").first().waitFor();
  expect(await message(page, "見積です").locator("td").allTextContents()).toEqual(["杉", "48"]);

  const log = Array.from({ length: 80 }, (_, i) => `line ${i + 1}`).join("\n");
  await paste(page, { "text/plain": log });
  await page.getByText("Text, 80 lines").waitFor();
  await sendMessage(page, "the log");
  await delivery(page, "the log", "acked").waitFor();
  expect(await message(page, "the log").textContent()).not.toContain("line 80");
  await message(page, "the log").getByRole("button", { name: "Show more" }).click();
  await page.getByText("line 80").waitFor();
});
