import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { account, PASSWORD } from "../src/accounts.js";
import {
  button,
  chooseForMessage,
  chooseFromMenu,
  composer,
  delivery,
  details,
  message,
  messages,
  openDetails,
  selectDetailsTab,
  sendMessage,
  sidebar,
  Visitor,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

/** Selects an item from a member's menu in the details panel. */
async function act(page: Page, name: string, item: string): Promise<void> {
  await selectDetailsTab(page, "Members");
  await details(page)
    .getByRole("button", { name: `Actions for ${name}` })
    .click();
  await page.getByRole("menuitem", { name: item }).click();
}

test("an owner manages a group, and each member sees the changes", async () => {
  const ken = await account(url, "Ken");
  const mei = await account(url, "Mei");
  const here = await Visitor.open(url);
  const there = await Visitor.open(url);
  const { page } = here;
  const dialog = page.getByRole("dialog");
  await here.openSignedIn(await account(url, "Ann"));
  await there.openSignedIn(ken);

  // Create a group with Ken, who sees it immediately, then invite Mei.
  await page.getByRole("button", { name: "New conversation" }).click();
  await page.getByRole("menuitem", { name: "New channel" }).click();
  await dialog.getByRole("switch", { name: "Private channel" }).click();
  await dialog.getByLabel("Name", { exact: true }).fill("Tea");
  await dialog.getByRole("searchbox").fill(ken.username);
  await dialog.getByRole("button", { name: `@${ken.username}` }).click();
  await dialog.getByRole("button", { name: "Create", exact: true }).click();
  await page.getByRole("heading", { name: "Tea" }).waitFor();
  await sidebar(there.page).getByRole("link", { name: "Tea" }).click();
  await composer(there.page).waitFor();
  await openDetails(page);
  await selectDetailsTab(page, "Members");
  await details(page).getByRole("button", { name: "Invite" }).click();
  await dialog.getByRole("searchbox").fill(mei.username);
  await dialog.getByRole("button", { name: `@${mei.username}` }).click();
  await dialog.getByRole("button", { name: "Invite 1 person" }).click();
  await details(page).getByText(`@${mei.username}`).waitFor();

  // Read receipts are shown.
  const { roomId } = (await mei.api.rooms()).rooms[0] ?? { roomId: "" };
  await sendMessage(page, "Who is in?");
  await message(there.page, "Who is in?").waitFor();
  const readers = message(page, "Who is in?").getByRole("button", { name: "read up to here" });
  await readers.filter({ hasText: "Ken has" }).waitFor();
  await mei.api.markRead(roomId, 1);
  await readers.filter({ hasText: /Ken and Mei|Mei and Ken/ }).waitFor();
  await there.page.getByText("3 members").waitFor();

  // Rename the room and change a member's role.
  await selectDetailsTab(page, "About");
  await details(page).getByRole("button", { name: "Rename" }).click();
  await dialog.getByLabel("Name", { exact: true }).fill("Coffee");
  await dialog.getByRole("button", { name: "Save" }).click();
  await there.page.getByRole("heading", { name: "Coffee", level: 1 }).waitFor();
  await openDetails(there.page);
  await expect(details(there.page).getByRole("button", { name: "Rename" })).toHaveCount(0);
  await act(page, "Ken", "Make admin");
  await details(there.page).getByRole("button", { name: "Rename" }).waitFor();
  await act(page, "Ken", "Remove admin role");
  await details(there.page).getByRole("button", { name: "Rename" }).waitFor({ state: "detached" });

  // A removed member is notified and loses access to the room.
  await act(page, "Ken", "Remove from the conversation");
  await dialog.getByRole("button", { name: "Remove" }).click();
  await there.page.getByText("Coffee").first().waitFor();
  await sidebar(there.page).getByRole("link", { name: "Coffee" }).waitFor({ state: "detached" });
  await composer(there.page).waitFor({ state: "detached" });
  await details(page).getByText(`@${ken.username}`).waitFor({ state: "detached" });
  await sendMessage(page, "Only for two");
  await message(page, "Only for two").waitFor();
  await expect(messages(there.page)).toHaveCount(0);
});

test("any user can find, preview, join and leave a channel", async () => {
  const owner = await account(url, "Owner");
  const name = `tea-${randomUUID().slice(0, 8)}`;
  const { roomId } = await owner.api.createRoom({ roomType: "channel", name });
  await owner.api.sendMessage(roomId, { clientId: randomUUID(), content: "Welcome to all" });
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  await visitor.openSignedIn(await account(url, "Ann"), `/r/${roomId}`);

  // Open the channel by URL before joining.
  await page.getByRole("main").getByRole("button", { name: "Join" }).waitFor();
  await message(page, "Welcome to all").waitFor();
  await expect(composer(page)).toHaveCount(0);
  await page.goto("/");
  await page.getByRole("button", { name: "New conversation" }).click();
  await page.getByRole("menuitem", { name: "Browse channels" }).click();
  // A user who finds no suitable channel can create one.
  await dialog.getByRole("listitem").first().waitFor();
  await dialog.getByRole("button", { name: "New channel" }).click();
  await dialog.getByRole("heading", { name: "Create a channel" }).waitFor();
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
  await page.getByRole("button", { name: "New conversation" }).click();
  await page.getByRole("menuitem", { name: "Browse channels" }).click();
  await dialog.getByRole("searchbox").fill(name);
  await dialog.getByRole("button", { name: `Join: ${name}` }).click();
  await message(page, "Welcome to all").waitFor();
  await sendMessage(page, "Thank you");
  await delivery(page, "Thank you", "acked").waitFor();
  await sidebar(page).getByRole("link", { name }).waitFor();

  await openDetails(page);
  await details(page).getByRole("button", { name: "Leave" }).click();
  await dialog.getByRole("button", { name: "Leave" }).click();
  await page.getByRole("heading", { name: "Inbox" }).waitFor();
  await sidebar(page).getByRole("link", { name }).waitFor({ state: "detached" });
});

test("members manage a new channel until its owner turns that off", async () => {
  const [ken, mei] = await Promise.all([account(url, "Ken"), account(url, "Mei")]);
  const name = `tea-${randomUUID().slice(0, 8)}`;
  const here = await Visitor.open(url);
  const there = await Visitor.open(url);
  const [owner, member] = [here.page, there.page];
  await here.openSignedIn(await account(url, "Ann"));
  await there.openSignedIn(ken);
  await chooseFromMenu(owner, "New conversation", "New channel");
  const creation = owner.getByRole("dialog");
  await creation.getByLabel("Name", { exact: true }).fill(name);
  await creation.getByRole("searchbox").fill(ken.username);
  await creation.getByRole("button", { name: `@${ken.username}` }).click();
  await button(creation, "Create").click();
  await owner.getByRole("heading", { name }).waitFor();
  await sendMessage(owner, "The runbook");

  await sidebar(member).getByRole("link", { name }).click();
  await chooseForMessage(member, "The runbook", "Pin");
  await owner.getByRole("button", { name: "The runbook 1/1" }).waitFor();
  const dialog = member.getByRole("dialog");
  await openDetails(member, "About");
  await button(details(member), "Edit topic").click();
  await dialog.getByRole("textbox").fill("Outage since noon");
  await button(dialog, "Save").click();
  await owner.getByText("Outage since noon").first().waitFor();
  await expect(button(details(member), "Rename")).toHaveCount(0);
  await selectDetailsTab(member, "Members");
  await button(details(member), "Invite").click();
  await dialog.getByRole("searchbox").fill(mei.username);
  await dialog.getByRole("button", { name: `@${mei.username}` }).click();
  await button(dialog, "Invite 1 person").click();
  await details(member).getByText(`@${mei.username}`).waitFor();

  await openDetails(owner, "Settings");
  await details(owner).getByRole("switch", { name: "Members can manage this channel" }).waitFor();
  await details(owner).getByRole("switch", { name: "Members can manage this channel" }).click();
  await button(details(member), "Invite").waitFor({ state: "detached" });
  await selectDetailsTab(member, "About");
  await button(details(member), "Leave").waitFor();
  await expect(button(details(member), "Edit topic")).toHaveCount(0);
});

test("a room link still opens the room after registering", async () => {
  const owner = await account(url, "Owner");
  const name = `tea-${randomUUID().slice(0, 8)}`;
  const { roomId } = await owner.api.createRoom({ roomType: "channel", name });
  const visitor = await Visitor.open(url);
  const { page } = visitor;

  await page.goto(`/r/${roomId}`);
  await page.getByRole("link", { name: "Create account" }).click();
  await page.reload();
  await page.getByLabel("Username").fill(`u${randomUUID().replaceAll("-", "").slice(0, 12)}`);
  await page.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await page.getByRole("button", { name: "Create account" }).click();

  await page.getByRole("main").getByRole("button", { name: "Join" }).waitFor();
  await page.getByRole("heading", { name }).waitFor();
});
