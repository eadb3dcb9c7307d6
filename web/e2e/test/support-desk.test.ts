import { once } from "node:events";
import { readdir, readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { external, KodamaApi } from "@kodama/client";
import type { Page } from "@playwright/test";
import { violationsInTheme } from "../src/axe.js";
import {
  button,
  composer,
  countNow,
  delivery,
  message,
  messages,
  NEW_CONTEXT,
  settled,
  Visitor,
} from "../src/browser.js";
import { API_KEY } from "../src/server.js";
import { EXAMPLE, SupportDesk } from "../src/support-desk.js";
import { expect, test } from "../src/test.js";

const messageCheck = createServer(async (request, response) => {
  const allow = !JSON.parse(await text(request)).data.content?.includes("PIN");
  response.end(JSON.stringify({ allow, reason: "Do not share your PIN." }));
});
let desk: SupportDesk;

test.beforeAll(async () => {
  await once(messageCheck.listen(0, "127.0.0.1"), "listening");
  desk = await SupportDesk.start(
    `--backend.check-url=http://127.0.0.1:${(messageCheck.address() as AddressInfo).port}`,
    "--outbound.allowed-networks=127.0.0.1/32",
  );
});
test.afterAll(async () => {
  await desk?.close();
  messageCheck.close().closeAllConnections();
});

const backend = (user?: string) =>
  new KodamaApi({
    baseUrl: desk.server.url,
    apiKey: API_KEY,
    ...(user && { inNameOf: external(user) }),
  });
const post = (path: string) => fetch(desk.app.url + path, { method: "POST" });
const tickets = (page: Page) => page.locator(".kodama-room-list");
const ticket = (page: Page, name: string) => tickets(page).getByRole("button", { name });

async function visit(user: string): Promise<Visitor> {
  const visitor = await Visitor.open(desk.app.url, NEW_CONTEXT);
  await visitor.page.goto(`/${user}/`);
  return visitor;
}

async function say(page: Page, text: string): Promise<void> {
  await settled(composer(page)).fill(text);
  await composer(page).press("Enter");
}

/** Opens a ticket through the example's backend. The customer's page shows the newest. */
async function openTicket() {
  const customer = backend("customer");
  const before = (await customer.rooms()).rooms.map(({ roomId }) => roomId);
  await post("/customer/open");
  const room = (await customer.rooms()).rooms.find(({ roomId }) => !before.includes(roomId));
  return { roomId: `${room?.roomId}`, externalId: `${room?.externalId}`, name: `${room?.name}` };
}

test("the example has at most 150 lines, and its types are correct", async () => {
  const files = (await readdir(EXAMPLE)).filter((name) => /\.(tsx?|css|html)$/.test(name));
  const sources = await Promise.all(files.map((name) => readFile(join(EXAMPLE, name), "utf8")));

  expect(sources.join("").split("\n").length).toBeLessThanOrEqual(150);
  await desk.app.run("npx", "tsc");
});

test("an agent takes a ticket, answers it, offers a call and closes it", async () => {
  const visitors = await Promise.all([visit("customer"), visit("agent-1"), visit("agent-2")]);
  const [{ page: customer }, { page: agent }, { page: colleague }] = visitors;
  await button(customer, "Ask a question").click();
  await say(customer, "My invoice is wrong");
  await ticket(colleague, "invoice").getByText("1 unread").waitFor();

  await ticket(agent, "invoice").click();
  await button(agent, "Take").click();
  await ticket(colleague, "invoice").waitFor({ state: "detached" });
  await button(colleague, "open").click();
  await ticket(colleague, "invoice").getByText("agent-1").waitFor();

  await say(customer, "My PIN is 1234");
  await customer.getByRole("alert").getByText("Do not share your PIN.").waitFor();

  const file = { name: "invoice.txt", mimeType: "text/plain", buffer: Buffer.from("42.00 EUR") };
  await agent.locator("input[type=file]").first().setInputFiles(file);
  await say(agent, "Here is a new one");
  const invoice = message(customer, "a new one").getByRole("link", { name: /invoice/ });
  await invoice.waitFor();
  expect(await countNow(message(agent, "1234"))).toBe(0);
  // Both are connected now, so the indicator cannot be missed.
  await composer(agent).pressSequentially("Or");
  await customer.getByText("agent-1 is typing").first().waitFor();

  await button(agent, "Offer a call").click();
  await button(customer, "Book").click();
  for (const page of [customer, agent]) {
    await message(page, "A call tomorrow").getByText("Booked").waitFor();
    expect(await countNow(message(page, "A call tomorrow").getByText("edited"))).toBe(0);
  }
  expect(await violationsInTheme(colleague, "support-desk", "light")).toEqual([]);
  expect(await violationsInTheme(customer, "support-desk", "light")).toEqual([]);

  await button(agent, "Close").click();
  await button(customer, "Ask a question").waitFor();
  await expect(tickets(colleague).getByRole("button")).toHaveCount(0);
  await button(colleague, "closed").click();
  await ticket(colleague, "agent-1").waitFor();
  expect(visitors.flatMap(({ consoleErrors }) => consoleErrors)).toEqual([]);

  // A file must not replace the application's page.
  const [tab] = await Promise.all([customer.context().waitForEvent("page"), invoice.click()]);
  await tab.getByText("42.00 EUR").waitFor();
});

test("a conversation downloads at most 250 KB of JavaScript with Brotli", async () => {
  const { roomId, name } = await openTicket();
  const content = "The **total** on https://example.com/invoice is wrong";
  await backend("customer").sendMessage(roomId, { clientId: crypto.randomUUID(), content });
  const { page, requested } = await visit("agent-1");

  await ticket(page, name).click();
  await messages(page).locator("strong").waitFor();
  await page.locator("[data-composer] [contenteditable=true]").waitFor();

  const scripts = [...new Set(requested)].filter((url) => /(?<!react-itself.*)\.js$/.test(url));
  const files = await Promise.all(
    scripts.map((url) => readFile(join(desk.app.folder, "dist", new URL(url).pathname))),
  );
  const size = (compress: (file: Buffer) => Buffer) =>
    files.reduce((sum, file) => sum + compress(file).length, 0);
  const bytes = size(brotliCompressSync);
  const description = `${bytes} with Brotli, ${size(gzipSync)} with gzip`;
  test.info().annotations.push({ type: "bytes", description });
  expect(bytes).toBeGreaterThan(100_000);
  expect(bytes).toBeLessThanOrEqual(250_000);
});

test("only one of two agents gets a ticket, and no customer", async () => {
  const { externalId } = await openTicket();

  const responses = await Promise.all(
    ["customer", "agent-1", "agent-2"].map((user) => post(`/${user}/take/${externalId}`)),
  );

  const statuses = responses.map(({ status }) => status);
  expect(statuses.toSorted()).toEqual([200, 403, 409]);
  expect((await backend().admin.rooms.get(external(externalId))).data).toEqual({
    state: "open",
    agent: `agent-${statuses.indexOf(200)}`,
  });
});

test("messages arrive once after an outage of the token endpoint and a server crash", async () => {
  const { name } = await openTicket();
  const [{ page: customer }, { page: agent }] = await Promise.all([
    visit("customer"),
    visit("agent-1"),
  ]);
  await ticket(agent, name).click();
  await say(customer, "Before");
  await message(agent, "Before").waitFor();

  await desk.app.stop();
  const failed = customer.waitForEvent("requestfailed", (it) => it.url().endsWith("/token"));
  await backend().admin.endSignIn(external("customer")); // The server closes the connection, as it does on expiry.
  await failed;
  await customer.getByText("You are offline").waitFor();
  await say(customer, "During the outage");
  await desk.startBackend();
  await message(agent, "During the outage").waitFor();

  await desk.server.kill();
  await agent.getByText("You are offline").waitFor();
  await say(agent, "During the crash");
  await delivery(agent, "During the crash", "queued").waitFor({ state: "attached" });
  await desk.restartServer();
  await message(customer, "During the crash").waitFor();

  await expect
    .poll(() => messages(customer).locator("[data-prose]").allTextContents())
    .toEqual(["Before", "During the outage", "During the crash"]);
});
