import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import { button, message, openDetails } from "../src/browser.js";
import {
  answerCall,
  callBar,
  callers,
  incomingCall,
  leaveCall,
  liveTracks,
  startCall,
} from "../src/calls.js";
import { checkScreen, openAdminPage } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, test } from "../src/test.js";

const open = callers();
let server: KodamaServer;
let admin: Account;

test.beforeAll(async () => {
  server = await KodamaServer.start("--calls.max-participants=2");
  admin = await account(server.url, "Ada");
});
test.afterAll(() => server?.close());

test("an administrator sets and removes the meeting link template", async () => {
  const page = await open(admin, "/manage", { baseURL: server.url });
  const field = page.getByLabel("Meeting link template");
  const save = async (template: string, response: string) => {
    await field.fill(template);
    await field.press("Enter");
    await page.getByText(response).waitFor();
  };
  await openAdminPage(page, "Integrations", "Calls");
  await save("https://meet.example.com/", "and contains {id}.");
  await save("https://meet.example.com/{id}", "Meeting links are on.");
  expect((await admin.api.server()).meetings).toBe(true);

  await openAdminPage(page, "Compliance");
  await page.getByText("Meeting link template: https://meet.example.com/{id}").waitFor();
  await openAdminPage(page, "Integrations", "Calls");
  await expect(field).toHaveValue("https://meet.example.com/{id}");
  await save("", "Meeting links are off.");
  expect((await admin.api.server()).meetings).toBeUndefined();
});

/** Returns the URL of the tab that an action opens. */
async function openedBy(page: Page, action: () => Promise<void>): Promise<string> {
  const [tab] = await Promise.all([page.context().waitForEvent("page"), action()]);
  await tab.waitForURL(/meeting=/);
  expect(await tab.evaluate(() => window.opener)).toBeNull();
  await tab.close();
  return tab.url();
}

test("a group that is too large for a call uses a meeting link", async () => {
  const { url } = server;
  const ann = await account(url, "Ann");
  const [ken, mei] = await Promise.all([account(url, "Ken"), account(url, "Mei")]);
  await admin.api.admin.changeSettings({ meetingUrlTemplate: `${url}/health/ready?meeting={id}` });
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Launch",
    memberIds: [ken.userId, mei.userId],
  });
  const openRoom = (user: typeof ann) => open(user, `/r/${roomId}`, { baseURL: url });
  const [first, second, third] = await Promise.all([openRoom(ann), openRoom(ken), openRoom(mei)]);

  await startCall(first);
  await answerCall(second);
  await callBar(first).getByText("Connected").waitFor();
  await answerCall(third);
  await third.getByRole("alert").getByText("This call is full").waitFor();
  await leaveCall(first);
  await leaveCall(second);
  await message(first, "Call ended").waitFor();

  await openDetails(first);
  const link = await openedBy(first, () => button(first, "Start a meeting").click());
  for (const page of [second, third]) {
    await incomingCall(page).getByText("Meeting invitation").waitFor();
    expect(await openedBy(page, () => answerCall(page))).toBe(link);
    expect(await liveTracks(page)).toEqual([]);
  }
  await expect
    .poll(() => first.getByRole("link", { name: "Open the meeting" }).getAttribute("href"))
    .toBe(link);
  await checkScreen(first, "call-meeting");

  // On a phone, the details panel covers the conversation but not the call bar.
  await first.setViewportSize({ width: 390, height: 800 });
  await leaveCall(first);
});
