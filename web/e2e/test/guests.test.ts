import { randomUUID } from "node:crypto";
import { type Account, account, PASSWORD, registeredInBrowser, sendMany } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  message,
  openDetails,
  openMenu,
  openSettings,
  selectDetailsTab,
  sendMessage,
  sidebar,
} from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();
let admin: Account;

test.beforeAll(async () => {
  admin = await registeredInBrowser(url, sharedServer.admin);
});

test("an invited guest is marked, and is offered only what guests may do", async () => {
  const [ann, ken, mei] = await Promise.all([
    account(url, "Ann"),
    account(url, "Ken"),
    account(url, "Mei"),
  ]);
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Launch",
    memberIds: [ken.userId, mei.userId],
  });
  await sendMany(url, ken, roomId, ["Here is the plan"]);
  await mei.api.changes.react(roomId, 1, "👍");
  await Promise.all([ken.api.leave(roomId), mei.api.leave(roomId)]);

  const host = await open(ann, "/people");
  await button(host, "Invite").click();
  await host.getByRole("radio", { name: "Guest" }).click();
  await host.getByLabel("Access period").selectOption({ label: "30 days" });
  await expect(button(host, "Create link")).toBeDisabled();
  await checkScreen(host, "guest-invitation");
  await host.getByRole("checkbox", { name: "Launch" }).check();
  await button(host, "Create link").click();
  const link = await host.getByRole("textbox", { name: "Invite link" }).inputValue();
  await closeDialog(host);
  await sidebar(host).getByRole("link", { name: "Launch" }).click();

  const guest = await open(null, new URL(link).pathname);
  await guest.getByText("You join as a guest, with access for 30 days.").waitFor();
  await checkScreen(guest, "guest-landing");
  const username = `g${randomUUID().slice(0, 8)}`;
  await guest.getByLabel("Username").fill(username);
  await guest.getByLabel("Display name").fill("Gil");
  await guest.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await button(guest, "Create account").click();
  await composer(guest).waitFor();
  const rejected: string[] = [];
  guest.on("response", (response) => response.status() >= 400 && rejected.push(response.url()));
  await sendMessage(guest, "Thanks for having me");
  await message(host, "Thanks for having me").getByText("Guest").waitFor();
  await host.getByText("This conversation includes guests.").waitFor();
  await checkScreen(host, "guest-notice");

  // Of the former members, only the author has a name.
  await message(guest, "Here is the plan").getByText("Ken", { exact: true }).waitFor();
  await button(guest, "👍: Unknown user").waitFor();
  await ann.api.putMember(roomId, (await registeredInBrowser(url, username)).userId, "admin");
  await openDetails(guest, "Settings");
  await button(guest, "Banned users").waitFor();
  await expect(guest.getByRole("button", { name: /Invite|webhook|channel/ })).toHaveCount(0);
  await selectDetailsTab(guest, "Members");
  await guest.getByRole("region", { name: "Members" }).waitFor();
  await expect(button(guest, "Invite")).toHaveCount(0);
  await checkScreen(guest, "guest-view");
  await openMenu(guest, () => button(guest, "New conversation").click());
  await expect
    .poll(() => guest.getByRole("menuitem").allTextContents())
    .toEqual(["New direct message"]);
  await guest.goto("/people");
  await guest.getByText(`@${ann.username}`).waitFor();
  await expect(guest.getByRole("main").getByRole("button")).toHaveCount(2);
  await openSettings(guest);
  await button(guest, "Blocked users").waitFor();
  await expect(guest.getByText("Custom emoji")).toHaveCount(0);
  expect(rejected).toEqual([]);
});

test("an administrator makes a user a guest with an end date", async () => {
  const { username } = await account(url, "Noor");
  const page = await open(admin, "/manage/users");
  await page.getByRole("searchbox").fill(username);
  const row = page.getByRole("rowheader");
  await expect(row).toHaveCount(1);
  await chooseFromMenu(page, "Actions for Noor", "Guest and end date");
  await page.getByRole("switch", { name: "Guest" }).check();
  await page.getByLabel("End date").fill("2099-03-31");
  await checkScreen(page, "guest-access");
  await closeDialog(page, "Save");
  await row.getByText("Access until 31 March 2099 23:59").waitFor();
  expect((await admin.api.admin.people({ query: username })).users).toMatchObject([
    { guest: true, expiresAt: "2099-03-31T14:59:59.000Z" },
  ]);
});
