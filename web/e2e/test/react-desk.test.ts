import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { build, type PreviewServer, preview } from "vite";
import { apiFor, sendFrames, sendMany } from "../src/accounts.js";
import { composer, countNow, message, NEW_CONTEXT, Visitor } from "../src/browser.js";
import { API_KEY } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const { url } = sharedServer;
const { admin } = apiFor(url, API_KEY);
let host: PreviewServer;

test.beforeAll(async () => {
  const config = {
    root: join(import.meta.dirname, "../src/form-page"),
    logLevel: "error",
    // Only React's development build warns about nested forms.
    define: { "process.env.NODE_ENV": '"development"' },
    oxc: { jsx: { runtime: "automatic" } },
    build: { outDir: await mkdtemp(join(tmpdir(), "form-page-")), minify: false },
    preview: { host: "127.0.0.1", port: 0 },
  } as const;
  await build(config);
  host = await preview(config);
});
test.afterAll(() => host.close());

async function managedUser(displayName: string) {
  const externalId = crypto.randomUUID();
  const [{ userId = "" } = {}] = await admin.createUsers([
    { externalId, displayName, managed: true },
  ]);
  const [{ accessToken: token = "" } = {}] = await admin.createTokens([userId]);
  return { userId, token, api: apiFor(url, token) };
}

/** Creates a customer, an agent and their tickets. The first ticket is the least recently active. */
async function createTickets(count = 1, stateOf = (_number: number) => "open") {
  const [customer, agent] = await Promise.all([managedUser("Mika"), managedUser("Sam Ito")]);
  const tickets = Array.from({ length: count }, (_, number) => ({
    roomType: "group" as const,
    managed: true,
    name: `Ticket ${number}`,
    memberIds: [customer.userId, agent.userId],
    data: { number, state: stateOf(number) },
  }));
  const roomIds: string[] = [];
  while (tickets.length > 0) {
    roomIds.push(...(await admin.createRooms(tickets.splice(0, 100))));
  }
  return { customer, agent, roomId: roomIds[0] ?? "" };
}

async function open({ token }: { token: string }, query = {}, prepare?: (page: Page) => unknown) {
  const visitor = await Visitor.open(host.resolvedUrls?.local[0] ?? "", NEW_CONTEXT);
  await prepare?.(visitor.page);
  await visitor.page.goto(`/?${new URLSearchParams({ server: url, token, ...query })}`);
  return visitor;
}

const ticket = (page: Page) => page.getByRole("button", { name: /Ticket 0/ });
const unread = (page: Page) => page.locator("output");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

async function openMenu(page: Page, text: string): Promise<void> {
  await message(page, text).hover();
  await page.getByRole("toolbar", { name: "Message actions" }).getByLabel("More").click();
}

/** The customer asks, writes 60 more messages that the agent reads, and replies twice in the question's thread. */
async function withOldThread() {
  const { customer, agent, roomId } = await createTickets();
  const notes = Array.from({ length: 60 }, (_, i) => `Note ${i}`);
  await sendMany(url, customer, roomId, ["Where is my order?", ...notes]);
  await expect.poll(async () => (await agent.api.room(roomId)).lastSeq).toBe(61);
  await agent.api.markRead(roomId, 61);
  const reply = (content: string) =>
    sendFrames(url, customer, [{ room_id: roomId, content, thread_seq: 1 }]);
  return { agent, roomId, reply };
}

test("a reply in an old thread is unread until the user opens it from the conversation", async () => {
  const { agent, reply } = await withOldThread();
  const { page } = await open(agent);
  await ticket(page).getByText("Note 59").waitFor();

  await reply("Any news?");
  await reply("It is urgent");
  await expect(unread(page)).toHaveText("2 unread");
  await page.reload();
  await expect(ticket(page)).toContainText(/It is urgent.*2 unread/);
  await ticket(page).click();
  await page.getByRole("link", { name: /2 new replies.*Where is my order/ }).click();

  await page.getByRole("region", { name: "Thread" }).getByText("It is urgent").waitFor();
  await expect(unread(page)).toHaveText("0 unread");
  await expect(page.getByText("2 new replies")).toHaveCount(0);
});

test("without threads, a reply appears among the messages and is read there", async () => {
  const { agent, roomId, reply } = await withOldThread();
  await reply("Any news?");
  const { page } = await open(agent, { threads: "off" });
  await expect(unread(page)).toHaveText("1 unread");

  await ticket(page).click();
  await message(page, "Any news?").getByText("Where is my order?").waitFor();
  await expect(unread(page)).toHaveText("0 unread");
  await expect.poll(async () => (await agent.api.room(roomId)).unreadThreads).toBe(0);
  await message(page, "Note 59").hover();
  await button(page, "React").waitFor();
  expect(await countNow(button(page, "Reply in thread"))).toBe(0);
});

