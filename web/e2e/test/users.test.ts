import { type Account, account, direct, PASSWORD, registeredInBrowser } from "../src/accounts.js";
import { composer, message, openMenu, sendMessage, sidebar, Visitor } from "../src/browser.js";
import { KodamaServer } from "../src/server.js";
import { expect, test } from "../src/test.js";

/** A dedicated server, because these tests change server-wide settings. */
let server: KodamaServer;
let ada: Account;

test.beforeAll(async () => {
  server = await KodamaServer.start("--team.registration=");
});
test.afterAll(async () => {
  await server.close();
});

test("guides the first user of a server to an invitation", async () => {
  const visitor = await Visitor.open(server.url);
  const { page } = visitor;

  await page.goto("/");
  await page.getByLabel("Team name").fill("Hinoki");
  await page.keyboard.press("Enter");
  await page.getByLabel("Invited people").check();
  await page.keyboard.press("Enter");
  await page.getByLabel("Username").fill("ada");
  await page.getByLabel("Display name").fill("Ada");
  await page.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await page.keyboard.press("Enter");
  const link = await page.getByLabel("Invite link", { exact: true }).inputValue();
  await page.getByRole("img", { name: "QR code" }).waitFor();
  await page.getByText("Other devices cannot open this link").waitFor();
  const next = await page.getByRole("button", { name: "Continue" }).boundingBox();
  expect(next && next.y + next.height).toBeLessThan(page.viewportSize()?.height ?? 0);

  const invited = await Visitor.open(server.url);
  await invited.page.goto(new URL(link).pathname);
  await invited.page.getByRole("heading", { name: "Ada invited you to Hinoki" }).waitFor();
  await invited.page.getByText("Everyone").waitFor();
  await page.getByRole("button", { name: "Continue" }).click();
  await page.getByRole("link", { name: "Everyone" }).first().click();
  await composer(page).waitFor();
  await sidebar(page).getByText("Hinoki", { exact: true }).waitFor();
  await expect.poll(() => page.title()).toBe("#Everyone · Hinoki");
  ada = await registeredInBrowser(server.url, "ada");
  expect((await ada.api.admin.settings()).registration).toBe("invite");
  expect([...visitor.consoleErrors, ...invited.consoleErrors]).toEqual([]);
});

test("admits a user by invitation and rejects registration without one", async () => {
  const { roomId } = await ada.api.createRoom({ roomType: "group", name: "Tea" });
  await ada.api.admin.changeSettings({ name: "Morino", registration: "invite" });
  const { code } = await ada.api.invite({ roomIds: [roomId], uses: 1 });
  const visitor = await Visitor.open(server.url);
  const { page } = visitor;

  await page.goto("/register");
  await page.getByText("Ask a member for an invite link").waitFor();
  await expect(page.getByLabel("Username")).toHaveCount(0);

  await page.goto(`/invite/${code}`);
  await page.getByRole("heading", { name: "Ada invited you to Morino" }).waitFor();
  await page.getByText("Tea").waitFor();
  await page.getByLabel("Username").fill("ben");
  await page.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await page.keyboard.press("Enter");
  await composer(page).waitFor();
  expect(new URL(page.url()).pathname).toBe(`/r/${roomId}`);
  await sendMessage(page, "Here I am");
  await message(page, "Here I am").waitFor();

  const late = await Visitor.open(server.url, { locale: "ja-JP" });
  await late.page.goto(`/invite/${code}`);
  await late.page.getByText("この招待は使えなくなりました").waitFor();
  expect([...visitor.consoleErrors, ...late.consoleErrors]).toEqual([]);
});

test("resets a forgotten password with a single-use link", async () => {
  const ken = (await ada.api.admin.createUsers([{ username: "ken" }]))[0];
  const { code } = await ada.api.admin.resetPassword(ken?.userId ?? "");
  const { page } = await Visitor.open(server.url);

  await page.goto(`/reset/${code}`);
  await page.getByLabel("New password").fill("another horse battery");
  await page.keyboard.press("Enter");
  await sidebar(page).waitFor();

  await page.goto(`/reset/${code}`);
  await page.getByLabel("New password").fill("a third horse battery");
  await page.keyboard.press("Enter");
  await page.getByText("This link is no longer valid").waitFor();
});

test("lets an administrator deactivate, reactivate and remove a user", async () => {
  await ada.api.admin.changeSettings({ registration: "open" });
  const eve = await account(server.url, "Eve");
  const visitor = await Visitor.open(server.url);
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  const choose = async (item: string) => {
    await openMenu(page, () => page.getByRole("button", { name: "Actions for Eve" }).click());
    await page.getByRole("menuitem", { name: item }).click();
  };
  await visitor.openSignedIn(ada, "/people");
  await page.getByRole("link", { name: "Administration" }).click();
  await page.getByRole("link", { name: "Users", exact: true }).click();
  await page.getByRole("searchbox", { name: "Find people" }).fill(eve.username);

  await choose("Deactivate");
  await dialog.getByRole("button", { name: "Deactivate" }).click();
  await page.getByRole("table").getByText("Deactivated").waitFor();
  const asking = () => eve.api.me().catch((rejection) => rejection.status);
  await expect.poll(asking).toBe(401);
  await choose("Reactivate");
  await page.getByRole("table").getByText("Deactivated").waitFor({ state: "detached" });

  await choose("Delete permanently");
  await dialog.getByRole("button", { name: "Continue" }).click();
  await dialog.getByRole("button", { name: "Delete permanently" }).click();
  await page.getByText("No matching users").waitFor();
  expect(await ada.api.user(eve.userId)).toMatchObject({ username: "" });
});

test("shows profile changes to other users immediately", async () => {
  const [ann, ken] = [await account(server.url, "Ann"), await account(server.url, "Ken")];
  await direct(ann, ken);
  const [visitor, other] = [await Visitor.open(server.url), await Visitor.open(server.url)];
  await other.openSignedIn(ken);
  const row = sidebar(other.page).getByRole("link", { name: "Ann" });
  await row.waitFor();

  const { page } = visitor;
  await visitor.openSignedIn(ann, "/settings");
  await page.getByRole("button", { name: "Set a status" }).click();
  await page.getByRole("button", { name: "Lunch" }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await row.getByRole("img", { name: "Lunch" }).waitFor();

  await page.getByRole("button", { name: "Edit profile" }).click();
  const image = await page.screenshot();
  const file = { name: "me.png", mimeType: "image/png", buffer: image };
  await page.locator("input[type=file]").setInputFiles(file);
  await page.getByRole("button", { name: "Remove" }).waitFor();
  await page.getByLabel("Display name").fill("Annabelle");
  await page.getByRole("button", { name: "Save" }).click();
  const renamed = sidebar(other.page).getByRole("link", { name: "Annabelle" });
  await renamed.locator("img[src*=pictures]").first().waitFor({ state: "attached" });
  expect([...visitor.consoleErrors, ...other.consoleErrors]).toEqual([]);
});
