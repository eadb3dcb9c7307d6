import { randomUUID } from "node:crypto";
import { expect, inject, test } from "vitest";
import { type Account, account, sendMany } from "../src/accounts.js";
import { message, openSearch, searchField, sidebar, Visitor } from "../src/browser.js";

const url = inject("url");
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

/** Creates a group of two users with these messages, and waits until they are indexed. */
async function talk(name: string, texts: readonly string[]) {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken Mori")]);
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name,
    memberIds: [ken.userId],
  });
  await sendMany(url, ken, roomId, texts);
  await found(ann, `in:"${name}"`, Math.min(texts.length, 200));
  return { ann, ken, roomId };
}

async function found({ api }: Account, text: string, count: number): Promise<void> {
  const find = async () => (await api.search(text, { limit: 200 })).messages.length;
  await expect.poll(find).toBe(count);
}

test("searches a conversation in Japanese, opens a result and returns", {
  tags: "journey",
}, async () => {
  const filler = "打ち合わせの記録です。".repeat(60);
  const { ann, ken, roomId } = await talk(`春 ${randomUUID().slice(0, 8)}`, [
    "🌸🌸 花見は土曜日です",
    `${filler}花見の場所は川の東側です。${filler}`,
    "雨なら日曜日にしましょう",
  ]);
  const visitor = await Visitor.open(url, { locale: "ja-JP" });
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  const hits = page.getByRole("region", { name: "メッセージ" }).getByRole("listitem");

  await page.getByRole("button", { name: "この会話を検索" }).click();
  await expect.poll(() => hits.count()).toBe(3);
  await page.keyboard.type("花見");
  await expect.poll(() => hits.count()).toBe(2);
  expect(await hits.locator("mark").allTextContents()).toEqual(["花見", "花見"]);
  expect(await hits.first().textContent()).toContain("…");
  expect(await hits.first().getByText("川の東側").isVisible()).toBe(true);

  // Selecting a filter chip writes its syntax into the field.
  await page.getByRole("button", { name: "送信者" }).click();
  await page.getByRole("button", { name: "Ken Mori" }).click();
  expect(await searchField(page).inputValue()).toMatch(/ 花見 from:u[a-z0-9]+ $/);
  await page.getByRole("button", { name: "Ken Moriさんから", pressed: true }).waitFor();
  await page.getByText("メッセージ 2件").first().waitFor();

  await hits.last().getByRole("link").click();
  await message(page, "花見は土曜日です").waitFor();
  expect(new URL(page.url()).pathname).toBe(`/r/${roomId}/1`);
  await page.goBack();
  await expect.poll(() => hits.count()).toBe(2);
  expect(await searchField(page).inputValue()).toContain(`from:${ken.username}`);

  // The query stays in the recent searches until it is removed.
  await page.getByRole("button", { name: "検索キーワードを消す" }).click();
  await page.getByRole("button", { name: /を履歴から消す/ }).click();
  await page.getByText("最近の検索").waitFor({ state: "detached" });
  expect(visitor.consoleErrors).toEqual([]);
});

test("is a separate page with infinite scrolling on a phone", {
  tags: "journey",
}, async () => {
  const word = `w${randomUUID().slice(0, 8)}`;
  const texts = Array.from({ length: 70 }, (_, i) => `${word} number ${i + 1}`);
  const { ann } = await talk(`Trip ${word}`, texts);
  const visitor = await Visitor.open(url, PHONE);
  const { page } = visitor;
  await visitor.openSignedIn(ann);
  const hits = page.getByRole("region", { name: "Messages" }).getByRole("listitem");

  await openSearch(page);
  expect(await sidebar(page).isVisible()).toBe(false);
  await searchField(page).fill(word);
  await hits.first().getByText("number 70").waitFor();
  await page.getByRole("region", { name: "People and conversations" }).getByText("Trip").waitFor();
  const scrolled = async () => {
    await hits.last().scrollIntoViewIfNeeded();
    return hits.count();
  };
  await expect.poll(scrolled).toBe(70);
  const requested = hits.filter({ hasText: "number 20" });
  await requested.tap();
  await message(page, `${word} number 20`).waitFor();

  // Back returns to the same position in the results, and then to the room list.
  await page.getByRole("link", { name: "Back to search" }).tap();
  await expect.poll(() => hits.count()).toBe(70);
  const { y = -1 } = (await requested.boundingBox()) ?? {};
  expect(y > 0 && y < PHONE.viewport.height).toBe(true);
  await page.goBack();
  await sidebar(page).waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});
