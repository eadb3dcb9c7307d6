import { randomUUID } from "node:crypto";
import { type Account, account } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import {
  closeDialog,
  details,
  dialogClosed,
  message,
  openDetails,
  openMenu,
  openSearch,
  openSettings,
  searchField,
  selectDetailsTab,
  sendMessage,
  sidebar,
  startDirect,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { adminSections, overflowing } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const admin = { username: sharedServer.admin };

const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const HARD = [
  "https://example.org/a/very/long/address/that/goes/on/and/on?and=on&and=on&and=on&and=on#the-end",
  "Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft".repeat(3),
  "とても長い日本語の文章が改行なしで続く場合でも、画面の幅に合わせてきちんと折り返されること。".repeat(
    3,
  ),
  "```\na line of code that is much too long for a telephone, and that must scroll by itself\n```",
];

/** Visits every screen in turn, as a user who chats with Ken. */
async function* screens(visitor: Visitor, ken: Account): AsyncGenerator<string> {
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  const choose = async (button: string, item: string) => {
    await openMenu(page, () => page.getByRole("button", { name: button }).click());
    await page.getByRole("menuitem", { name: item }).click();
    await dialog.waitFor();
  };
  const giveUp = async () => {
    await page.keyboard.press("Escape");
    await dialogClosed(page);
  };

  await page.goto("/");
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
  await page.getByText("This field is required.").first().waitFor();
  yield "sign in";
  await page.goto("/register");
  await page.getByRole("button", { name: "Create account" }).waitFor();
  yield "register";
  await page.goto(`/invite/${(await ken.api.invite()).code}`);
  await page.getByRole("heading", { name: "invited you" }).waitFor();
  yield "invitation";
  await page.goto("/invite/unknown");
  await page.getByText("no longer valid").waitFor();
  yield "an invitation that is over";
  await page.goto("/reset/unknown");
  await page.getByRole("heading").waitFor();
  yield "new password";
  await visitor.signIn(await account(url, "Ann"));
  await sidebar(page).waitFor();
  yield "home";
  await startDirect(page, ken.username);
  yield "a direct conversation before its first message";
  for (const text of HARD) {
    await sendMessage(page, text);
    await page.waitForURL(/\/r\//);
  }
  // Several short messages in a row from another user.
  const { roomId } = (await ken.api.rooms()).rooms[0] ?? { roomId: "" };
  for (const content of ["ok", "👍", "ok?"]) {
    await ken.api.sendMessage(roomId, { clientId: randomUUID(), content });
  }
  await message(page, "ok?").waitFor();
  yield "conversation";
  await page.goto("/");
  await sidebar(page).waitFor();
  await openSearch(page);
  await searchField(page).fill(admin.username);
  await page.getByText(`@${admin.username}`).waitFor();
  yield "search";
  await searchField(page).fill("zqxv wkjh");
  await page.getByText("No messages match").waitFor();
  yield "search without results";
  await searchField(page).fill("from:");
  await page.getByRole("region", { name: "Filter by sender" }).waitFor();
  yield "filter";
  await page.goto("/");
  await sidebar(page).waitFor();
  await page.getByRole("button", { name: "New conversation" }).click();
  await page.getByRole("menuitem").first().waitFor();
  yield "menu";
  await page.keyboard.press("Escape");
  for (const item of ["New direct message", "New channel", "Browse channels"]) {
    await choose("New conversation", item);
    yield item;
    await giveUp();
  }
  await openSettings(page);
  yield "settings";
  for (const name of [
    "Set a status",
    "Edit profile",
    "Username and email",
    "Password and security",
  ]) {
    await page.getByRole("button", { name }).click();
    await dialog.waitFor();
    yield name;
    await giveUp();
  }
  await page.goto("/people");
  await page.getByText("@").first().waitFor();
  yield "people";
  await page.getByText("@").first().click();
  await dialog.getByText("Username").waitFor();
  yield "profile card";
  await giveUp();
  await page.getByRole("button", { name: "Invite" }).click();
  await dialog.waitFor();
  yield "invite people";
  await page.getByRole("button", { name: "Create link" }).click();
  await dialog.getByRole("img", { name: "QR" }).waitFor();
  await page.keyboard.press("Escape");
  yield "an invitation to send";
  await closeDialog(page, "Close anyway");
  await page.goto("/share?text=Shared");
  await page.getByRole("heading", { name: "Share" }).waitFor();
  yield "share";
  await page.goto("/");
  await sidebar(page).waitFor();
  await page.keyboard.press("Control+/");
  await dialog.waitFor();
  yield "keyboard shortcuts";
  await giveUp();
  await choose("New conversation", "New channel");
  await dialog.getByRole("switch", { name: "Private channel" }).click();
  await dialog.getByLabel("Name", { exact: true }).fill("木霊 Tea");
  await dialog.getByRole("searchbox").fill(ken.username);
  await dialog.getByRole("button", { name: `@${ken.username}` }).click();
  yield "new group";
  await page.getByRole("button", { name: "Create", exact: true }).click();
  await page.getByRole("heading", { name: "木霊 Tea" }).waitFor();
  yield "empty conversation";
  await openDetails(page, "Members");
  await details(page).getByText(`@${ken.username}`).waitFor();
  yield "details";
  await page.getByRole("button", { name: /^Actions for Ken/ }).click();
  await page.getByRole("menuitem").first().waitFor();
  yield "member's menu";
  await page.keyboard.press("Escape");
  for (const [tab, name] of [
    ["Members", "Invite"],
    ["About", "Rename"],
    ["About", "Leave"],
    ["Settings", "Delete"],
  ] as const) {
    await selectDetailsTab(page, tab);
    await page.getByRole("complementary").getByRole("button", { name }).click();
    await dialog.waitFor();
    yield name;
    await giveUp();
  }
  await page.goto("/r/1");
  await page.getByText("does not exist").waitFor();
  yield "a room that is not there";
}

/** Visits the screens that only administrators see. */
async function* offices(visitor: Visitor): AsyncGenerator<string> {
  const { page } = visitor;
  await visitor.openSignedIn(admin, "/start");
  await page.getByLabel("Name your team").waitFor();
  yield "first questions";
  yield* adminSections(page);
  await page.goto("/manage/users");
  await page.getByRole("button", { name: "Invite", exact: true }).click();
  await page.getByRole("button", { name: "Revoke" }).first().waitFor();
  yield "invitations";
}

test("has no serious axe violations on any screen in either theme", async () => {
  const ken = await account(url, "Ken with a rather long name that does not fit everywhere");
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  const found: string[] = [];
  for await (const screen of screens(visitor, ken)) {
    found.push(...(await violations(visitor.page, screen)));
  }
  const operator = await Visitor.open(url);
  for await (const screen of offices(operator)) {
    found.push(...(await violations(operator.page, screen)));
  }

  expect(found).toEqual([]);
  expect([...visitor.consoleErrors, ...operator.consoleErrors]).toEqual([]);
});

test("fits the width of a phone on every screen", async () => {
  const ken = await account(url, "KenWithANameThatHasNoSpaceAnywhereAndGoesOnAndOnAndOn");
  // The smallest phone, which is as wide as a desktop window zoomed to 400%.
  const visitor = await Visitor.open(url, {
    ...PHONE,
    viewport: { width: 320, height: 640 },
  });
  const wide: string[] = [];
  for await (const screen of screens(visitor, ken)) {
    wide.push(...(await overflowing(visitor.page)).map((what) => `${screen}: ${what}`));
  }
  const operator = await Visitor.open(url, PHONE);
  for await (const screen of offices(operator)) {
    wide.push(...(await overflowing(operator.page)).map((what) => `${screen}: ${what}`));
  }

  expect(wide).toEqual([]);
});

test("shows either the list or the conversation on a phone", { tag: "@journey" }, async () => {
  const ken = await account(url, "Ken");
  const visitor = await Visitor.open(url, PHONE);
  const { page } = visitor;
  await visitor.openSignedIn(await account(url, "Ann"));
  await startDirect(page, ken.username);
  await expect(sidebar(page)).toBeHidden();
  await page.getByRole("textbox").tap();
  await sendMessage(page, "From a phone");
  await message(page, "From a phone").waitFor();
  await page.getByRole("link", { name: "Back" }).tap();
  await expect(searchField(page)).toHaveValue(ken.username);
  await page.goBack();
  await sidebar(page).getByRole("link", { name: "Ken" }).tap();
  await message(page, "From a phone").waitFor();
});

test("makes requests only to its own server", async () => {
  const ken = await account(url, "Ken");
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  const { page } = visitor;

  await visitor.signIn(await account(url, "Ann"));
  await startDirect(page, ken.username);
  await sendMessage(
    page,
    "See https://example.org/picture.png and ![x](https://example.org/y.png)",
  );
  await message(page, "See https").waitFor();
  const operator = await Visitor.open(url, WITH_SERVICE_WORKER);
  await operator.openSignedIn(admin, "/manage/server/operations");
  await operator.page.getByRole("figure").first().waitFor();

  expect(visitor.requested.some((address) => address.includes("/ws"))).toBe(true);
  expect([...visitor.foreignRequests(), ...operator.foreignRequests()]).toEqual([]);
});

test("uses Japanese if the browser does", { tag: "@journey" }, async () => {
  const visitor = await Visitor.open(url, { locale: "ja-JP" });
  const { page } = visitor;

  await page.goto("/");

  await page.getByRole("button", { name: "ログイン" }).waitFor();
  await expect(page.locator("html")).toHaveAttribute("lang", "ja");
  await page.getByRole("combobox", { name: "言語" }).selectOption("English");
  await page.getByRole("button", { name: "Sign in", exact: true }).waitFor();
  await expect(page.locator("html")).toHaveAttribute("lang", "en");
  await page.reload();
  await page.getByRole("button", { name: "Sign in", exact: true }).waitFor();
});
