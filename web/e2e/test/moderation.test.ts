import { randomUUID } from "node:crypto";
import { type Account, account, direct, registeredInBrowser, sendMany } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  countNow,
  message,
  messageToolsReady,
  NEW_CONTEXT,
  openMenu,
  selectDetailsTab,
  sendMessage,
  storedMessage,
  textIn,
} from "../src/browser.js";
import { checkScreen, openAdminPage } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();
let admin: Account;

test.beforeAll(async () => {
  admin = await registeredInBrowser(url, sharedServer.admin);
});

/** Creates a channel that Ann owns and Ken is in. */
async function channel() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const name = `market-${randomUUID().slice(0, 8)}`;
  const { roomId } = await ann.api.createRoom({
    roomType: "channel",
    name,
    memberIds: [ken.userId],
  });
  return { ann, ken, name, roomId, path: `/r/${roomId}` };
}

test("a block collapses messages and closes the direct room on all devices", async () => {
  const { ann, ken, roomId, path } = await channel();
  const directPath = `/r/${(await direct(ann, ken)).roomId}`;
  await sendMany(url, ken, roomId, ["Buy my coins"]);
  const [page, second, blocked] = await Promise.all([
    open(ann, path),
    open(ann, directPath),
    open(ken, directPath),
  ]);
  await second.getByRole("main").getByText("Online").first().waitFor({ state: "attached" });
  await composer(second).fill("A draft");
  await messageToolsReady(page);
  await message(page, "Buy my coins").waitFor();
  await composer(page).press("Shift+Tab");
  await openMenu(page, () => button(page, "More").press("Enter"));
  await page.getByRole("menuitem", { name: "More actions" }).press("ArrowRight");
  await page.keyboard.press("b");
  await page.locator("[role=menuitem]:focus", { hasText: "Block" }).press("Enter");
  await button(page, "Block").waitFor();
  await checkScreen(page, "block-dialog");
  await closeDialog(page, "Block");
  await sendMany(url, ken, roomId, ["More coins"]);
  await message(page, "Message from a blocked user").nth(1).waitFor();
  expect(await countNow(page.getByText("coins"))).toBe(0);
  await button(page, "Show").first().press("Enter");
  await message(page, "Buy my coins").waitFor();
  await checkScreen(page, "block-collapsed");

  await second.getByText("You blocked this user.").waitFor();
  await checkScreen(second, "block-direct");
  await sendMessage(blocked, "Hello?");
  await message(blocked, "Hello?").getByText("You cannot send messages to this user.").waitFor();

  await blocked.goto("/people");
  await blocked.getByRole("searchbox").fill(ann.username);
  await blocked.getByRole("button", { name: ann.username }).click();
  await blocked.getByRole("dialog").getByRole("button", { name: "Message" }).click();
  await sendMessage(blocked, "Still there?");
  await message(blocked, "Still there?")
    .getByText("You cannot send messages to this user.")
    .waitFor();

  await page.goto("/settings");
  await button(page, "Blocked users").click();
  await page.getByText(`@${ken.username}`).waitFor();
  await checkScreen(page, "block-list");
  await button(page, "Unblock").click();
  await page.getByText("No blocked users").waitFor();
  await expect.poll(() => textIn(composer(second))).toBe("A draft");
});

test("a report from a phone reaches an administrator, who deletes the message", async () => {
  const { ann, ken, name, roomId, path } = await channel();
  const source = (await direct(ken, ann)).roomId;
  await sendMany(url, ken, source, ["Send me your <b>password</b>"]);
  const forward = { roomId: source, seq: 1 };
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "FYI", forward });
  const phone = await open(ann, path, {
    viewport: { width: 390, height: 800 },
    isMobile: true,
    hasTouch: true,
  });
  await messageToolsReady(phone);
  await message(phone, "Send me").dispatchEvent("pointerdown", {
    pointerType: "touch",
    isPrimary: true,
  });
  await button(phone, "More actions").tap();
  await button(phone, "Report message").tap();
  await phone.getByLabel("Reason").fill("Phishing");
  await checkScreen(phone, "report-dialog");
  await closeDialog(phone, "Report");

  const page = await open(admin, "/manage/compliance/reports");
  const report = page.getByRole("listitem").filter({ hasText: name });
  await report.getByText("Phishing").waitFor();
  await checkScreen(page, "report-queue");
  await button(report, "Delete message").click();
  await closeDialog(page, "Delete");
  await message(phone, "Message deleted").waitFor();
  await page.getByRole("radio", { name: "Closed" }).click();
  await report.getByText("Send me your <b>password</b>").waitFor();
  await button(report, "Reopen").click();
  await report.waitFor({ state: "detached" });
});

