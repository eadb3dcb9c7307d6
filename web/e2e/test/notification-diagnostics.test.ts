import { afterAll, beforeAll, expect, test } from "vitest";
import { type Account, account, direct, sendMany } from "../src/accounts.js";
import { button, chooseFromMenu, closeDialog, message, messageToolsReady } from "../src/browser.js";
import { PushService } from "../src/push-service.js";
import { checkScreen, overflowing } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { startSmtpServer } from "../src/smtp-server.js";
import { visitors } from "../src/visitors.js";

let service: PushService;
let smtp: Awaited<ReturnType<typeof startSmtpServer>>;
let server: KodamaServer;
let baseURL: string;
let admin: Account;

beforeAll(async () => {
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
afterAll(() => {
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
  await messageToolsReady(page);
  await message(page, "Second secret").hover();
  await chooseFromMenu(page, "More", "Why was I not notified?");
  await page.getByText("Notifications were off for this conversation.").waitFor();
  await checkScreen(page, "diagnostics");

  await button(page, "Notification settings").click();
  await page.getByRole("switch", { name: "Email for missed messages", checked: true }).click();
  await expect.poll(() => ann.api.emailNotificationSettings()).toMatchObject({ enabled: false });
  await button(page, "Send test notification").click();
  expect(JSON.parse(service.decrypt((await service.next()).body))).toMatchObject({ kind: "test" });
  await page.getByText("The push service accepted the notification.").waitFor();
  await checkScreen(page, "test-notification");
  await page.getByRole("radio", { name: "日本語" }).click();
  await expect.poll(() => ann.api.emailNotificationSettings()).toMatchObject({ language: "ja" });

  const manage = await open(admin, "/manage", { baseURL });
  await chooseFromMenu(manage, "Actions for Ann", "Notification delivery");
  await manage.getByText("Notifications were off for this conversation.").waitFor();
  await manage.getByLabel("Message link").fill("yesterday");
  await button(manage, "Show").click();
  await manage.getByText("Paste a link to a message or conversation.").waitFor();
  await manage.getByLabel("Message link").fill(`${baseURL}/r/${roomId}/1`);
  await button(manage, "Show").click();
  await manage.getByText("The push service accepted the notification.").waitFor();
  expect(await manage.getByText("secret").count()).toBe(0);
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
    expect(await overflowing(page)).toEqual([]);
    await button(page, action).click();
    await page.getByText(result).waitFor();
    expect(await mio.api.emailNotificationSettings()).toMatchObject({ enabled: false });
  }
});

