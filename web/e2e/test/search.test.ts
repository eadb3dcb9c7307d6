import { randomUUID } from "node:crypto";
import { type Account, account, sendMany } from "../src/accounts.js";
import { button, message, openSearch, searchField, sidebar, Visitor } from "../src/browser.js";
import { rows } from "../src/inbox.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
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
  tag: "@journey",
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
  await expect(hits).toHaveCount(3);
  await page.keyboard.type("花見");
  await expect(hits).toHaveCount(2);
  await expect.poll(() => hits.locator("mark").allTextContents()).toEqual(["花見", "花見"]);
  await expect.poll(() => hits.first().textContent()).toContain("…");
  await expect(hits.first().getByText("川の東側")).toBeVisible();

  // Selecting a filter chip writes its syntax into the field.
  await page.getByRole("button", { name: "送信者" }).click();
  await page.getByRole("button", { name: "Ken Mori" }).click();
  await expect(searchField(page)).toHaveValue(/ 花見 from:u[a-z0-9]+ $/);
  await page.getByRole("button", { name: "Ken Moriさんから", pressed: true }).waitFor();
  await page.getByText("メッセージ 2件").first().waitFor();

  await hits.last().getByRole("link").click();
  await message(page, "花見は土曜日です").waitFor();
  expect(new URL(page.url()).pathname).toBe(`/search/r/${roomId}/1`);
  await page.goBack();
  await page.getByRole("log").waitFor({ state: "hidden" });
  await expect(hits).toHaveCount(2);
  await expect.poll(() => searchField(page).inputValue()).toContain(`from:${ken.username}`);

  // The query stays in the recent searches until it is removed.
  await page.getByRole("button", { name: "検索キーワードを消す" }).click();
  await page.getByRole("button", { name: /を履歴から消す/ }).click();
  await page.getByText("最近の検索").waitFor({ state: "detached" });
  expect(visitor.consoleErrors).toEqual([]);
});

test("is a separate page with infinite scrolling on a phone", { tag: "@journey" }, async () => {
  const word = `w${randomUUID().slice(0, 8)}`;
  const texts = Array.from({ length: 70 }, (_, i) => `${word} number ${i + 1}`);
  const { ann } = await talk(`Trip ${word}`, texts);
  const visitor = await Visitor.open(url, PHONE);
  const { page } = visitor;
  await visitor.openSignedIn(ann);
  const hits = page.getByRole("region", { name: "Messages" }).getByRole("listitem");

  await openSearch(page);
  await expect(sidebar(page)).toBeHidden();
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
  await expect(hits).toHaveCount(70);
  await requested.waitFor();
  const { y = -1 } = (await requested.boundingBox()) ?? {};
  expect(y > 0 && y < PHONE.viewport.height).toBe(true);
  await page.goBack();
  await sidebar(page).waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});

test("shows ten results with ten keys, and keeps the search in the URL", async () => {
  // The word has no 7, which the query below would match.
  const word = `w${randomUUID().slice(0, 8).replaceAll("7", "x")}`;
  const texts = Array.from({ length: 10 }, (_, i) => `${word} item ${i + 1}.`);
  // The room's name matches too, and is listed above the messages.
  const { ann, roomId } = await talk(`Keys ${word}`, texts);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann);
  const selected = page.locator("[data-row][aria-current]");
  const focused = (text: string) => selected.and(page.locator(":focus")).getByText(text).waitFor();

  await openSearch(page);
  await page.keyboard.type(word);
  const keys = ["Enter", "j", "ArrowDown", "j", "j", "j", "j", "j", "j", "j"];
  for (const [index, key] of keys.entries()) {
    await page.keyboard.press(key);
    await focused(`item ${10 - index}.`);
    await message(page, `item ${10 - index}.`).waitFor();
    expect(page.url()).toBe(`${url}/search/r/${roomId}/${10 - index}#q=${word}`);
  }
  await page.keyboard.press("k");
  await focused("item 2.");
  await checkScreen(page, "search-result");
  await page.reload();
  await focused("item 2.");

  // Closing the conversation keeps a query that was changed beside it.
  await searchField(page).fill(`${word} 7`);
  await expect.poll(() => rows(page).first().textContent()).toContain("item 7.");
  await page.keyboard.press("ArrowDown");
  await focused("item 7.");
  await page.keyboard.press("Escape");
  await page.waitForURL(`${url}/search#q=${word}+7`);
  await page.getByRole("combobox", { name: "Sort by" }).selectOption("Best match");
  await page.getByRole("radio", { name: "Files" }).click();
  await page.getByRole("region", { name: "Files" }).getByText("No files found").last().waitFor();
  const link = `${url}/search#q=${word}+7&sort=best&tab=files`;
  expect(page.url()).toBe(link);

  await sidebar(page).getByRole("link", { name: "Later" }).click();
  await searchField(page).waitFor({ state: "detached" });
  await page.goBack();
  for (const tab of [page, await visitor.tab(link)]) {
    await tab.getByRole("radio", { name: "Files", checked: true }).waitFor();
    await expect(searchField(tab)).toHaveValue(`${word} 7`);
    await expect(tab.getByRole("combobox", { name: "Sort by" })).toHaveValue("best");
  }
  expect(visitor.consoleErrors).toEqual([]);
});

test("finds a word inside a text file, lists the file and previews it", async () => {
  const { ann, ken, roomId } = await talk(`Files ${randomUUID().slice(0, 8)}`, ["Hello"]);
  const notes = new File(["Agenda\nThe greenhouse needs a new thermostat."], "notes.txt");
  const { fileId } = await ken.api.files.send(roomId, notes);
  await ken.api.sendMessage(roomId, {
    clientId: randomUUID(),
    content: "Minutes",
    fileIds: [fileId],
  });
  const find = async () => (await ann.api.search("thermostat", { close: true })).closeMatches;
  await expect.poll(find).toHaveLength(1);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, "/search#q=thermostat");
  const hit = page.getByRole("region", { name: "Close matches" }).getByRole("link");

  await hit.filter({ hasText: "notes.txt" }).locator("mark").getByText("thermostat").waitFor();
  await page.getByRole("radio", { name: "Files" }).click();
  await page.getByRole("combobox", { name: "File type" }).selectOption("Spreadsheets");
  await hit.waitFor({ state: "detached" });
  await page.getByRole("combobox", { name: "File type" }).selectOption("Documents");
  await hit.getByText("greenhouse").click();
  await checkScreen(page, "search-files");
  await button(message(page, "Minutes"), "Preview notes.txt").click();
  await page.getByRole("dialog").getByText("needs a new thermostat").waitFor();
  await checkScreen(page, "text-preview");
  expect(visitor.consoleErrors).toEqual([]);
});
