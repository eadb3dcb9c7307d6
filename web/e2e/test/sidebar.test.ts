import { account } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  openDetails,
  searchField,
  selectDetailsTab,
  sidebar,
  switcher,
  tabBar,
} from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
const open = visitors();

async function group() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Launch",
    memberIds: [ken.userId],
  });
  const path = `/r/${roomId}`;
  const page = await open(ann, path);

  return { ann, ken, roomId, path, page };
}

test("sections and favorites appear on the user's other device", async () => {
  const { ann, roomId, path, page } = await group();
  const other = await open(ann, path);
  const roomIn = (name: string) =>
    sidebar(other).getByRole("region", { name }).getByRole("link", { name: "Launch" });
  await chooseFromMenu(page, "Launch", "Move to section");
  await page.getByRole("menuitem", { name: "New section" }).click();
  await page.getByRole("textbox", { name: "Name", exact: true }).fill("Projects");
  await closeDialog(page, "Save");
  await roomIn("Projects").waitFor();
  await sidebar(other).getByRole("button", { name: "Projects", exact: true }).press("Enter");
  await sidebar(other)
    .getByRole("button", { name: "Projects", exact: true, expanded: false })
    .waitFor();
  await sidebar(page).getByRole("link", { name: "Launch" }).press("Shift+F10");
  await page.getByRole("menuitem", { name: "Add to favorites" }).press("Enter");
  await sidebar(page).getByRole("region", { name: "Favorites" }).locator("a:focus").waitFor();
  await roomIn("Favorites").waitFor();
  expect(await ann.api.sidebar()).toEqual({
    rev: 3,
    favorites: [roomId],
    sections: [{ name: "Projects", roomIds: [roomId], collapsed: true }],
  });
  await checkScreen(page, "sidebar-sections");
});

test("a member sees a new topic, and cannot post in an announcement room", async () => {
  const { ken, path, page } = await group();
  const member = await open(ken, path);
  await composer(member).waitFor();
  await openDetails(page);
  await button(page, "Edit topic").click();
  await page.getByRole("textbox", { name: "Topic" }).fill("Ships <b>Friday</b>");
  await closeDialog(page, "Save");
  await member.getByText("Ships <b>Friday</b>").waitFor();
  await selectDetailsTab(page, "Settings");
  await page.getByRole("switch", { name: "Only admins can post" }).click();
  await composer(member).waitFor({ state: "hidden" });
  await member.getByText("Write the first message.").waitFor({ state: "hidden" });
  await checkScreen(member, "announcement-room");
  await checkScreen(page, "announcement-settings");
});

test("the focus stays in the sidebar when a section is moved, renamed and deleted", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Launch", memberIds: [] });
  const long = "お客様とのプロジェクト".repeat(4);
  const sections = [
    { name: "Projects", roomIds: [roomId] },
    { name: long, roomIds: [] },
  ];
  await ann.api.setSidebar({ rev: 0, favorites: [], sections });
  const page = await open(ann, `/r/${roomId}`);
  await composer(page).waitFor();
  const focused = sidebar(page).locator(":focus");
  const choose = async (section: string, name: string) => {
    await button(page, `Actions for ${section}`).press("Enter");
    await page.getByRole("menuitem", { name }).press("Enter");
  };

  await choose("Projects", "Move down");
  await sidebar(page).locator(`section[aria-label="${long}"] + section :focus`).waitFor();
  await choose("Projects", "Rename section");
  await page.getByRole("textbox", { name: "Name", exact: true }).fill("Work");
  await page.keyboard.press("Enter");
  await sidebar(page).getByRole("region", { name: "Work" }).locator(":focus").waitFor();
  await checkScreen(await open(ann, "/", { viewport: { width: 390, height: 800 } }), "sidebar");
  await choose("Work", "Delete section");
  await button(page, "Actions for Work").waitFor({ state: "detached" });
  await expect(focused).toHaveCount(1);
  await sidebar(page).getByRole("link", { name: "Launch" }).waitFor();
  await button(page, "Undo").click();
  await button(page, "Actions for Work").waitFor({ state: "attached" });
});

test("the channel browser shows topics", async () => {
  const ann = await account(url, "Ann");
  const name = `news-${ann.userId}`;
  const topic = "Company news. 全社へのお知らせ。".repeat(8);
  const { roomId } = await ann.api.createRoom({ roomType: "channel", name });
  await ann.api.updateRoom(roomId, { topic });
  const page = await open(ann, `/r/${roomId}`);
  await composer(page).waitFor();
  await checkScreen(page, "long-topic");
  await button(page, "New conversation").click();
  await page.getByRole("menuitem", { name: "Browse channels" }).click();
  await page.getByRole("dialog").getByRole("searchbox").fill(name);
  await page.getByRole("dialog").getByText(topic).waitFor();
  await checkScreen(page, "channel-topics");
});

test("Ctrl+K returns to the previous room and leads to the search", async () => {
  const { ann, page } = await group();
  for (const name of ["Tea", "Never opened"]) {
    await ann.api.createRoom({ roomType: "group", name });
  }
  await sidebar(page).getByRole("link", { name: "Tea" }).click();
  await button(page, "Tea").waitFor();
  await page.keyboard.press("Control+k");
  await checkScreen(page, "switcher");
  await page.keyboard.press("Enter");
  await button(page, "Launch").waitFor();
  await composer(page).and(page.locator(":focus")).waitFor();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("no such name\n");
  await switcher(page).waitFor({ state: "detached" });
  await expect(searchField(page)).toHaveValue("no such name");
});

test("a phone leaves a room by a long press, and keeps the tab bar on all tabs", async () => {
  const ann = await account(url, "Ann");
  await ann.api.createRoom({ roomType: "group", name: "Launch" });
  const page = await open(ann, "/", { viewport: { width: 390, height: 800 } });
  const row = sidebar(page).getByRole("link", { name: "Launch" });
  await row.dispatchEvent("pointerdown", { pointerType: "touch" });
  await page.getByRole("menuitem", { name: "Leave" }).click();
  await closeDialog(page, "Leave");
  await row.waitFor({ state: "detached" });
  for (const name of ["Inbox", "Later", "People", "Chats", "You"]) {
    await tabBar(page).getByRole("link", { name }).click();
    await tabBar(page).locator("[aria-current]", { hasText: name }).waitFor();
  }
  // The test servers have no manual. The site's own tests check that this page exists.
  await expect(page.getByRole("link", { name: "User guide" })).toHaveAttribute(
    "href",
    "/manual/user/getting-started.html",
  );
});

test("the palette leads to a setting, and /remind sets a private reminder", async () => {
  const { ann, roomId, page } = await group();
  await composer(page).fill("/remind me tomorrow to call Ben");
  await composer(page).press("Enter");
  await page.getByText("Reminder set for").waitFor();
  const [note] = (await ann.api.savedMessages()).messages;
  expect(note).toMatchObject({ content: "call Ben", remindAt: expect.any(String) });
  expect(note?.roomId).not.toBe(roomId);
  await page.keyboard.press("Control+k");
  await page.keyboard.type("qiuet hours\n");
  await page.getByRole("switch", { name: "Quiet hours" }).and(page.locator(":focus")).waitFor();
});