test("the owner turns on slow mode, bans a member and lifts the ban", async () => {
  const { ann, ken, path } = await channel();
  const [owner, member] = await Promise.all([open(ann, `${path}/about`), open(ken, path)]);
  await selectDetailsTab(owner, "Settings");
  await owner.getByLabel("Slow mode").selectOption({ label: "1 hour" });
  await member.getByRole("timer").waitFor();
  await checkScreen(owner, "slow-setting");
  await sendMessage(member, "First");
  await member.getByText("you can send again in").waitFor();
  await sendMessage(member, "Second");
  await member.getByRole("alert").getByText("Slow mode is on.").waitFor();
  await expect.poll(() => textIn(composer(member))).toBe("Second");
  await checkScreen(member, "slow-countdown");

  // A fresh page continues the countdown.
  const fresh = await open(ken, path, NEW_CONTEXT);
  await fresh.getByText("you can send again in").waitFor();
  await expect.poll(() => textIn(composer(fresh))).toBe("Second");

  // A page whose clock is ahead learns the remaining time from the rejection.
  await fresh.clock.setSystemTime(Date.now() + 3_600_000);
  await fresh.getByText("you can send again in").waitFor({ state: "detached" });
  await composer(fresh).press("Enter");
  await message(fresh, "Second").getByText("Slow mode is on.").waitFor();
  await fresh.getByText("you can send again in").waitFor();
  await expect.poll(() => textIn(composer(member))).toBe("");
  await composer(member).fill("Third");

  await selectDetailsTab(owner, "Members");
  await chooseFromMenu(owner, "Actions for Ken", "Ban from the conversation");
  await owner.getByLabel("Duration").selectOption({ label: "7 days" });
  await checkScreen(owner, "ban-dialog");
  await closeDialog(owner, "Ban");
  await member.getByText("You cannot read this channel.").waitFor();
  await button(member, "Join channel").click();
  await member.getByText("This account is banned").waitFor();
  await selectDetailsTab(owner, "Settings");
  await button(owner, "Banned users").click();
  await owner.getByText(/^Until /).waitFor();
  await checkScreen(owner, "ban-list");
  await button(owner, "Lift ban").click();
  await owner.getByText("No banned users").waitFor();
  await button(member, "Join channel").click();
  await expect.poll(() => textIn(composer(member))).toBe("Third");
});

test("a blocked word rejects a message and an edit, and both keep their text", async () => {
  onTestFinished(async () => void (await admin.api.admin.changeSettings({ blockedWords: [] })));
  const { ann, path } = await channel();
  const settings = await open(admin, "/manage/messages");
  await button(settings, "Edit words").click();
  await settings.getByLabel("One word or phrase per line").fill("zorblat\n\n ぞるぶら \nzorblat");
  await checkScreen(settings, "words-dialog");
  await closeDialog(settings, "Save");
  await settings.getByText("2 words").waitFor();
  await openAdminPage(settings, "Compliance");
  await settings.getByText("Blocked words:").first().waitFor();
  await checkScreen(settings, "words-audit");

  const page = await open(ann, path);
  await sendMessage(page, "You Zorblat");
  await message(page, "You Zorblat").getByText("contains a blocked word").waitFor();
  await button(message(page, "You Zorblat"), "Edit").click();
  await expect.poll(() => textIn(composer(page))).toBe("You Zorblat");
  await sendMessage(page, "You rock");
  await storedMessage(page, "You rock").waitFor();
  await messageToolsReady(page);
  await composer(page).press("ArrowUp");
  await page.getByRole("log").getByRole("textbox").fill("このぞるぶらめ");
  await page.keyboard.press("Enter");
  await message(page, "このぞるぶらめ").getByText("contains a blocked word").waitFor();
});
