import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { StreamWriter } from "@kodama/client";
import type { FrameLocator, Route } from "@playwright/test";
import { account, apiFor, direct, registeredInBrowser, sendMany, stored } from "../src/accounts.js";
import { botRoom } from "../src/bot-room.js";
import { countNow, NEW_CONTEXT, textIn, Visitor } from "../src/browser.js";
import { API_KEY } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const ROOT = join(import.meta.dirname, "../../..");

let application: ChildProcess;
let url: string;

test.beforeAll(async () => {
  application = spawn(process.execPath, [join(ROOT, "examples/embed/backend.mjs")], {
    env: { KODAMA_URL: sharedServer.url, KODAMA_KEY: API_KEY, PORT: "0" },
    stdio: ["ignore", "pipe", "inherit"],
  });
  [url] = await once(
    createInterface({ input: application.stdout as NodeJS.ReadableStream }),
    "line",
  );
});
test.afterAll(async () => {
  application.kill();
});

type TokenEndpoint = (route: Route) => Promise<void>;

function input(room: FrameLocator) {
  return room.getByRole("textbox").and(room.locator(":not([data-provisional])"));
}

function openWidget(roomId: string, token: string | TokenEndpoint) {
  return openWidgetWith(`data-room="${roomId}"`, token);
}

async function openWidgetWith(attributes: string, token: string | TokenEndpoint) {
  const { page } = await Visitor.open(url, NEW_CONTEXT);
  await page.route("**/chat-token", (route) =>
    typeof token === "string" ? route.fulfill({ body: token }) : token(route),
  );
  await page.goto("/");
  await page.setContent(
    `<body><script>addEventListener("kodama-unread", ({ detail }) => (document.title = detail.count))</script>
     <script src="${sharedServer.url}/embed/widget.js" ${attributes} data-token="/chat-token"></script>`,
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

  await input(room).pressSequentially(
    "It has shipped <b>today</b>: [track it](https://example.com/4711)",
  );
  await seller.page.keyboard.press("Enter");
  await customer.page.getByText("It has shipped <b>today</b>").waitFor();
  await customer.page.getByLabel("Message").fill("ありがとうございます");
  await customer.page.keyboard.press("Enter");
  await room.getByRole("log").getByText("ありがとうございます").waitFor();

  await expect(room.getByRole("link", { name: "track it" })).toHaveAttribute(
    "href",
    "https://example.com/4711",
  );
  const reads = seller.requested.filter((address) => /\/rooms\/\d+\/|\/users\?/.test(address));
  // A room with unread messages is opened again at the first of them, if the room list arrives later.
  expect(reads.filter((address) => !/\/messages\?.*(after_seq|include=)/.test(address))).toEqual(
    [],
  );
  expect(reads).toContainEqual(expect.stringContaining("include=members"));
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
  await input(room).fill("Anything else?");
  await page.keyboard.press("Enter");
  await customer.page.getByText("Anything else?").waitFor();
  await customer.page.getByLabel("Message").fill("Pay me outside the shop");
  await customer.page.keyboard.press("Enter");
  const item = room.getByRole("article").last();
  const choose = async (name: string) => {
    await item.hover();
    await item.getByRole("button", { name: "More" }).click();
    await room.getByRole("menuitem", { name: "More actions" }).press("ArrowRight");
    await room.getByRole("menuitem", { name }).press("Enter");
  };
  await item.getByText("Guest").waitFor();

  await choose("Report message");
  await room.getByLabel("Reason").fill("Fraud in the widget");
  await room.getByRole("button", { name: "Report", exact: true }).click();
  await room.getByText("The message was reported").waitFor();
  const admin = await registeredInBrowser(sharedServer.url, sharedServer.admin);
  expect((await admin.api.admin.reports.list()).reports).toContainEqual(
    expect.objectContaining({ content: "Pay me outside the shop", reason: "Fraud in the widget" }),
  );

  await choose("Block user");
  await room.getByRole("button", { name: "Block", exact: true }).click();
  await item.getByText("Message from a blocked user").waitFor();
  await page.reload();
  await item.getByText("Message from a blocked user").waitFor();
  await choose("Unblock user");
  await item.getByText("Pay me outside the shop").waitFor();
  expect(seller.consoleErrors).toEqual([]);
});

