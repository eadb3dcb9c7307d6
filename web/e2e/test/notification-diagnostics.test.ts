import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type Account, account, direct, sendMany } from "../src/accounts.js";
import {
  button,
  chooseForMessage,
  chooseFromMenu,
  closeDialog,
  countNow,
  message,
} from "../src/browser.js";
import { PushService } from "../src/push-service.js";
import { checkScreen, expectLoaded, overflowing } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { startSmtpServer } from "../src/smtp-server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

let service: PushService;
let smtp: Awaited<ReturnType<typeof startSmtpServer>>;
let server: KodamaServer;
let baseURL: string;
let admin: Account;

test.beforeAll(async () => {
  service = await PushService.start();
  smtp = await startSmtpServer();
  server = await KodamaServer.start(
    "--outbound.allowed-networks=127.0.0.0/8",
    "--http.public-url=http://127.0.0.1",
    "--mail.host=127.0.0.1",
    `--mail.port=${smtp.port}`,
    "--mail.security=none",
    "--mail.missed-delay=1s",
    "--mail.from=kodama@example.com",
  );
  baseURL = server.url;
  admin = await account(baseURL, "Ada");
});
test.afterAll(() => {
  service.close();
  smtp.close();
  return server.close();
});
const open = visitors();

test("explains notifications to the user, and without content to an administrator", async () => {
  const [ann, ken] = await Promise.all([account(baseURL, "Ann"), account(baseURL, "Ken")]);
  const { roomId } = await direct(ann, ken);
  await admin.api.admin.changePerson(ann.userId, { email: "ann@example.com" });
  await ann.api.subscribeDevice("phone", { kind: "webpush", subscription: service.subscription() });
  const status = (seq: number) => async () => (await ann.api.messageDelivery(roomId, seq)).status;
  await sendMany(baseURL, ken, roomId, ["First secret"]);
  await service.next();
  await expect.poll(status(1)).toBe("sent");
  await ann.api.setRoomNotificationSettings(roomId, { level: "none" });
  await sendMany(baseURL, ken, roomId, ["Second secret"]);
  await expect.poll(status(2)).toBe("room_off");

  const page = await open(ann, `/r/${roomId}`, { baseURL });
  await chooseForMessage(page, "Second secret", "Why was I not notified?");
  await page.getByText("Notifications were off for this conversation.").waitFor();
  await checkScreen(page, "diagnostics");

  await button(page, "Notification settings").click();
  await page.getByRole("switch", { name: "Email for missed messages", checked: true }).click();
  await expect.poll(() => ann.api.emailNotificationSettings()).toMatchObject({ enabled: false });
  await button(page, "Send test notification").click();
  expect(JSON.parse(service.decrypt((await service.next()).body))).toMatchObject({ kind: "test" });
  await page.getByText("The push service accepted the notification.").waitFor();
  await checkScreen(page, "test-notification");
  await page.getByRole("combobox", { name: "Language" }).selectOption("日本語");
  await expect.poll(() => ann.api.emailNotificationSettings()).toMatchObject({ language: "ja" });

  const manage = await open(admin, "/manage/users", { baseURL });
  await chooseFromMenu(manage, "Actions for Ann", "Notification delivery");
  await manage.getByText("Notifications were off for this conversation.").waitFor();
  await manage.getByLabel("Message link").fill("yesterday");
  await button(manage, "Show").click();
  await manage.getByText("Paste a link to a message or conversation.").waitFor();
  await manage.getByLabel("Message link").fill(`${baseURL}/r/${roomId}/1`);
  await button(manage, "Show").click();
  await manage.getByText("The push service accepted the notification.").waitFor();
  expect(await countNow(manage.getByText("secret"))).toBe(0);
  await checkScreen(manage, "admin-deliveries");
  await closeDialog(manage);
});

test("unsubscribes with the link in an email", async () => {
  const [mio, ken] = await Promise.all([account(baseURL, "Mio"), account(baseURL, "Ken")]);
  await admin.api.admin.changePerson(mio.userId, { email: "mio@example.com" });
  await sendMany(baseURL, ken, (await direct(mio, ken)).roomId, ["Hello"]);
  const link = () =>
    smtp.emails
      .find((email) => email.includes("mio@example.com"))
      ?.match(/^List-Unsubscribe:\s+<(.+)>/m)?.[1] ?? "";
  await expect.poll(link).not.toBe("");

  for (const [language, action, result] of [
    ["en", "Unsubscribe", "You are unsubscribed."],
    ["ja", "配信を停止", "メール通知を停止しました。"],
  ] as const) {
    await mio.api.changeEmailNotificationSettings({ enabled: true, language });
    const page = await open(null, new URL(link()).pathname, {
      baseURL,
      viewport: { width: 390, height: 800 },
    });
    await expect.poll(() => overflowing(page)).toEqual([]);
    await button(page, action).click();
    await page.getByText(result).waitFor();
    expect(await mio.api.emailNotificationSettings()).toMatchObject({ enabled: false });
  }
});

