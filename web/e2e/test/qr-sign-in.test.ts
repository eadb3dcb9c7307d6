import type { Page } from "@playwright/test";
import { account, PASSWORD } from "../src/accounts.js";
import { authenticatorCode } from "../src/authenticator.js";
import { button, closeDialog, sidebar, Visitor } from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** Shows a QR code in the settings, and returns its link. */
async function showCode(page: Page): Promise<string> {
  await button(page, "Sign in on your phone").click();
  await page.getByLabel("Current password").fill(PASSWORD);
  const created = page.waitForResponse((response) => response.status() === 201);
  await button(page, "Show QR code").click();
  await page.getByRole("img", { name: "QR code for signing in" }).waitFor();
  return (await (await created).json()).url;
}

/** Replaces the page's camera with a video of a PNG image. */
function pointCamera(page: Page, png: Buffer): Promise<void> {
  return page.evaluate(async (base64) => {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${base64}` });
    await image.decode();
    const canvas = Object.assign(document.createElement("canvas"), {
      width: image.width * 2,
      height: image.height * 2,
    });
    setInterval(
      () => canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height),
      100,
    );
    navigator.mediaDevices.getUserMedia = async () => canvas.captureStream();
  }, png.toString("base64"));
}

test("asks for the second factor on the phone", async () => {
  const { access } = (await account(url, "Ann")).api;
  const { ticket, secret } = await access.prepareTwoFactor(PASSWORD);
  const [recoveryCode = ""] = await access.enableTwoFactor(ticket, authenticatorCode(secret));
  const { page } = await Visitor.open(url, PHONE);

  await page.goto((await access.createSignInCode(PASSWORD)).url);
  await button(page, "Sign in").tap();
  await page.getByLabel("Code").fill(recoveryCode);
  await button(page, "Sign in").tap();

  await sidebar(page).waitFor();
  await page.waitForURL((next) => next.pathname !== "/qr");
});

test("signs in a phone with the QR code on a computer", async () => {
  const ann = await account(url, "Ann");
  const computer = await Visitor.open(url);
  const phone = await Visitor.open(url, PHONE);
  const { page } = phone;
  await computer.openSignedIn(ann, "/settings");

  // A link only shows the account, and closing the dialog revokes its code.
  const link = await showCode(computer.page);
  await page.goto(link);
  await page.getByText(`@${ann.username}`).waitFor();
  expect(new URL(page.url()).hash).toBe("");
  await checkScreen(computer.page, "qr-code");
  await checkScreen(page, "qr-confirm");
  const revoked = computer.page.waitForResponse(
    (response) => response.request().method() === "DELETE",
  );
  await closeDialog(computer.page);
  await revoked;
  await button(page, "Sign in").tap();
  await page.getByRole("heading", { name: "This QR code is no longer valid" }).waitFor();

  await showCode(computer.page);
  await page.goto("/");
  await pointCamera(page, await computer.page.getByRole("dialog").screenshot());
  await button(page, "Sign in with a QR code").tap();
  await page.getByText(`@${ann.username}`).waitFor();
  await button(page, "Sign in").tap();
  await sidebar(page).waitFor();

  await page.goto(link);
  await page.getByRole("heading", { name: "You are already signed in" }).waitFor();
  expect(phone.consoleErrors).toEqual([]);
});
