import { randomUUID } from "node:crypto";
import { account } from "../src/accounts.js";
import { button, dialogClosed, message } from "../src/browser.js";
import { ModelServer } from "../src/model-server.js";
import { checkScreen, overflowing } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors({ expectedErrors: /503/ });

test("summaries of unread messages and of a thread link to their messages, and an action item becomes a task", async () => {
  const [server, model] = await Promise.all([KodamaServer.start(), ModelServer.start()]);
  onTestFinished(() => model.close());
  onTestFinished(() => server.close());
  const ann = await account(server.url, "Ann");
  const ken = await account(server.url, "Ken");
  await model.connect(ann.api);
  const memberIds = [ken.userId];
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Release", memberIds });
  const send = (content: string, fields = {}) =>
    ann.api.sendMessage(roomId, { clientId: randomUUID(), content, ...fields });
  await send("Good morning");
  await ken.api.markRead(roomId, 1);
  await send("Shall we release on Friday?");
  await send(`@${ken.username} please update the release notes`);
  await send("Friday it is", { threadSeq: 2 });

  const page = await open(ken, `/r/${roomId}`, { baseURL: server.url });
  await message(page, "release notes").click();
  await expect.poll(async () => (await ken.api.room(roomId)).unread).toBe(0);
  await checkScreen(page, "summarize-button");
  await button(page.getByTestId("new-line"), "Summarize").click();
  const unread = page.getByRole("dialog", { name: "Summary of unread messages" });
  await expect(unread.getByRole("alert")).toContainText("The model is unavailable");

  let answer: (value: unknown) => void = () => undefined;
  const answered = new Promise((resolve) => {
    answer = resolve;
  });
  model.complete = () => answered;
  await button(unread, "Try again").click();
  await expect(unread).toContainText("Summarizing…");
  answer({
    points: [
      { kind: "point", text: "Ann proposes a release on Friday.", seqs: [2, 3] },
      { kind: "action", text: "Ken updates the release notes.", seqs: [3] },
    ],
  });
  await expect(unread).toContainText("Based on 2 messages.");
  await expect(unread).toContainText("Made by a model, at 127.0.0.1");
  expect(model.completions.at(-1)?.input).not.toContain("Good morning");
  await button(unread, "Make a task").waitFor();
  await checkScreen(page, "summary");

  await button(unread, "Make a task").click();
  await button(page, "Create task").click();
  await expect
    .poll(async () => (await ann.api.messages(roomId)).messages[2]?.request)
    .toMatchObject({ kind: "task", assignees: [{ userId: ken.userId }] });
  await expect(button(unread, "Make a task")).toHaveCount(0);
  await unread.getByRole("link", { name: "Go to message 1" }).click();
  await dialogClosed(page);
  await expect(page).toHaveURL(/\/2$/);

  model.complete = () => ({ points: [{ kind: "decision", text: "It is Friday.", seqs: [4] }] });
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByText("1 reply").click();
  const summarize = button(page.locator("[data-part=panel] header"), "Summarize");
  await summarize.waitFor();
  expect(await overflowing(page)).toEqual([]);
  await summarize.click();
  const thread = page.getByRole("dialog", { name: "Thread summary" });
  await expect(thread.getByRole("region", { name: "Decisions" })).toContainText("It is Friday.");
  await thread.getByRole("link", { name: "Go to message 1" }).click();
  await dialogClosed(page);
  await expect(page).toHaveURL(/\/4$/);
  await expect(page.locator("[data-part=panel]").getByText("Friday it is")).toBeVisible();
});
