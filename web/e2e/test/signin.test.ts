import { account, PASSWORD } from "../src/accounts.js";
import { closeDialog, sidebar, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

/** Passkeys require a host name rather than an IP address. */
const url = sharedServer.url.replace("127.0.0.1", "localhost");

/** Opens a browser context with a virtual authenticator that verifies its user. */
async function withPasskeys(): Promise<Visitor> {
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("WebAuthn.enable");
  await devtools.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
  return visitor;
}

test("signs in with a passkey, without a username or password", async () => {
  const ann = await account(url, "Ann");
  const visitor = await withPasskeys();
  const { page } = visitor;
  // As in Safari before 18.4. The next test uses the browser's parsers.
  await page.addInitScript(() => {
    Reflect.deleteProperty(PublicKeyCredential, "parseCreationOptionsFromJSON");
    Reflect.deleteProperty(PublicKeyCredential, "parseRequestOptionsFromJSON");
  });

  await visitor.signIn(ann, "/settings");
  await page.getByRole("button", { name: "Password and security" }).click();
  await page.getByRole("button", { name: "Add a passkey" }).click();
  await page.getByLabel("Current password").first().fill(PASSWORD);
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Remove" }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Sign out", exact: true }).click();

  await page.getByRole("button", { name: "Sign in with a passkey" }).click();
  await sidebar(page).waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});

test("lets an invited user register with a passkey instead of a password", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Garden" });
  const { code } = await ann.api.invite({ roomIds: [roomId], uses: 1 });
  const visitor = await withPasskeys();
  const { page } = visitor;

  await page.goto(`/invite/${code}`);
  await page.getByLabel("Username").fill(`key-${code.slice(0, 8)}`);
  await page.getByLabel("Display name").fill("Sakura");
  await page.getByRole("button", { name: "Use a passkey instead of a password" }).click();
  await page.getByRole("heading", { name: "Garden" }).waitFor();

  await page.goto("/settings");
  // The passkey also confirms a QR sign-in code.
  await page.getByRole("button", { name: "Sign in on your phone" }).click();
  const created = page.waitForResponse((response) => response.status() === 201);
  await page.getByRole("button", { name: "Show QR code" }).click();
  const phone = (await Visitor.open(url)).page;
  await phone.goto((await (await created).json()).url);
  await phone.getByRole("button", { name: "Sign in", exact: true }).click();
  await sidebar(phone).waitFor();
  await closeDialog(page);

  await page.getByRole("button", { name: "Sign out", exact: true }).click();
  await page.getByRole("button", { name: "Sign in with a passkey" }).click();
  await sidebar(page).waitFor();
  expect(visitor.consoleErrors).toEqual([]);
});
