import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { StreamWriter } from "@kodama/client";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { account, direct, registeredInBrowser, sendMany } from "../src/accounts.js";
import { botRoom } from "../src/bot-room.js";
import { NEW_CONTEXT, Visitor } from "../src/browser.js";
import { API_KEY } from "../src/server.js";

const ROOT = join(import.meta.dirname, "../../..");

let application: ChildProcess;
let url: string;

beforeAll(async () => {
  application = spawn(process.execPath, [join(ROOT, "examples/embed/backend.mjs")], {
    env: { KODAMA_URL: inject("url"), KODAMA_KEY: API_KEY, PORT: "0" },
    stdio: ["ignore", "pipe", "inherit"],
  });
  [url] = await once(
    createInterface({ input: application.stdout as NodeJS.ReadableStream }),
    "line",
  );
});
afterAll(async () => {
  application.kill();
});

async function openWidget(roomId: string, token: string) {
  const { page } = await Visitor.open(url, NEW_CONTEXT);
  await page.route("**/chat-token", (route) => route.fulfill({ body: token }));
  await page.goto("/");
  await page.setContent(
    `<body><script src="${inject("url")}/embed/widget.js" data-room="${roomId}" data-token="/chat-token"></script>`,
  );
  const room = page.frameLocator("iframe.kodama-room");
  return { page, room };
}

test("two users chat in a widget embedded in another application", async () => {
  const [seller, customer] = await Promise.all([
    Visitor.open(url, NEW_CONTEXT),
    Visitor.open(url, NEW_CONTEXT),
  ]);
  await Promise.all([seller.page.goto("/seller"), customer.page.goto("/customer")]);
  const room = seller.page.frameLocator("iframe.kodama-room");

  await room
    .getByRole("textbox")
    .fill("It has shipped <b>today</b>: [track it](https://example.com/4711)");
  await seller.page.keyboard.press("Enter");
  await customer.page.getByText("It has shipped <b>today</b>").waitFor();
  await customer.page.getByLabel("Message").fill("ありがとうございます");
  await customer.page.keyboard.press("Enter");
  await room.getByText("ありがとうございます").waitFor();

  expect(await room.getByRole("link", { name: "track it" }).getAttribute("href")).toBe(
    "https://example.com/4711",
  );
  const reads = seller.requested.filter((address) => /\/rooms\/\d+\/|\/users\?/.test(address));
  expect(reads.filter((address) => !address.includes("after_seq"))).toEqual([
    expect.stringMatching(/\/messages\?limit=50&include=members/),
  ]);
  const style = await room.locator("body").evaluate((body) => {
    const { color, backgroundColor, fontFamily } = getComputedStyle(body);
    return { color, backgroundColor, fontFamily };
  });
  expect(style).toEqual({
    color: "rgb(59, 47, 32)",
    backgroundColor: "rgb(253, 248, 239)",
    fontFamily: "Georgia, serif",
  });
  if (process.env["PICTURES"]) {
    await seller.page.screenshot({ path: join(process.env["PICTURES"], "widget.png") });
  }
  expect([...seller.consoleErrors, ...customer.consoleErrors]).toEqual([]);
});

test("the widget reports a message, and blocks and unblocks its author", async () => {
  const [seller, customer] = await Promise.all([
    Visitor.open(url, NEW_CONTEXT),
    Visitor.open(url, NEW_CONTEXT),
  ]);
  const { page } = seller;
  await Promise.all([page.goto("/seller"), customer.page.goto("/customer")]);
  const room = page.frameLocator("iframe.kodama-room");
  await room.getByRole("textbox").fill("Anything else?");
  await page.keyboard.press("Enter");
  await customer.page.getByText("Anything else?").waitFor();
  await customer.page.getByLabel("Message").fill("Pay me outside the shop");
  await customer.page.keyboard.press("Enter");
  const item = room.getByRole("listitem").last();
  const actions = item.getByRole("button", { name: "Report or block" });
  await item.getByText("Guest").waitFor();

  await actions.press("Enter");
  await page.keyboard.type("Fraud in the widget");
  await room.getByRole("button", { name: "Report message" }).click();
  await room.getByText("The message was reported").waitFor();
  const admin = await registeredInBrowser(inject("url"), inject("admin"));
  expect((await admin.api.admin.reports.list()).reports).toContainEqual(
    expect.objectContaining({ content: "Pay me outside the shop", reason: "Fraud in the widget" }),
  );

  await page.keyboard.press("Enter"); // The focus has returned to the message's button.
  await room.getByRole("button", { name: "Block user" }).click();
  await item.getByText("Message from a blocked user").waitFor();
  await page.reload();
  await item.getByText("Message from a blocked user").waitFor();
  await actions.click();
  await room.getByRole("button", { name: "Unblock user" }).click();
  await item.getByText("Pay me outside the shop").waitFor();
  expect(seller.consoleErrors).toEqual([]);
});

