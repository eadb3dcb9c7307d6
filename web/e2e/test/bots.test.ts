import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, inject, onTestFinished, test } from "vitest";
import { registeredInBrowser } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import { composer, launch, message, Visitor } from "../src/browser.js";

const url = inject("url");
let browser: Browser;

beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close());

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
  const admin = await registeredInBrowser(url, inject("admin"));
  const visitor = await Visitor.open(browser, url);
  const { page } = visitor;
  const dialog = page.getByRole("dialog");
  await visitor.openSignedIn(admin, "/manage");
  await page.getByRole("radio", { name: "Settings" }).click();
  await page.getByRole("button", { name: "Add a bot" }).click();
  await dialog.getByLabel("Display name").fill("Builds");
  await dialog.getByLabel("Username").fill("builds");
  await dialog.getByLabel("Request URL").fill(await startBot());
  await dialog.getByRole("button", { name: "Add a command" }).click();
  await dialog.getByLabel("Name", { exact: true }).fill("deploy");
  await dialog.getByLabel("Usage hint").fill("[where]");
  const found = await violations(page, "a new bot");
  await dialog.getByRole("button", { name: "Add a bot" }).click();
  expect(await dialog.getByLabel("Token").inputValue()).not.toBe("");
  expect(await dialog.getByLabel("Signing secret").inputValue()).toMatch(/^whsec_/);

  const [bot] = await admin.api.admin.bots.list();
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
  expect(await done.getByRole("group", { name: "Message buttons" }).count()).toBe(0);
  await done.getByRole("button", { name: "Dismiss" }).click();
  await done.getByText("Thank you").waitFor({ state: "detached" });

  await field.fill("/deploy nowhere");
  await field.press("Enter");
  await page.getByRole("alert").getByText("The bot did not respond.").waitFor();
  expect(await field.inputValue()).toBe("/deploy nowhere");
  await field.fill("/etc/hosts");
  await field.press("Enter");
  await message(page, "/etc/hosts").waitFor();

  await page.reload();
  await done.waitFor();
  expect(await log.getByText("Where to?").count()).toBe(0);
  expect(found).toEqual([]);
  expect(visitor.consoleErrors).toEqual([]);
  await page.context().close();
});