test("the widget explains slow mode and keeps the text in the input", async () => {
  const server = sharedServer.url;
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Desk",
    memberIds: [ken.userId],
  });
  await ann.api.updateRoom(roomId, { slowModeS: 3_600 });
  const { page, room } = await openWidget(roomId, ken.token);
  await input(room).fill("First");
  await page.keyboard.press("Enter");
  await room.locator("[data-delivery=acked]").waitFor({ state: "attached" });
  await input(room).fill("Second");
  await page.keyboard.press("Enter");
  await room.getByText("Slow mode is on. Send this when the countdown ends.").waitFor();
  await expect.poll(() => textIn(input(room))).toBe("Second");
});

test("the widget shows a forward, votes and confirms in an announcement room", async () => {
  const server = sharedServer.url;
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await ann.api.createRoom({
    roomType: "group",
    name: "Desk",
    memberIds: [ken.userId],
  });
  await ann.api.updateRoom(roomId, { postsFrom: "admins" });
  const { room } = await openWidget(roomId, ken.token);
  await room.getByText("Only room admins can post here").waitFor();
  await expect(room.getByRole("textbox")).toHaveCount(0);
  const poll = { options: ["<b>Sat</b>", "Sun"], multiple: true };
  await ann.api.sendMessage(roomId, {
    clientId: crypto.randomUUID(),
    content: "When?",
    poll,
    confirm: true,
  });

  for (const name of [/^<b>Sat<\/b>/, /^Sun/, /^Confirm$/]) {
    await room.getByRole("button", { name }).click();
  }
  await room.getByText("1 confirmed").waitFor();
  await ann.api.changes.vote(roomId, 1, [1]);
  await room.getByRole("button", { name: "Sun, 2 votes" }).waitFor();
  await expect(room.getByRole("button", { pressed: true })).toHaveCount(2);
  await room.getByRole("button", { name: "Confirmed", exact: true }).waitFor();
  await room.getByRole("button", { name: "Sun, 2 votes" }).press("Enter");
  await room
    .getByRole("button", { name: "Sun, 1 vote", pressed: false })
    .and(room.locator(":focus"))
    .waitFor();
  await ann.api.changes.closePoll(roomId, 1);
  await room.getByRole("button", { name: /^Sun/, disabled: true }).waitFor();

  await ann.api.sendMessage(roomId, {
    clientId: crypto.randomUUID(),
    content: "",
    forward: { roomId, seq: 1 },
  });
  await room.getByRole("blockquote").getByText("When?").waitFor();
  await expect(room.getByRole("log").getByText("When?")).toHaveCount(2);
  await ann.api.putMember(roomId, ken.userId, "admin");
  await room.getByRole("textbox").waitFor();
});

test("the widget reads only the messages on screen, and keeps typed text", async () => {
  const server = sharedServer.url;
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const unread = async () => (await ken.api.room(roomId)).unread;
  await sendMany(server, ann, roomId, Array(40).fill("Hello"));
  await expect.poll(unread).toBe(40);
  const { page, room } = await openWidget(roomId, ken.token);
  await expect.poll(unread).toBeLessThan(40);
  expect(await unread()).toBeGreaterThan(20);
  await room.getByRole("button", { name: "Jump to the latest" }).click();
  await expect.poll(unread).toBe(0);

  await input(room).fill("Half a sen");
  const reloaded = page.waitForEvent("framenavigated");
  await room.locator("body").evaluate(() => void setTimeout(() => location.reload()));
  await reloaded;
  await expect.poll(() => textIn(input(room))).toBe("Half a sen");
});

