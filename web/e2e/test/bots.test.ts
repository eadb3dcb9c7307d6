import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { registeredInBrowser } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import { botRoom } from "../src/bot-room.js";
import {
  composer,
  countNow,
  delivery,
  message,
  sendMessage,
  textIn,
  Visitor,
} from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const url = sharedServer.url;

interface Call {
  readonly type: "command" | "button";
  readonly data: { readonly text?: string; readonly button?: string };
}

/** Returns the bot's response to a call, or undefined to simulate a failure. */
function responseTo({ type, data }: Call): object | undefined {
  if (type === "button") {
    return { text: "Thank *you*", message: { content: "Deployed to staging" } };
  }
  switch (data.text) {
    case "":
      return { text: "Where to?" };
    case "staging": {
      const buttons = [
        { id: "yes", label: "Go ahead", style: "primary" },
        { id: "no", label: "Forget it", style: "danger" },
      ];
      return { to: "room", text: "Deploy to staging?", buttons };
    }
    default:
      return undefined;
  }
}

/** Starts a bot server and returns its URL. */
async function startBot(): Promise<string> {
  const server = createServer(async (request, response) => {
    const answer = responseTo(JSON.parse(Buffer.concat(await request.toArray()).toString()));
    response.writeHead(answer ? 200 : 500).end(JSON.stringify(answer));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

test("a bot handles slash commands and button presses", async () => {
  const admin = await registeredInBrowser(url, sharedServer.admin);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  await visitor.openSignedIn(admin, "/manage/integrations");
  await page.getByRole("button", { name: "Add a bot" }).click();
  await dialog.getByLabel("Display name").fill("Builds");
  await dialog.getByLabel("Username").fill("builds");
  await dialog.getByLabel("Request URL").fill(await startBot());
  await dialog.getByRole("button", { name: "Add a command" }).click();
  await dialog.getByLabel("Name", { exact: true }).fill("deploy");
  await dialog.getByLabel("Usage hint").fill("[where]");
  const found = await violations(page, "a new bot");
  await dialog.getByRole("button", { name: "Add a bot" }).click();
  await expect(dialog.getByLabel("Token")).not.toHaveValue("");
  await expect(dialog.getByLabel("Signing secret")).toHaveValue(/^whsec_/);

  const bot = (await admin.api.admin.bots.list()).find(({ username }) => username === "builds");
  const memberIds = [bot?.userId ?? ""];
  const { roomId } = await admin.api.createRoom({ roomType: "group", name: "Ship", memberIds });
  await page.goto(`/r/${roomId}`);
  const log = page.getByRole("log");
  const field = composer(page);
  await field.pressSequentially("/dep");
  await page.getByRole("option", { name: "/deploy [where]" }).waitFor();
  await field.press("Enter");
  await page.getByText("Runs /deploy [where]").waitFor();
  await field.press("Enter");
  await log.getByText("Only you can see this").waitFor();
  await log.getByText("Where to?").waitFor();

  await field.fill("/deploy staging");
  await field.press("Enter");
  const requested = message(page, "Deploy to staging?");
  await requested.getByText("Bot", { exact: true }).waitFor();
  found.push(...(await violations(page, "buttons")));
  await requested.getByRole("button", { name: "Go ahead" }).press("Enter");
  const done = message(page, "Deployed to staging");
  await done.getByRole("status").getByText("Thank you").waitFor();
  await expect(done.getByRole("group", { name: "Message buttons" })).toHaveCount(0);
  await done.getByRole("button", { name: "Dismiss" }).click();
  await done.getByText("Thank you").waitFor({ state: "detached" });

  await field.fill("/deploy nowhere");
  await field.press("Enter");
  await page.getByRole("alert").getByText("The bot responded with an error.").waitFor();
  await expect.poll(() => textIn(field)).toBe("/deploy nowhere");
  await field.fill("/etc/hosts");
  await field.press("Enter");
  await message(page, "/etc/hosts").waitFor();

  await page.reload();
  await done.waitFor();
  expect(await countNow(log.getByText("Where to?"))).toBe(0);
  expect(found).toEqual([]);
  expect(visitor.consoleErrors).toEqual([]);
});

test("a button of an ephemeral message calls the bot, which replaces the message", async () => {
  const { ann, bot, roomId } = await botRoom({ url: await startBot() });
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  // The ack proves that the page is connected.
  await sendMessage(page, "To staging");
  await delivery(page, "To staging", "acked").waitFor({ state: "attached" });
  const buttons = [{ id: "yes", label: "Go ahead", style: "primary" }] as const;
  await bot.bots.sendEphemeral(roomId, { userId: ann.userId, content: "Deploy **now**?", buttons });
  const log = page.getByRole("log");
  await log.getByText("Only you can see this").waitFor();
  await checkScreen(page, "ephemeral");

  await log.getByRole("button", { name: "Go ahead" }).click();
  await log.getByText("Deployed to staging").waitFor();
  await log.getByText("Thank you").waitFor();
  expect(await countNow(log.getByText(/Deploy now|Go ahead/))).toBe(0);
  expect(visitor.consoleErrors).toEqual([]);
});

test("an administrator sets up a Slack bot and sees its unsupported methods", async () => {
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  await visitor.openSignedIn({ username: sharedServer.admin }, "/manage/integrations");
  await page.getByRole("button", { name: "Add a bot" }).click();
  await dialog.getByLabel("Display name").fill("Standup");
  await dialog.getByLabel("Username").fill("standup-form");
  await dialog.getByLabel("This bot uses a Slack SDK").check();
  await dialog.getByLabel("List users and groups").check();
  await checkScreen(page, "bot-form");
  await dialog.getByRole("button", { name: "Add a bot" }).click();
  const baseUrl = await dialog.getByLabel("API base URL").inputValue();
  const botToken = await dialog.getByLabel("Bot token").inputValue();
  const appToken = await dialog.getByLabel("App-level token").inputValue();
  await checkScreen(page, "bot-tokens");

  const call = async (method: string, token = botToken) => {
    const body = new URLSearchParams({ token, name: "standup" });
    return (await fetch(baseUrl + method, { method: "POST", body })).json();
  };
  expect(await call("apps.connections.open", appToken)).toMatchObject({ ok: true });
  expect(await call("users.list")).toMatchObject({ ok: true });
  expect(await call("conversations.create")).toMatchObject({ error: "missing_scope" });
  expect(await call("dialog.open")).toMatchObject({ error: "unknown_method" });

  await page.goto("/manage/integrations");
  const item = page.getByRole("listitem").filter({ hasText: "@standup-form" });
  await item.getByText("Calls to unsupported Slack methods").click();
  await item.getByText("dialog.open").waitFor();
  await checkScreen(page, "bot-unsupported");
  expect(visitor.consoleErrors).toEqual([]);
});
