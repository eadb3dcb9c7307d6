import { randomUUID } from "node:crypto";
import type { NewMessage, RequestInput } from "@kodama/client";
import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import {
  button,
  chooseFromMenu,
  closeDialog,
  composer,
  connectNow,
  countNow,
  details,
  message,
  messageToolsReady,
  NEW_CONTEXT,
  openDetails,
  openMenu,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { BLANK_PATH } from "../src/contexts.js";
import { rows } from "../src/inbox.js";
import { storedText } from "../src/offline-copy.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const url = sharedServer.url;
// The browser logs these while it is offline.
const open = visitors({ expectedErrors: /ERR_INTERNET_DISCONNECTED|when fetching the script/ });

/** Creates a room that Ann owns. `send` posts as Ann. */
async function team() {
  const [ann, ken, mei] = await Promise.all([
    account(url, "Ann"),
    account(url, "Ken"),
    account(url, "Mei"),
  ]);
  const memberIds = [ken.userId, mei.userId];
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Finance", memberIds });
  const send = (content: string, fields: Partial<NewMessage> = {}) =>
    ann.api.sendMessage(roomId, { clientId: randomUUID(), content, ...fields });
  const ask = (content: string, to: readonly Account[], fields: Partial<RequestInput> = {}) =>
    send(content, { request: { kind: "task", assigneeIds: to.map((it) => it.userId), ...fields } });
  /** Polls the request of a message on the server. */
  const stored = (seq: number) =>
    expect.poll(async () => {
      const { messages } = await ann.api.messages(roomId);
      return messages.find((it) => it.seq === seq)?.request;
    });
  return { ann, ken, mei, roomId, path: `/r/${roomId}`, send, ask, stored };
}

const list = (page: Page, name: string) => page.getByRole("list", { name });
const owed = (page: Page) => list(page, "Assigned to me").getByRole("listitem");
const dialog = (page: Page) => page.getByRole("dialog");

test("a message becomes a task in three actions, returns when its assignee leaves, and is reassigned", async () => {
  const { ann, ken, mei, roomId, path, send, stored } = await team();
  await send(`@${ken.username} please send the invoices by 2099-01-31`);
  // The due day must not move in a time zone that is far from the server's.
  const page = await open(ann, path, { ...NEW_CONTEXT, timezoneId: "Pacific/Honolulu" });
  const task = message(page, "invoices");
  await messageToolsReady(page);
  await task.hover();

  await openMenu(page, () => button(task, "More").click());
  await page.getByRole("menuitem", { name: "Make a task" }).click();
  await closeDialog(page, "Create task");
  await stored(1).toMatchObject({ dueDate: "2099-01-31", assignees: [{ userId: ken.userId }] });
  await task.getByText("Due 31/01/2099").waitFor();

  await button(task, "Remind").click();
  await page.getByText("Reminded 1 person").waitFor();
  await button(task, "Remind").click();
  await page.getByText("A reminder was already sent.").waitFor();

  await ann.api.removeMember(roomId, ken.userId);
  await task.getByText("Returned").waitFor();
  await button(task, "Reassign").click();
  await dialog(page).getByRole("checkbox", { name: "Ann" }).check();
  await dialog(page).getByRole("searchbox").fill("mei");
  await dialog(page).getByRole("searchbox").press("Enter");
  await dialog(page).getByLabel("Every assignee must finish it").check();
  await checkScreen(page, "task-dialog");
  await closeDialog(page, "Save");
  await stored(1).toMatchObject({
    needsAll: true,
    dueDate: "2099-01-31",
    assignees: [{ userId: ann.userId }, { userId: mei.userId }],
  });

  await openDetails(page, "Tasks");
  await details(page).getByRole("link", { name: "Ann, Mei" }).waitFor();
  await button(task, "Done").click();
  await mei.api.respondToRequest(roomId, 1, { status: "done" });
  await details(page).getByText("No open tasks or approvals").waitFor();
  await button(task, "Reopen").click();
  await details(page).getByRole("link", { name: "invoices" }).waitFor();
  await checkScreen(page, "task-room");

  await chooseFromMenu(page, "Task options", "Remove the task");
  await closeDialog(page, "Remove the task");
  await stored(1).toBeUndefined();
});

test("a request stays in the inbox until it is answered, and one action finishes a task offline", async () => {
  const { ann, ken, mei, roomId, send, ask, stored } = await team();
  await ask("Send the invoices", [ken], { dueDate: "2020-01-31" });
  await ask("Book a room", [ken]);
  await ask("A new laptop", [ken], { kind: "approval" });
  await send("The office closes early", { confirm: true });
  await ken.api.sendMessage(roomId, {
    clientId: randomUUID(),
    content: "Count the stock",
    request: { kind: "task", assigneeIds: [ann.userId, mei.userId] },
  });
  await stored(5).toBeDefined();
  const page = await open(ken, "/inbox", WITH_SERVICE_WORKER);
  await expect(owed(page)).toHaveCount(4);
  await expect(owed(page).first()).toContainText("Overdue");
  await checkScreen(page, "tasks-inbox");

  await page.keyboard.press("j");
  await expect.poll(async () => (await ken.api.room(roomId)).unread).toBe(0);
  await page.keyboard.press("e");
  await page.getByText("A request stays in the inbox until you answer it.").waitFor();
  expect(await countNow(owed(page))).toBe(4);
  await page.keyboard.press("k");
  await page.keyboard.press("x");
  await stored(1).toMatchObject({ status: "done" });
  await page.keyboard.press("z");
  await stored(1).toMatchObject({ status: "open" });
  await expect(owed(page)).toHaveCount(4);

  await button(message(page, "closes early"), "Confirm").click();
  await expect(owed(page)).toHaveCount(3);
  await checkScreen(page, "task-cards");

  await page.goto("/inbox");
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.getByRole("link", { name: "All tasks" }).click();
  await list(page, "Assigned by me").getByText("Count the stock").waitFor();
  await checkScreen(page, "tasks-list");
  await expect.poll(() => storedText(page)).toMatch(/"requests":\[.*Send the invoices/);
  await page.context().setOffline(true);
  await page.reload();
  await list(page, "Assigned by me").getByText("Count the stock").waitFor();

  await page.goto("/inbox");
  const finish = (text: string) =>
    button(owed(page).filter({ hasText: text }), "Finish the task").click();
  await finish("Send the invoices");
  await expect(owed(page)).toHaveCount(2);
  await button(page, "Undo").click();
  await expect(owed(page)).toHaveCount(3);
  await finish("Book a room");
  await expect(owed(page)).toHaveCount(2);

  await page.context().setOffline(false);
  await connectNow(page);
  await stored(2).toMatchObject({ status: "done" });
  await stored(1).toMatchObject({ status: "open" });
  await ask("Order paper", [ken]);
  await owed(page).getByText("Order paper").waitFor();
  expect(await countNow(rows(page).filter({ hasText: "Book a room" }))).toBe(0);
});

test("a decision applies only to the text that the approver saw", async () => {
  const { ann, ken, roomId, path, stored } = await team();
  const [author, approver] = await Promise.all([open(ann, path), open(ken, path)]);
  await composer(author).fill(`@${ken.username} a laptop for 900 euros`);
  await chooseFromMenu(author, "Message options", "Ask for approval");
  await expect(dialog(author).getByRole("checkbox", { name: "Ken" })).toBeChecked();
  await closeDialog(author, "Add to message");
  await author.reload();
  await button(author, "Approval · Ken").waitFor();
  await checkScreen(author, "approval-draft");
  await button(author, "Send").click();
  await expect(button(author, "Approval · Ken")).toHaveCount(0);

  await button(message(approver, "laptop"), "Approve").click();
  await dialog(approver).getByText("900 euros").waitFor();
  await checkScreen(approver, "approval-dialog");
  await ann.api.changes.edit(roomId, 1, "a laptop for 9,000 euros");
  await approver.getByText("9,000 euros").first().waitFor();
  await closeDialog(approver, "Approve");
  await approver.getByText("The text was edited, so your decision was not saved.").waitFor();
  await stored(1).toMatchObject({ status: "open" });

  await button(message(approver, "laptop"), "Decline").click();
  await dialog(approver).getByText("9,000 euros").waitFor();
  await closeDialog(approver, "Decline");
  await list(author, "Approvers").getByText("Declined").waitFor();
});

test("a scheduled message keeps its task", async () => {
  const { ann, ken, path } = await team();
  const page = await open(ann, path);
  await composer(page).fill(`@${ken.username} close the books`);
  await chooseFromMenu(page, "Message options", "Send as a task");
  await closeDialog(page, "Add to message");
  await chooseFromMenu(page, "Message options", "Send later");
  await closeDialog(page, "Schedule");
  expect((await ann.api.scheduled.list()).scheduled).toMatchObject([
    { request: { kind: "task", assigneeIds: [ken.userId] } },
  ]);
});

test("the React components in the widget finish a task and approve a request", async () => {
  const { ken, roomId, ask, stored } = await team();
  await ask("Send the invoices", [ken]);
  await ask("A new laptop", [ken], { kind: "approval" });
  const { page } = await Visitor.open(url, NEW_CONTEXT);
  await page.route("**/chat-token", (route) => route.fulfill({ body: ken.token }));
  await page.route(`**${BLANK_PATH}`, (route) =>
    route.fulfill({
      contentType: "text/html",
      body: `<body><script src="/embed/widget.js" data-room="${roomId}" data-token="/chat-token"></script>`,
    }),
  );
  await page.goto(BLANK_PATH);
  const room = page.frameLocator("iframe.kodama-room");
  await room.getByRole("button", { name: "Done" }).click();
  await stored(1).toMatchObject({ status: "done" });
  await room.getByRole("button", { name: "Approve" }).click();
  await room.getByRole("dialog").getByRole("button", { name: "Approve" }).click();
  await stored(2).toMatchObject({ status: "approved" });
});

test("the selected task stays on screen when the cards below it appear", async () => {
  const { ken, ask, stored } = await team();
  for (let n = 1; n <= 6; n++) {
    await ask(`Step ${n}`, [ken], { dueDate: `2099-01-0${n}` });
  }
  await stored(6).toBeDefined();
  const page = await open(ken, "/inbox", NEW_CONTEXT);
  await rows(page).getByText("Step 1").click();

  await button(message(page, "Step 1"), "Done").waitFor({ state: "attached" });
  await expect(message(page, "Step 1").getByText("Step 1")).toBeInViewport();
  await expect(button(message(page, "Step 1"), "Done")).toBeInViewport();
});