test("the widget outlasts outages of the token endpoint, and reports a sign-out", async () => {
  const server = sharedServer.url;
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const { admin } = apiFor(server, API_KEY);
  const badGateway: TokenEndpoint = (route) => route.fulfill({ status: 502, body: "Bad Gateway" });
  const healthy: TokenEndpoint = async (route) =>
    route.fulfill({ body: (await admin.createTokens([ken.userId]))[0]?.accessToken ?? "" });
  const atStart: TokenEndpoint[] = [(route) => route.abort(), badGateway];
  let endpoint = healthy;
  const { page, room } = await openWidget(roomId, (route) => (atStart.shift() ?? endpoint)(route));
  await input(room).fill("Before");
  await page.keyboard.press("Enter");
  await expect.poll(() => stored(ann, roomId)).toHaveLength(1);

  endpoint = badGateway;
  const failed = page.waitForResponse((response) => response.status() === 502);
  await admin.endSignIn(ken.userId); // The server closes the connection, as it does on expiry.
  await failed;
  await sendMany(server, ann, roomId, ["Missed"]);
  await input(room).fill("Queued");
  await page.keyboard.press("Enter");
  endpoint = healthy;
  await room.getByRole("log").getByText("Missed").waitFor();
  await expect.poll(() => stored(ann, roomId)).toHaveLength(3);

  endpoint = (route) => route.fulfill({ status: 401 });
  await admin.endSignIn(ken.userId);
  await room.getByText("Sign in to join the conversation.").waitFor();
  await expect(room.getByRole("textbox")).toHaveCount(0);
});

test("without a room, the widget lists the user's rooms and reports the unread count", async () => {
  const server = sharedServer.url;
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const { page, room } = await openWidgetWith("", ken.token);
  await page.setViewportSize({ width: 400, height: 700 });
  await room.getByRole("button", { name: /^Ann/ }).waitFor();

  await sendMany(server, ann, roomId, ["Is it in stock?", "Hello?"]);
  await expect.poll(() => page.title()).toBe("2");
  await room.getByRole("button", { name: /^Ann.*Hello\?.*2 unread/ }).click();
  await room.getByRole("log").getByText("Is it in stock?").waitFor();
  await expect.poll(() => page.title()).toBe("0");

  await room.getByRole("button", { name: "Back to conversations" }).click();
  await room.getByRole("list", { name: "Conversations" }).waitFor();
});

test("the widget reports a reply in a thread, and links to it", async () => {
  const server = sharedServer.url;
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await direct(ann, ken);
  await sendMany(server, ken, roomId, ["Is it in stock?"]);
  const { page, room } = await openWidget(roomId, ken.token);
  await room.getByRole("log").getByText("Is it in stock?").waitFor();

  await ann.api.sendMessage(roomId, {
    clientId: crypto.randomUUID(),
    content: "Yes",
    threadSeq: 1,
  });

  await expect.poll(() => page.title()).toBe("1");
  await room.getByRole("link", { name: /^1 new reply/ }).click();
  await expect.poll(() => page.title()).toBe("0");
});

test("the widget finds a managed room by its external ID", async () => {
  const server = sharedServer.url;
  const ken = await account(server, "Ken");
  const externalId = crypto.randomUUID();
  const { room } = await openWidgetWith(`data-external-id="${externalId}"`, ken.token);
  await room.getByText("This conversation does not exist").waitFor();

  await apiFor(server, API_KEY).admin.createRooms([
    { roomType: "group", name: "Order 17", managed: true, externalId, memberIds: [ken.userId] },
  ]);

  await room.getByRole("textbox", { name: /Order 17/ }).waitFor();
});

test("the widget opens the unsent text that 0.4.0 kept", async () => {
  const server = sharedServer.url;
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const { page, room } = await openWidget(roomId, ken.token);
  await input(room).waitFor();

  const reloaded = page.waitForEvent("framenavigated");
  await room.locator("body").evaluate((_, key) => {
    sessionStorage.setItem(key, "Half a sen");
    setTimeout(() => location.reload());
  }, `kodama.widget.${ken.userId}.${roomId}`);
  await reloaded;

  await expect.poll(() => textIn(input(room))).toBe("Half a sen");
});

test("the example's token endpoint rejects an unknown user, and forbids caching", async () => {
  expect((await fetch(`${url}/chat-token`)).status).toBe(401);
  expect((await fetch(`${url}/seller/chat-token`)).headers.get("Cache-Control")).toBe("no-store");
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
  await room.getByRole("log").getByText("Writing…").waitFor();
  writer.append("Run the script.");
  await writer.finish();
  await room.getByRole("log").getByText("Run the script.").waitFor();
  expect(await countNow(room.getByRole("log").getByText("Writing…"))).toBe(0);
});
