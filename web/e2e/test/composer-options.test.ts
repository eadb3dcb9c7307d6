import { account, direct } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  message,
  messageToolsReady,
  sendMessage,
  textIn,
} from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();

test("the formatting toolbar and polls work by keyboard and fit a phone", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const page = await open(ann, `/r/${roomId}`);
  const press = async (...keys: string[]) => {
    for (const key of keys) {
      await page.keyboard.press(key);
    }
  };
  await sendMessage(
    page,
    '- [x] 見積書を送る\n- [ ] Review\n```js\nconst total = sum("cedar", 12); // before tax\n```',
  );
  await page.locator("pre span[style*=code-keyword]").waitFor();

  await composer(page).fill("Lunch");
  await press("Control+a", "Tab", "Enter");
  await button(page, "Bold").press("ArrowRight");
  await button(page, "Italic").and(page.locator(":focus")).press("Enter");
  await expect.poll(() => composer(page).locator("em").textContent()).toBe("Lunch");

  await button(page, "Message options").press("Enter");
  await page.locator("[role=menuitem]:focus").waitFor();
  await press("ArrowDown");
  await page.locator("[role=menuitem]:focus", { hasText: "Create a poll" }).press("Enter");
  await page.getByLabel("Option 1").fill("駅前のそば屋で日替わり定食を食べてから現場へ向かう");
  await press("Enter");
  await page.keyboard.type("Curry");
  await checkScreen(page, "poll-dialog");
  await closeDialog(page, "Send");
  await button(message(page, "Lunch"), "Curry, 0 votes").press("Space");
  await button(page, "Curry, 1 vote").and(page.locator(":focus")).waitFor();
  await messageToolsReady(page);
  await composer(page).press("ArrowUp");
  await page.getByText("A message with votes, confirmations or decisions").first().waitFor();
  await checkScreen(page, "writing");
});

test("editing a rejected poll keeps the text of its options", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const page = await open(ann, `/r/${roomId}`);
  await chooseFromMenu(page, "Message options", "Create a poll");
  await page.getByLabel("Question").fill("Lunch?");
  await page.getByLabel("Option 1").fill("Soba");
  await page.getByLabel("Option 2").fill("Curry");
  await ken.api.moderation.block(ann.userId);
  await closeDialog(page, "Send");
  await button(message(page, "Lunch?"), "Edit").click();
  await expect.poll(() => textIn(composer(page))).toBe("Lunch?\n- Soba\n- Curry");
  await expect(composer(page).locator("[data-line=item]")).toHaveCount(2);
});