test("the widget explains slow mode and returns the rejected text to the input", async () => {
  const server = inject("url");
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await ann.api.createRoom({ roomType: "group", memberIds: [ken.userId] });
  await ann.api.updateRoom(roomId, { slowModeS: 3_600 });
  const { page, room } = await openWidget(roomId, ken.token);
  for (const text of ["First", "Second"]) {
    await room.getByRole("textbox").fill(text);
    await page.keyboard.press("Enter");
  }
  await room.getByRole("listitem").getByText("slow mode is on").waitFor();
  await room.getByRole("button", { name: "Edit" }).click();
  expect(await room.getByRole("textbox").inputValue()).toBe("Second");
});

test("the widget shows a forward, votes and confirms in an announcement room", async () => {
  const server = inject("url");
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await ann.api.createRoom({ roomType: "group", memberIds: [ken.userId] });
  await ann.api.updateRoom(roomId, { postsFrom: "admins" });
  const { room } = await openWidget(roomId, ken.token);
  await room.getByText("Only admins can post").waitFor();
  expect(await room.getByRole("textbox").count()).toBe(0);
  const poll = { options: ["<b>Sat</b>", "Sun"], multiple: true };
  await ann.api.sendMessage(roomId, {
    clientId: crypto.randomUUID(),
    content: "When?",
    poll,
    confirm: true,
  });

  for (const name of ["<b>Sat</b>", "Sun", "Confirm"]) {
    await room.getByRole("button", { name }).dispatchEvent("click");
  }
  await room.getByText("1 confirmed").waitFor();
  await ann.api.changes.vote(roomId, 1, [1]);
  await room.getByRole("button", { name: "Sun, 2 votes" }).waitFor();
  expect(await room.getByRole("button", { pressed: true }).count()).toBe(3);
  await room.getByRole("button", { name: "Sun" }).press("Enter");
  await room
    .getByRole("button", { name: "Sun, 1 vote", pressed: false })
    .and(room.locator(":focus"))
    .waitFor();
  await ann.api.changes.closePoll(roomId, 1);
  await room.getByRole("button", { name: "Sun", disabled: true }).waitFor();

  await ann.api.sendMessage(roomId, {
    clientId: crypto.randomUUID(),
    content: "",
    forward: { roomId, seq: 1 },
  });
  await room.getByRole("blockquote").getByText("When?").waitFor();
  expect(await room.getByText("When?").count()).toBe(2);
  await ann.api.putMember(roomId, ken.userId, "admin");
  await room.getByRole("textbox").waitFor();
});

test("the widget reads only the messages on screen, and keeps typed text", async () => {
  const server = inject("url");
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const unread = async () => (await ken.api.room(roomId)).unread;
  await sendMany(server, ann, roomId, Array(40).fill("Hello"));
  await expect.poll(unread).toBe(40);
  const { page, room } = await openWidget(roomId, ken.token);
  await expect.poll(unread).toBeLessThan(40);
  expect(await unread()).toBeGreaterThan(20);
  await room.getByRole("button", { name: "Mark as read" }).click();
  await expect.poll(unread).toBe(0);

  await room.getByRole("textbox").fill("Half a sen");
  const reloaded = page.waitForEvent("framenavigated");
  await room.locator("body").evaluate(() => void setTimeout(() => location.reload()));
  await reloaded;
  await expect.poll(() => room.getByRole("textbox").inputValue()).toBe("Half a sen");
});

test("the embedding guide shows the code that the example runs", () => {
  const guide = readFileSync(join(ROOT, "docs/develop/embedding.md"), "utf8");
  const example = ["backend.mjs", "widget.html", "page.html"]
    .map((name) => readFileSync(join(ROOT, "examples/embed", name), "utf8"))
    .join("\n");
  const shown = [...guide.matchAll(/```(?:js|html)\n([^`]+)```/g)].map(([, code]) => code ?? "");

  expect(shown).toHaveLength(3);
  for (const code of shown) {
    expect(example.replace(/^ +/gm, "")).toContain(code.replace(/^ +/gm, "").trim());
  }
});

test("the widget replaces the placeholder of a streamed answer with its final text", async () => {
  const { ann, bot, roomId } = await botRoom();
  const { room } = await openWidget(roomId, ann.token);
  const writer = await StreamWriter.start(bot, roomId);
  await room.getByText("Writing…").waitFor();
  writer.append("Run the script.");
  await writer.finish();
  await room.getByText("Run the script.").waitFor();
  expect(await room.getByText("Writing…").count()).toBe(0);
});