const IMAGE = readFileSync(new URL("../../app/public/icons/kodama-192.png", import.meta.url));

/** Turns link previews on for one test, and returns the URL of a page with Open Graph tags. */
async function startSite(): Promise<string> {
  const site = createServer((request, response) => {
    const isImage = request.url === "/logo.png";
    response.setHeader("Content-Type", isImage ? "image/png" : "text/html");
    response.end(
      isImage
        ? IMAGE
        : `<title>Cedar prices</title><meta property="og:image" content="/logo.png">
      <meta property="og:description" content="Prices for beams and boards, updated every week.">`,
    );
  }).listen(0, "127.0.0.1");
  await once(site, "listening");
  onTestFinished(async () => {
    site.close();
    await admin.api.admin.changeSettings({ linkPreviews: false });
  });
  await admin.api.admin.changeSettings({ linkPreviews: true });
  return `http://127.0.0.1:${(site.address() as AddressInfo).port}/`;
}

// On the shared server, link previews would fetch the external URLs that other tests post.
for (const place of ["room", "thread"]) {
  test(`a late link preview keeps the reading position in a ${place}`, async () => {
    const site = await startSite();
    const aya = await account(baseURL, "Aya");
    const { roomId } = await aya.api.createRoom({ roomType: "group", name: "Timber" });
    const path = `/r/${roomId}`;
    const send = (content: string, fields = {}) =>
      aya.api.sendMessage(roomId, { clientId: randomUUID(), content, ...fields });
    const lines = Array.from({ length: 45 }, (_, i) => `Line ${i + 2}.\nSecond line`);
    await send("Root");
    if (place === "room") {
      await sendMany(baseURL, aya, roomId, lines);
    } else {
      for (const line of lines) {
        await send(line, { threadSeq: 1 });
      }
    }
    const page = await open(aya, place === "room" ? `${path}/12` : `${path}/thread/1/12`, {
      baseURL,
    });
    const [linking, reading] = [message(page, "Line 10."), message(page, "Line 12.")];
    const top = async () => (await reading.boundingBox())?.y;
    await reading.hover();
    // Scrolls until the message that gets the preview is cut off at the top.
    const distance = await linking.evaluate((row) =>
      Math.round(
        row.getBoundingClientRect().top -
          Number(row.closest("[role=log]")?.getBoundingClientRect().top) +
          20,
      ),
    );
    const expected = Number(await top()) - distance;
    await page.mouse.wheel(0, distance);
    await expect.poll(top).toBeCloseTo(expected, -0.5);

    await aya.api.changes.edit(roomId, 10, `Line 10.\n${site}`);
    const preview = linking.getByRole("link", { name: "Cedar prices" });
    await expectLoaded(preview.locator("img"));
    expect(await top()).toBeCloseTo(expected, -0.5);

    await page.mouse.wheel(0, -300);
    await checkScreen(page, `link-preview-${place}`);
    await chooseForMessage(page, "Line 10.", "Remove link previews");
    await page.getByRole("dialog").getByRole("button", { name: "Remove link previews" }).click();
    await preview.waitFor({ state: "detached" });
  });
}

test("a keyword reaches the inbox while notifications are paused", async () => {
  const [ann, ken] = await Promise.all([account(baseURL, "Ann"), account(baseURL, "Ken")]);
  const { roomId } = await ken.api.createRoom({
    roomType: "group",
    name: "Ops",
    memberIds: [ann.userId],
  });
  await ann.api.setNotificationKeywords(["サーバー"]);
  const page = await open(ann, "/inbox/mentions", { baseURL });
  await page.getByRole("button", { name: "Status and notifications" }).click();
  await button(page, "Set a status").click();
  await button(page, "Lunch").click();
  await button(page, "Save").click();
  await button(page, "Save").waitFor({ state: "detached" });
  await button(page, "1 hour").click();
  await button(page, "Resume notifications").waitFor();
  await checkScreen(page, "availability");
  await closeDialog(page, "Close");

  await sendMany(baseURL, ken, roomId, ["本番ｻｰﾊﾞｰが停止"]);
  await page.getByRole("main").getByText("本番").waitFor();
  expect(await ann.api.messageDelivery(roomId, 1)).toHaveProperty("pausedUntil");
});
