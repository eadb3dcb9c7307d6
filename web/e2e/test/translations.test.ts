import type { Locator, Page } from "@playwright/test";
import { type Account, account, direct, sendFrames, sendMany } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  countNow,
  message,
  messages,
  messageToolsReady,
  NEW_CONTEXT,
  openMenu,
  signOut,
} from "../src/browser.js";
import { type Completion, ModelServer } from "../src/model-server.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors({ expectedErrors: /WebSocket/ });

let server: KodamaServer;
let model: ModelServer;
let ken: Account;

/** Keeps placeholders and numbers. The result is longer, so that rows grow. */
const translate = ({ input }: Completion) => ({
  source_language: "ja",
  translation: input
    .replace("報告です", "This is the report, which takes many more words to say in English: ")
    .replace("確認してください", "Please check"),
});

test.beforeAll(async () => {
  [server, model] = await Promise.all([KodamaServer.start(), ModelServer.start()]);
  ken = await account(server.url, "Ken");
  await model.connect(ken.api);
});

test.afterAll(async () => {
  model.close();
  await server.close();
});

test.beforeEach(() => {
  model.complete = translate;
  model.completions.length = 0;
});

async function channel(contents: readonly string[]) {
  const ann = await account(server.url, "Ann");
  const name = `sales-${ann.username}`;
  const { roomId } = await ken.api.createRoom({ roomType: "group", name, memberIds: [ann.userId] });
  await sendMany(server.url, ken, roomId, contents);
  return { ann, name, roomId };
}

const topOf = (row: Locator) => row.evaluate((element) => element.getBoundingClientRect().top);
const inputs = () => model.completions.map(({ input }) => input);

/** The item appears once the room's switch has loaded, which can be after the menu has opened. */
async function translateMessage(page: Page, text: string): Promise<void> {
  await messageToolsReady(page);
  await message(page, text).hover();
  await openMenu(page, () => button(message(page, text), "More").click());
  await page.getByRole("menuitem", { name: "Translate", exact: true }).click();
}

async function translateRoom(page: Page, name: string): Promise<void> {
  await chooseFromMenu(page, name, "Translate this conversation");
  await page.getByText("Translating with a model at 127.0.0.1").waitFor();
}

test("one message is translated with its mention, code and link, and an unfaithful answer is not shown", async () => {
  const ann = await account(server.url, "Ann");
  const { roomId } = await direct(ken, ann);
  await sendMany(server.url, ken, roomId, [
    `確認してください @${ann.username} \`npm test\` https://example.com/a`,
    "金額は 300 です",
  ]);
  const page = await open(ann, `/r/${roomId}`, { baseURL: server.url });

  await translateMessage(page, "確認してください");
  const row = message(page, "Please check");
  await expect(row).toContainText("Made by a model, at 127.0.0.1");
  await expect(row.locator("[data-typed]")).toHaveAttribute("lang", "en");
  await expect(row.locator("code")).toHaveText("npm test");
  await expect(row.locator("[data-typed]")).toContainText("@Ann");
  await expect(row.getByRole("link")).toHaveAttribute("href", "https://example.com/a");
  expect(inputs()).toHaveLength(1);

  model.complete = () => ({ source_language: "ja", translation: "The amount is 900" });
  await translateMessage(page, "金額");
  await expect(message(page, "金額は 300 です")).toContainText("Not translated");

  await button(row, "Show original").click();
  await expect(button(message(page, "確認してください"), "Show translation")).toBeFocused();
  await page.keyboard.press("Enter");
  await row.waitFor();
  await checkScreen(page, "translated-message");
});

test("a room translates only what is on screen, and keeps the reading position", async () => {
  const { ann, name, roomId } = await channel(
    Array.from({ length: 120 }, (_, i) => `報告です${i + 1}.`),
  );
  let answer = (): void => undefined;
  const answered = new Promise<void>((resolve) => {
    answer = resolve;
  });
  onTestFinished(answer);
  model.complete = (request) => answered.then(() => translate(request));
  const page = await open(ann, `/r/${roomId}/60`, {
    baseURL: server.url,
    viewport: { width: 360, height: 700 },
  });
  await expect(page.locator("article[data-seq='60']")).toBeInViewport();
  // After scrolling, the reading position is the first message that starts on screen.
  const seq = await page.getByRole("log").evaluate(async (log) => {
    log.scrollTop -= 100;
    await new Promise((next) => requestAnimationFrame(() => requestAnimationFrame(next)));
    const rows = [...log.querySelectorAll("article")];
    const { top } = log.getBoundingClientRect();
    return rows.find((row) => row.getBoundingClientRect().top >= top)?.dataset["seq"];
  });
  const anchor = page.locator(`article[data-seq='${seq}']`);
  await translateRoom(page, name);
  await expect.poll(inputs).not.toEqual([]);
  const top = await topOf(anchor);

  answer();

  await expect(anchor).toContainText("This is the report");
  await expect.poll(async () => Math.abs((await topOf(anchor)) - top)).toBeLessThan(2);
  const numbers = inputs().map((input) => Number(/\d+/.exec(input)));
  expect(numbers.filter((number) => Math.abs(number - 60) > 25)).toEqual([]);
});

test("a translated room covers threads, new messages and edits, until sign-out", async () => {
  const { ann, name, roomId } = await channel(["報告です1"]);
  await sendFrames(server.url, ken, [{ room_id: roomId, content: "報告です2", thread_seq: 1 }]);
  await sendMany(server.url, ann, roomId, ["報告です3"]);
  const page = await open(ann, `/r/${roomId}`, { baseURL: server.url });
  await translateRoom(page, name);
  await expect(message(page, "English: 1")).toContainText("Translated by a model");

  await sendMany(server.url, ken, roomId, ["報告です4"]);
  await message(page, "English: 4").waitFor();
  await ken.api.changes.edit(roomId, 4, "報告です5");
  await message(page, "English: 5").waitFor();
  expect(inputs()).not.toContain("報告です2");

  await page.reload();
  await message(page, "English: 1").getByText("1 reply").click();
  await message(page, "English: 2").waitFor();
  expect(inputs()).not.toContain("報告です3");
  await checkScreen(page, "translated-room");

  await signOut(page);
  await page.getByLabel("Username").waitFor();
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain("translate");
});

test("a failing model and a lost connection each cause one message", async () => {
  const { ann, name, roomId } = await channel(["報告です1", "報告です2", "報告です3"]);
  model.complete = () => Promise.reject(new Error("out of memory"));
  const page = await open(ann, `/r/${roomId}`, { baseURL: server.url, ...NEW_CONTEXT });
  await translateRoom(page, name);
  await expect(page.getByRole("alert")).toHaveText(/^Translation failed. The model is unavailable/);
  await checkScreen(page, "translation-failed");

  await page.context().setOffline(true);
  await button(page, "Try again").click();
  await expect(page.getByRole("alert").filter({ hasText: "Translation failed" })).toContainText(
    "Check your connection",
  );

  model.complete = translate;
  await page.context().setOffline(false);
  await expect(messages(page).filter({ hasText: "This is the report" })).toHaveCount(3);
  expect(await countNow(page.getByRole("alert"))).toBe(0);
});
