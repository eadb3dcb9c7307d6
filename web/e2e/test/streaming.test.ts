import { StreamWriter } from "@kodama/client";
import type { Locator, Page } from "@playwright/test";
import { botRoom } from "../src/bot-room.js";
import { button, countNow, jump, message, openSettings, sidebar } from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors();

const STEPS = Array.from({ length: 50 }, (_, i) => `- Check server ${i + 1} 🌲\n`).join("");

const announced = (page: Page, text: string) =>
  page.locator("[aria-live].sr-only p", { hasText: text });

/** Returns the pixels of content below the visible part of a list. */
const below = (log: Locator) =>
  log.evaluate((list) => list.scrollHeight - list.clientHeight - list.scrollTop);

test("an answer grows as Markdown, also for a late reader, and is announced once", async () => {
  const { ann, bot, roomId } = await botRoom();
  const page = await open(ann, `/r/${roomId}`, { reducedMotion: "no-preference" });
  const log = page.getByRole("log");
  const status = page.getByText("Helper is thinking…");
  // A status is not retained, so it is lost until the page watches the room.
  await expect
    .poll(() => bot.bots.setStatus(roomId, { text: "is thinking…" }).then(() => status.count()))
    .toBe(1);
  expect(await countNow(page.getByText("is typing"))).toBe(0);
  await checkScreen(page, "bot-status");

  const writer = await StreamWriter.start(bot, roomId);
  await log.getByText("Writing…").waitFor();
  await status.waitFor({ state: "detached" });
  writer.append("Run **this command** first:\n```sh\n./deploy --stag");
  await log.locator("strong", { hasText: "this command" }).waitFor();
  await log.locator("pre", { hasText: "./deploy --stag" }).waitFor();
  await checkScreen(page, "stream-growing");
  const late = await open(ann, `/r/${roomId}`);
  await message(late, "./deploy --stag").waitFor();

  for (const unit of `ing\n\`\`\`\n${STEPS}`.split("")) {
    writer.append(unit);
  }
  await message(page, "server 50 🌲").waitFor();
  await expect.poll(() => below(log)).toBeLessThan(2);
  await jump(page).waitFor({ state: "hidden" });

  // A reader who has scrolled up is not moved.
  await message(late, "server 50 🌲").waitFor();
  await late.getByRole("log").evaluate((list) => list.scrollTo(0, 300));
  await jump(late).waitFor();
  writer.append("\nThat is\n\nall.");
  await message(late, "all.").waitFor();
  await expect.poll(() => late.getByRole("log").evaluate((list) => list.scrollTop)).toBe(300);

  expect(await countNow(announced(page, "Helper"))).toBe(0);
  await writer.finish();
  await announced(page, "That is all.").waitFor();
  await page.getByText("Writing…").first().waitFor({ state: "detached" });
  expect(await countNow(announced(page, "Helper"))).toBe(1);
  expect(await message(page, "server 50").textContent()).not.toContain("edited");
  await expect.poll(() => below(log)).toBeLessThan(2);
});

test("a thread follows a growing answer, and shows its own ephemeral messages", async () => {
  const { ann, bot, roomId } = await botRoom();
  const writer = await StreamWriter.start(bot, roomId, { threadSeq: 1 });
  writer.append("Follow these steps:\n");
  const page = await open(ann, `/r/${roomId}`);
  await page.getByRole("log").getByText("1 reply").click();
  const thread = page.getByRole("complementary").getByRole("log");
  await thread.getByText("Follow these steps:").waitFor();
  writer.append(STEPS);
  await thread.getByText("server 50 🌲").waitFor();
  await expect.poll(() => below(thread)).toBeLessThan(2);
  await writer.finish();
  await announced(page, "server 50").waitFor();

  await bot.bots.sendEphemeral(roomId, {
    userId: ann.userId,
    content: "Ask Ben for access",
    threadSeq: 1,
  });
  await thread.getByText("Ask Ben").waitFor();
  await expect(page.getByRole("log").getByText("Ask Ben")).toHaveCount(1);
  expect(await countNow(announced(page, "Ask Ben"))).toBe(1);
  await checkScreen(page, "stream-thread");
  await button(thread, "Dismiss").click();
  await thread.getByText("Ask Ben").waitFor({ state: "detached" });
});

test("a mention in the final text marks the room", async () => {
  const { ann, bot, roomId } = await botRoom();
  // Reading a first answer proves that the page is connected.
  const writer = await StreamWriter.start(bot, roomId);
  const page = await open(ann, `/r/${roomId}`);
  writer.append("Done, ");
  await message(page, "Done,").waitFor();
  await openSettings(page);
  const next = await StreamWriter.start(bot, roomId);
  await next.finish({ content: `Please check, @${ann.username}` });
  await sidebar(page).getByRole("link", { name: "Helper mentioned you" }).waitFor();
});
