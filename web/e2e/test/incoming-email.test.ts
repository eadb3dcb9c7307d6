import { account } from "../src/accounts.js";
import {
  button,
  chooseForMessage,
  closeDialog,
  details,
  message,
  openDetails,
} from "../src/browser.js";
import { startDovecot } from "../src/dovecot.js";
import { skipIfMissing } from "../src/executables.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors();

test("an administrator connects a mailbox, and a member makes a task of an email", async () => {
  skipIfMissing("dovecot");
  const [dovecot, server] = await Promise.all([startDovecot(), KodamaServer.start()]);
  onTestFinished(() => server.close());
  const ada = await account(server.url, "Ada");
  const ken = await account(server.url, "Ken");
  const { roomId } = await ada.api.createRoom({
    roomType: "group",
    name: "Support",
    memberIds: [ken.userId],
  });
  const options = { baseURL: server.url };
  const page = await open(ada, "/manage/server/mailbox", options);
  await page.getByLabel("Mailbox address").fill(dovecot.address);
  await page.getByLabel("IMAP server").fill("127.0.0.1");
  await page.getByLabel("Port").fill(String(dovecot.port));
  await page.getByLabel("Encryption").selectOption("None");
  await page.getByLabel("Password").fill(dovecot.password);
  await button(page, "Test connection").click();
  await page
    .getByRole("list", { name: "Test connection" })
    .getByText("Inbox", { exact: true })
    .waitFor();
  await button(page, "Save").click();
  await page.getByText("Connected", { exact: true }).waitFor();

  await page.goto(`/r/${roomId}`);
  await openDetails(page, "Settings");
  await button(details(page), "Add an email address").click();
  await closeDialog(page, "Add an email address");
  const address = await details(page)
    .getByText(/^chat\+/)
    .innerText();
  dovecot.deliver(
    `From: Ann Lee <ann@customer.example>\nTo: ${address}\nSubject: Invoice 42\n\n@all It is *wrong*.\n`,
  );

  const member = await open(ken, `/r/${roomId}`, options);
  const email = message(member, "Invoice 42");
  await expect(email).toContainText("ann@customer.example (Ann Lee)");
  await expect(email.getByRole("blockquote")).toHaveText(/^@\W?all It is \*wrong\*\.$/);
  await chooseForMessage(member, "Invoice 42", "Make a task");
  await closeDialog(member, "Create task");
  await button(email, "Done").waitFor();

  await page.goto("/manage/server/mailbox");
  await button(page, "Set alias").click();
  await page.getByLabel("Alias", { exact: true }).fill("support@example.test");
  await closeDialog(page, "Save");
  await checkScreen(page, "mailbox");
  // Only the server's MIME properties and charset table make this subject readable.
  dovecot.deliver("To: support@example.test\nSubject: Order=?Shift_JIS?B?h0A=?=\n\nHi\n");
  await message(member, "Order①").waitFor();
});
