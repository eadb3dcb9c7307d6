import { account } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import { button, closeDialog, composer, message, openDetails, textIn } from "../src/browser.js";
import { runSql } from "../src/database.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors({ expectedErrors: /status of 422/ });

test("saves pasted days off, and names a line that is not a date", async () => {
  const page = await open({ username: sharedServer.admin }, "/manage/server/general", {
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const field = page.getByRole("textbox", { name: "Days off" });
  const paste = async (text: string) => {
    await field.focus();
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press("Control+End");
    await page.keyboard.press("Control+V");
    await button(page, "Save").click();
  };
  // The Cabinet Office's CSV file, rows of a spreadsheet and a range from an email.
  const lines = [
    "国民の祝日・休日月日,国民の祝日・休日名称",
    "2091/1/1,元日",
    "02.01.2091\tBetriebsferien",
    "２０９１年１月３日（水）〜２０９１年１月４日（木）　年始休業",
  ];

  await paste(`${lines.join("\r\n")}\r\n`);
  await expect(page.getByText(/^Saved/)).toBeVisible();
  await page.reload();
  await expect.poll(async () => (await field.inputValue()).trim()).toBe(lines.join("\n"));
  const { api } = await account(sharedServer.url, "Ann");
  const { next } = await api.scheduled.preview({
    kind: "working_days",
    time: "09:00",
    timeZone: "UTC",
    startDate: "2091-01-01",
  });
  expect(next[0]).toMatch(/^2091-01-05T09:00/);

  await field.fill(`${lines.join("\n")}\n`);
  await paste("1/2/2091");
  await expect(field).toHaveAccessibleDescription(/line 5 is not a valid date/);
  await expect(field).toHaveValue(/1\/2\/2091$/);

  await field.clear();
  await button(page, "Save").click();
  await expect(page.getByText(/^Saved/)).toBeVisible();
});

test("returns a scheduled task to its author if the assignee has left", async () => {
  const { url, dataDirectory } = sharedServer;
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Office",
    memberIds: [ken.userId],
  });
  await ann.api.scheduled.create({
    roomId,
    clientId: crypto.randomUUID(),
    content: "Order paper",
    sendAt: new Date(Date.now() + 86_400_000).toISOString(),
    request: { kind: "task", assigneeIds: [ken.userId] },
  });
  await ann.api.removeMember(roomId, ken.userId);

  await runSql(
    dataDirectory,
    `UPDATE scheduled_messages SET due_at = now() WHERE room_id = ${BigInt(roomId)}`,
  );

  await expect
    .poll(async () => (await ann.api.messages(roomId)).messages)
    .toMatchObject([{ content: "Order paper", request: { status: "returned" } }]);
});

test("schedules a stand-up with /remind on a phone, and a room admin takes it over", async () => {
  const { url, dataDirectory } = sharedServer;
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const name = `standup-${ann.userId}`;
  const { roomId } = await ann.api.createRoom({ roomType: "group", name, memberIds: [ken.userId] });
  const series = async () => (await ann.api.scheduled.listSeries(roomId)).scheduled;

  const phone = await open(ken, `/r/${roomId}`, { viewport: { width: 375, height: 667 } });
  await composer(phone).fill(`/remind #${name} every weekday at 9:30am What is your plan?`);
  await button(phone, "Send").click();
  await expect(phone.getByRole("dialog").getByRole("listitem")).toHaveCount(3);
  expect(await violations(phone, "repeat")).toEqual([]);
  await closeDialog(phone, "Set reminder");
  await expect.poll(() => textIn(composer(phone))).toBe("");
  expect(await series()).toMatchObject([
    {
      content: "What is your plan?",
      repeat: { kind: "working_days", time: "09:30", timeZone: "Asia/Tokyo" },
    },
  ]);

  // The server has been down for two weeks.
  await runSql(
    dataDirectory,
    `UPDATE scheduled_messages SET send_at = send_at - interval '14 days', due_at = now(), repeat_after = now() - interval '20 days',
       body = jsonb_set(body, '{repeat,start_date}', '"2020-01-01"') WHERE room_id = ${BigInt(roomId)}`,
  );
  await expect(message(phone, "What is your plan?")).toHaveCount(1);

  await phone.getByRole("link", { name: "1 scheduled message" }).click();
  await button(phone, "Reschedule").click();
  await phone.getByLabel("Repeat", { exact: true }).selectOption("last_working_day");
  await closeDialog(phone, "Save");
  await expect(phone.getByText(/^Last working day of each month · Next:/)).toBeVisible();

  const admin = await open(ann, `/r/${roomId}`);
  await openDetails(admin, "Settings");
  await button(admin, "Repeating messages").click();
  await expect(admin.getByRole("dialog")).toContainText("Ken");
  await button(admin, "Take over").click();
  await button(admin.getByRole("dialog", { name: "Take over" }), "Take over").click();
  await expect(admin.getByRole("dialog", { name: "Repeating messages" })).toContainText("Ann");
  await expect(button(phone, "Reschedule")).toHaveCount(0);
  await button(admin, "Stop").click();
  await button(admin.getByRole("dialog", { name: "Stop this" }), "Stop").click();
  await expect(admin.getByText("This conversation has no repeating messages.")).toBeVisible();
  expect((await ann.api.messages(roomId)).messages).toHaveLength(1);
});
