import type { Locator } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  delivery,
  message,
  messageToolsReady,
  sendMessage,
  storedMessage,
  textIn,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();
const MENU = "Message options";

async function conversation() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  // Ken works only three days from now.
  const days = [(new Date().getUTCDay() + 3) % 7 || 7];
  await ken.api.updateMe({ workingHours: { days, from: "09:00", to: "18:00", timeZone: "UTC" } });
  const { roomId } = await direct(ann, ken);
  const stored = async () => (await ann.api.messages(roomId)).messages;
  return { ann, ken, stored, page: await open(ann, `/r/${roomId}`) };
}

/** Pastes as the browser would, without the system's clipboard. */
function paste(input: Locator, text: string, html: string): Promise<void> {
  return input.evaluate(
    (element, types) => {
      const clipboardData = new DataTransfer();
      for (const [type, data] of Object.entries(types)) {
        clipboardData.setData(type, data);
      }
      element.dispatchEvent(
        new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }),
      );
    },
    { "text/plain": text, "text/html": html },
  );
}

test("writes formatting, chips, a list and code, and an edit that changes nothing sends nothing", async () => {
  const { ann, ken, page, stored } = await conversation();
  const name = `seeds-${ann.username}`;
  const channel = await ann.api.createRoom({ roomType: "channel", name });
  const box = composer(page);
  await box.pressSequentially("_Hi_ @Ke");
  await page.getByRole("option", { name: ken.username }).click();
  await page.keyboard.type(`see #${name.slice(0, -1)}`);
  await page.getByRole("option", { name }).waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Shift+Enter");
  await page.keyboard.type("- rake\nhoe\n\n```sh\nls *.txt\n```docs");
  await expect
    .poll(() => textIn(box))
    .toBe(`_Hi_ @Ken see #${name} \n- rake\n- hoe\n\`\`\`sh\nls *.txt\n\`\`\`\ndocs`);
  await page.keyboard.press("Shift+Home");
  await page.keyboard.press("Control+k");
  await page.getByLabel("Link address").fill("example.com");
  expect(await violations(page, "editor")).toEqual([]);
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");

  await storedMessage(page, "rake").waitFor();
  const [sent] = await stored();
  expect(sent).toMatchObject({
    content: `_Hi_ @${ken.username} see [#${name}](${url}/r/${channel.roomId}) \n- rake\n- hoe\n\`\`\`sh\nls *.txt\n\`\`\`\n[docs](https://example.com/)`,
    mentions: [{ userId: ken.userId }],
  });

  await messageToolsReady(page);
  await box.press("ArrowUp");
  const edit = page.getByRole("log").getByRole("textbox");
  await edit.locator("[data-mention]").waitFor();
  await edit.press("Enter");
  await edit.waitFor({ state: "detached" });
  await sendMessage(page, "marker");
  await delivery(page, "marker", "acked").waitFor();
  expect((await stored()).find(({ seq }) => seq === sent?.seq)).toEqual(sent);
});

test("a rich paste loads nothing, and can be undone or turned into text", async () => {
  const { page } = await conversation();
  const seen: string[] = [];
  page.on("request", (request) => request.url().includes("pasted") && seen.push(request.url()));
  page.on("console", (line) => line.type() === "error" && seen.push(line.text()));
  const box = composer(page);
  const html = `<style>@import "/pasted.css"</style><link rel="stylesheet" href="/pasted.css">
    <img src="/pasted.png" onerror="console.error('ran')"><iframe src="/pasted"></iframe>
    <span style="font-weight:700;background:url(/pasted.png)">Dig</span> now`;
  await box.fill("Typed ");
  await paste(box, "Dig now", html);
  await expect.poll(() => box.locator("strong").textContent()).toBe("Dig");
  await button(page, "Paste as text instead").click();
  expect([await textIn(box), await box.locator("strong").count()]).toEqual(["Typed Dig now", 0]);

  await paste(box, "!", `${"<div>".repeat(100_000)}!`);
  await page.getByText("too complex to paste").waitFor();
  await paste(box, "line\n".repeat(1_000_000), "");
  await page.getByText("too long for a message").waitFor();
  await box.press("Enter");
  await delivery(page, "Typed Dig now!", "acked").waitFor();
  expect(seen).toEqual([]);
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
  await expect.poll(() => box.locator("[data-quote]").textContent()).toBe("> これは大事");

  await box.press("Shift+ArrowLeft");
  await box.press("Shift+ArrowLeft");
  await box.press("Control+b");
  await expect.poll(() => box.locator("strong").textContent()).toBe("大事");
  await box.press("Control+z");
  await expect(box.locator("strong")).toHaveCount(0);
  await box.press("Control+i");
  await button(page, "Send").click();
  await expect.poll(() => message(page, "大事").locator("em").textContent()).toBe("大事");
});

test("the text area works until the editor has loaded, and hands over its text and caret", async () => {
  const { page, stored } = await conversation();
  await composer(page).waitFor();
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route("**/assets/RichField-*", (route) => released.then(() => route.continue()));
  await page.reload();
  await page.locator("textarea[data-provisional]").pressSequentially("```\nls\n```");
  await page.keyboard.press("Enter");
  await page.keyboard.type("a **b**");
  release();
  await composer(page).locator("strong").waitFor();
  await page.keyboard.type("c");
  await page.keyboard.press("Enter");
  await expect.poll(stored).toMatchObject([{ content: "```\nls\n```" }, { content: "a **bc**" }]);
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
  await expect.poll(() => textIn(composer(page))).toBe("");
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
