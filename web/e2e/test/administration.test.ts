import { PASSWORD } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  openDetails,
  selectDetailsTab,
  sendMessage,
  Visitor,
} from "../src/browser.js";
import { startIdentityProvider } from "../src/identity-provider.js";
import { openAdminPage } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { startSmtpServer } from "../src/smtp-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

test("an administrator secures a new server and offboards a user, using only the browser", async () => {
  const smtp = await startSmtpServer();
  onTestFinished(() => void smtp.close());
  const provider = await startIdentityProvider("ada");
  onTestFinished(() => void provider.close());
  const server = await KodamaServer.start("--http.public-url={url}", "--team.registration=");
  onTestFinished(() => server.close());
  const { page } = await Visitor.open(server.url);
  const { page: member } = await Visitor.open(server.url);
  const field = (label: string) => page.getByLabel(label, { exact: true });
  const follow = (name: string) => page.getByRole("link", { name, exact: true }).click();
  const save = async () => {
    await button(page, "Save").first().click();
    await page.getByText("Saved", { exact: true }).waitFor();
  };
  const signIn = { name: /Sign in with.*Hinoki ID/ };

  await page.goto("/");
  await field("Team name").fill("Hinoki");
  await page.keyboard.press("Enter");
  await page.getByLabel("Invited people").check();
  await page.keyboard.press("Enter");
  await field("Username").fill("ada");
  await field("Password").fill(PASSWORD);
  await page.keyboard.press("Enter");
  const invitation = await field("Invite link").inputValue();
  await button(page, "Continue").click();
  await page.getByRole("region", { name: "Set up your server" }).getByText("0 of 5").waitFor();
  await follow("Administration");

  await openAdminPage(page, "Server", "Outgoing email");
  await field("SMTP server").fill("127.0.0.1");
  await field("Port").fill(String(smtp.port));
  await field("Encryption").selectOption("None");
  await field("Sender address").fill("chat@hinoki.example");
  await save();
  await field("Test recipient").fill("ada@hinoki.example");
  await button(page, "Test connection").click();
  await expect.poll(() => smtp.emails.join()).toContain("ada@hinoki.example");

  await openAdminPage(page, "Sign-in", "Single sign-on");
  await field("Provider ID").fill("company");
  await button(page, "Add provider").click();
  await field("Name on the sign-in button").fill("Hinoki ID");
  await field("Issuer URL").fill(provider.issuer);
  await field("Client ID").fill("kodama");
  await save();

  // The administrator's own session still comes from a password.
  await openAdminPage(page, "Sign-in");
  await page.getByRole("switch", { name: "Require single sign-on" }).check();
  await button(page, "Save").first().click();
  await page.getByText("The server rejected these settings").waitFor();
  await follow("Back to chat");
  await closeDialog(page, "Discard");
  await follow("Settings");
  await button(page, "Password and security").click();
  await page.getByRole("button", { name: /Link.*Hinoki ID/ }).click();
  await page.getByRole("heading", { name: "Link single sign-on" }).waitFor();
  await field("Current password").fill(PASSWORD);
  await button(page, "Link").click();
  await button(page, "Sign out").click();
  await page.getByRole("button", signIn).click();
  await follow("Administration");
  await openAdminPage(page, "Sign-in");
  await page.getByRole("switch", { name: "Require single sign-on" }).check();
  await save();

  provider.signInAs("ben");
  await member.goto(invitation);
  await member.getByRole("button", signIn).waitFor();
  await expect(member.locator("input[type=password]:visible")).toHaveCount(0);
  await member.getByRole("button", signIn).click();
  await member.getByLabel("Display name").fill("Ben");
  await member.keyboard.press("Enter");
  await member.getByRole("link", { name: "Everyone" }).first().click();
  await sendMessage(member, "Hello");
  await openDetails(member, "Settings");
  await button(member, "Export conversation").waitFor();

  await follow("Permissions");
  await page.getByRole("combobox", { name: /^Export/ }).selectOption("Administrators");
  await save();
  await member.reload();
  await selectDetailsTab(member, "Settings");
  await button(member, "Export conversation").waitFor({ state: "detached" });

  await follow("Users");
  await field("Role").selectOption("Member");
  await openAdminPage(page, "Overview");
  await page
    .getByRole("figure", { name: "Active users" })
    .locator("figcaption")
    .getByText("2", { exact: true })
    .waitFor();
  await page.goBack();
  await page.reload();
  await page.getByText("1 user", { exact: true }).waitFor();
  await field("Select Ben").check();
  await chooseFromMenu(page, "Bulk actions", "Deactivate");
  await button(page, "Deactivate").click();
  await page.getByText("Completed for 1 of 1.").waitFor();
  await closeDialog(page, "Done");

  await member.getByRole("button", signIn).click();
  await member.getByText("Sign-in failed").waitFor();
  await openAdminPage(page, "Compliance");
  await page.getByRole("listitem").getByText("User deactivated").waitFor();
});
