import { expect, inject, test } from "vitest";
import { account, direct } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  message,
  sendMessage,
} from "../src/browser.js";
import { visitors } from "../src/visitors.js";

const url = inject("url");
const open = visitors();
const MENU = "Message options";

async function conversation() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  // Ken works only three days from now.
  const days = [(new Date().getUTCDay() + 3) % 7 || 7];
  await ken.api.updateMe({ workingHours: { days, from: "09:00", to: "18:00", timeZone: "UTC" } });
  const { roomId } = await direct(ann, ken);
  const stored = async () => (await ann.api.messages(roomId)).messages;
  return { ann, stored, page: await open(ann, `/r/${roomId}`) };
}

test("continues and ends a list, and undo turns a rich paste into text", async () => {
  const { page } = await conversation();
  const box = composer(page);
  await box.fill("- rake");
  await box.press("Shift+Enter");
  await page.keyboard.type("hoe");
  await box.press("Shift+Enter");
  await box.press("Shift+Enter");
  await box.evaluate((field) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "Dig now");
    clipboardData.setData(
      "text/html",
      '<style>p{}</style><span style="font-weight:700">Dig</span> now',
    );
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  });
  await button(page, "Paste as text instead").waitFor();
  expect(await box.inputValue()).toBe("- rake\n- hoe\n**Dig** now");
  await box.press("ControlOrMeta+z");
  expect(await box.inputValue()).toBe("- rake\n- hoe\nDig now");
});

test("formats Japanese text during an IME composition, and undo reverts a shortcut", async () => {
  const { page } = await conversation();
  const box = composer(page);
  await chooseFromMenu(page, MENU, "Formatting");
  await box.fill("これは");
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Input.imeSetComposition", {
    text: "大事",
    selectionStart: 2,
    selectionEnd: 2,
  });
  await button(page, "Block quote").click();
  expect(await box.inputValue()).toBe("> これは大事");

  const select = () => box.evaluate((area: HTMLTextAreaElement) => area.setSelectionRange(5, 7));
  await select();
  await box.press("Control+b");
  await expect.poll(() => box.inputValue()).toBe("> これは**大事**");
  await box.press("Control+z");
  expect(await box.inputValue()).toBe("> これは大事");
  await select();
  await box.press("Control+i");
  await button(page, "Send").click();
  expect(await message(page, "大事").locator("em").textContent()).toBe("大事");
});

test("highlights code with enough contrast, and ticks a checklist", async () => {
  const { page, stored } = await conversation();
  await sendMessage(page, '- [ ] review\n```js\nconst a = run("b", 1); // c\n```');
  await page.locator("pre span[style*=code-keyword]").waitFor();
  await page.getByRole("checkbox", { name: "review", disabled: false }).click();
  await expect.poll(async () => (await stored())[0]?.content).toContain("- [x] review");
  expect(await violations(page, "code and checklist")).toEqual([]);
});

test("schedules a file for the recipient's working hours, then edits, moves and deletes it", async () => {
  const { ann, page, stored } = await conversation();
  const waiting = async () => (await ann.api.scheduled.list()).scheduled;
  await composer(page).fill("Report");
  await page
    .locator("[data-composer] input[type=file]")
    .setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("a") });
  await button(page, "Send later").click();
  await page.getByRole("radio", { name: "When they start work", checked: true }).waitFor();
  expect(await violations(page, "send later")).toEqual([]);
  await closeDialog(page, "Schedule");
  expect(await composer(page).inputValue()).toBe("");
  expect(await waiting()).toMatchObject([
    { sendAt: expect.stringContaining("T09:00"), fileIds: [expect.any(String)] },
  ]);

  await page.getByRole("link", { name: "1 scheduled message" }).click();
  await button(page, "Edit").click();
  await page.getByRole("dialog").getByRole("textbox").fill("Final report");
  await closeDialog(page, "Save");
  await button(page, "Reschedule").click();
  await page.getByLabel("Time", { exact: true }).fill("19:30"); // in Tokyo
  await closeDialog(page, "Schedule");
  expect(await waiting()).toMatchObject([
    { content: "Final report", sendAt: expect.stringContaining("T10:30") },
  ]);
  await button(page, "Delete").click();
  await closeDialog(page, "Delete");
  expect([await waiting(), await stored()]).toEqual([[], []]);
});