test("the host chooses the message actions, also for the keyboard", async () => {
  const { agent, roomId } = await createTickets();
  await sendMany(url, agent, roomId, ["Hello"]);
  const { page } = await open(agent, { actions: "copy" });
  await ticket(page).click();
  await message(page, "Hello").hover();
  await page.locator("[data-message-tools]").waitFor();
  await composer(page).press("ArrowUp");
  for (const key of ["e", "1", "t", "Delete"]) {
    await message(page, "Hello").press(key);
  }

  await openMenu(page, "Hello");
  await expect(page.getByRole("menuitem")).toHaveText(["Escalate", "Copy text"]);
  await page.getByRole("menuitem", { name: "Escalate" }).click();
  await expect(page).toHaveTitle("Hello");
  await message(page, "Hello").hover();
  await expect(message(page, "Hello").getByRole("button", { name: /React|More|👍/ })).toHaveCount(
    1,
  );
  expect(await countNow(page.getByRole("textbox"))).toBe(2); // The order and the composer.
});

test("the hooks reach the client, and retry or discard a rejected message", async () => {
  const { agent, roomId } = await createTickets();
  const { page } = await open(agent, { room: roomId });
  const states = () => page.evaluate("hooks.timeline.pending.map((it) => it.state).join()");
  await admin.rooms.change(roomId, { archived: true });
  await ticket(page).getByText("Archived").waitFor();
  await page.evaluate("hooks.timeline.send('Kept'); hooks.timeline.send('Dropped')");
  await expect.poll(states).toBe("refused,refused");

  await admin.rooms.change(roomId, { archived: false });
  await page.evaluate(`const { pending, retry, discard } = hooks.timeline;
    discard(pending[1].clientId);
    retry(pending[0].clientId);`);

  await expect.poll(states).toBe("");
  await ticket(page).getByText("Kept").waitFor();
  const failure = "hooks.client.api.room('1').catch((it) => it instanceof hooks.ProblemError)";
  expect(await page.evaluate(failure)).toBe(true);
});

test("the host's form is unaffected, and managed users appear by their display names", async () => {
  const { customer, roomId } = await createTickets();
  const { page, consoleErrors } = await open(customer);
  const address = page.url();
  const expectNoInternalNames = async () =>
    expect(await page.locator("main").innerText()).not.toMatch(/user-\d|Guest/);
  await ticket(page).click();

  await composer(page).pressSequentially("Hi @Sa");
  await page.getByRole("option", { name: "Sam Ito" }).waitFor();
  await expectNoInternalNames();
  await composer(page).press("Enter");
  await expect(composer(page)).toContainText("@Sam Ito");
  await button(page, "Send").click();
  await ticket(page).getByText("Hi @Sam Ito").waitFor();
  await message(page, "Hi").getByRole("button", { name: "@Sam Ito" }).click();
  await page.getByRole("dialog").getByText("Sam Ito").waitFor();
  await expectNoInternalNames();
  await page.keyboard.press("Escape");

  await message(page, "Hi").hover();
  await button(page, "React").click();
  await page.getByRole("dialog").locator("input").first().fill("no such emoji");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await composer(page).press("ArrowUp");
  await message(page, "Hi").getByRole("textbox").pressSequentially(" there");
  await button(page, "Save").click();
  await openMenu(page, "there");
  await page.getByRole("menuitem", { name: "Make a task" }).click();
  await page.getByRole("dialog").getByRole("checkbox", { name: "Mika" }).check();
  await expectNoInternalNames();
  expect(
    await page.evaluate("[...document.forms.host.elements].map((it) => it.localName)"),
  ).toEqual(["input", "output"]);
  await page.getByRole("dialog").locator("[type=submit]").click();

  await expect
    .poll(async () => (await customer.api.changes.message(roomId, 1)).request)
    .toBeDefined();
  expect(await page.evaluate("formEvents")).toEqual([]);
  expect([page.url(), ...consoleErrors]).toEqual([address]);
});

test("the components recover from failed downloads of their code and texts", async () => {
  const { customer } = await createTickets();
  let failing = /runtime-/;
  const { page } = await open(customer, {}, (page) =>
    page.route("**/assets/*.js", (route) =>
      failing.test(route.request().url()) ? route.abort() : route.continue(),
    ),
  );
  await page.getByRole("alert").getByText("The server cannot be reached").first().waitFor();

  failing = /\/en-/;
  await page.waitForEvent("requestfailed", (request) => failing.test(request.url()));
  failing = /\/conversation-/;
  await page.getByRole("alert").getByText("This could not be loaded").first().waitFor();
  failing = /^$/;

  await ticket(page).click();
  await composer(page).waitFor();
});

for (const [count, tag] of [
  [300, []],
  [3_000, "@long"],
] as const) {
  test(`the list filters and sorts all of ${count} rooms`, { tag: [tag].flat() }, async () => {
    const { agent } = await createTickets(count, (number) => (number < 3 ? "waiting" : "open"));
    const { page } = await open(agent, { state: "waiting" });

    await expect(page.getByRole("listitem")).toHaveText([/Ticket 0/, /Ticket 1/, /Ticket 2/]);
    await page.goto(page.url().replace("waiting", "closed"));
    await page.getByText("No conversations here").waitFor();
  });
}
