import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import { button, Visitor } from "../src/browser.js";
import { startOidcProvider } from "../src/oidc-provider.js";
import { checkScreen, openAdminPage } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { startSmtpServer } from "../src/smtp-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const address = (user: Account) => `${user.username}@hinoki.example`;
const providerButton = (page: Page) => page.getByRole("button", { name: /Sign in with.*company/ });

/** Fails unless the provider prompts for a login. */
async function authenticate(page: Page, username: string): Promise<void> {
  await page.getByLabel("Company login").fill(username);
  await page.keyboard.press("Enter");
}

async function signIn(page: Page, username: string): Promise<void> {
  await page.goto("/settings");
  await providerButton(page).click();
  await authenticate(page, username);
}

test("an existing team moves to single sign-on, and each person keeps one account", async () => {
  const smtp = await startSmtpServer();
  onTestFinished(() => void smtp.close());
  const server = await KodamaServer.start("--http.public-url={url}");
  onTestFinished(() => server.close());
  const provider = await startOidcProvider(server.url);
  onTestFinished(() => void provider.close());
  const ada = await account(server.url, "Ada");
  const ben = await account(server.url, "Ben");
  const cho = await account(server.url, "Cho");
  const { admin } = ada.api;
  await admin.changePerson(ben.userId, { email: address(ben) });
  await admin.changePerson(cho.userId, { email: address(cho), admin: true });
  await admin.config.update({
    "mail.host": "127.0.0.1",
    "mail.port": String(smtp.port),
    "mail.security": "none",
    "mail.from": "chat@hinoki.example",
    "sign-in.max-session-age": "12h",
  });

  const visitor = await Visitor.open(server.url);
  const { page } = visitor;
  const field = (label: string) => page.getByLabel(label, { exact: true });
  const saved = page.getByText("Saved", { exact: true });
  await visitor.openSignedIn(ada, "/manage");
  await openAdminPage(page, "Sign-in", "Single sign-on");
  await field("Provider ID").fill("company");
  await button(page, "Add provider").click();
  await field("Issuer URL").fill(provider.issuer);
  await field("Client ID").fill("kodama");
  await field("Client secret").fill(provider.secret);
  await field("Link existing accounts").selectOption("By email address");
  await button(page, "Save").click();
  await saved.waitFor();

  await openAdminPage(page, "Sign-in", "Policy");
  await page.getByRole("switch", { name: "Require single sign-on" }).check();
  await page.getByRole("switch", { name: "Admit all single sign-on users" }).check();
  await page.getByRole("checkbox", { name: /^Ada/ }).check();
  await button(page, "Save").first().click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText("1 user will be linked").waitFor();
  await expect
    .poll(() => dialog.getByRole("listitem").allTextContents())
    .toEqual([`Cho@${cho.username}`]);
  await checkScreen(page, "sso-affected-users");
  expect((await ada.api.server()).signIn?.ssoOnly).toBeFalsy();
  await button(dialog, "Save anyway").click();
  await saved.waitFor();

  // All users share one browser. A member keeps the account, and never needs its password again.
  const { page: shared } = await Visitor.open(server.url);
  await signIn(shared, ben.username);
  await button(shared, "Username and email").click();
  await shared.getByLabel("Email address").fill("ben@new.example");
  await button(shared, "Send verification link").click();
  await authenticate(shared, ben.username);
  await shared.getByText(/We sent a link to .?ben@new.example/).waitFor();
  await shared.goto("/settings");
  await button(shared, "Sign out").click();
  await providerButton(shared).waitFor();

  // An administrator gets neither a link nor a second account.
  await signIn(shared, cho.username);
  await shared.getByRole("heading", { name: "You already have an account" }).waitFor();
  await admin.expectIdentity(cho.userId, { providerId: "company", email: address(cho) });
  await signIn(shared, cho.username);
  await shared.getByRole("main").getByText(cho.username).waitFor();

  const atProvider = await shared.context().newPage();
  const logOut = async () => {
    await atProvider.goto(`${provider.issuer}/session/end`);
    await button(atProvider, "Log out").click();
    await atProvider.getByText("Logged out").waitFor();
  };
  await logOut();
  await providerButton(shared).waitFor();

  // A logout also ends a sign-in that is in progress.
  await signIn(shared, "dan");
  await button(shared, "Create account").waitFor();
  await logOut();
  await button(shared, "Create account").click();
  await shared.getByText("The sign-in could not be verified").waitFor();

  const { users } = await admin.people({ sort: "name" });
  expect(users.filter((user) => !user.bot).map((user) => user.displayName)).toEqual([
    "Ada",
    "Ben",
    "Cho",
  ]);
});
