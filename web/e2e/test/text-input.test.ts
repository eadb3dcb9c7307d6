import { account, direct } from "../src/accounts.js";
import { composer, delivery, messages, storedMessage, textIn, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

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
  await storedMessage(page, "2*3*4").waitFor();
  await expect(messages(page).locator("table")).toHaveCount(1);

  await page.evaluate(() => {
    const [first, ...rest] = document.querySelectorAll("[role=log] article");
    getSelection()?.setBaseAndExtent(first as Node, 0, rest.at(-1) as Node, 1);
  });
  await page.keyboard.press("Control+C");

  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe(typed.join("\n"));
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
  await expect.poll(() => textIn(composer(page))).toBe("はい@佐藤 はる ok 👏🎉");
  await page.keyboard.press("Backspace");
  await expect.poll(() => textIn(composer(page))).toContain(":tada:");
  await page.keyboard.press("Control+Enter");
  await delivery(page, "👏", "acked").waitFor();
  expect(await stored()).toEqual([expect.stringContaining(`はい@${haru.username} ok 👏`)]);
});
