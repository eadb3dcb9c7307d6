import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { account, direct } from "../src/accounts.js";
import { button, closeDialog, composer, delivery } from "../src/browser.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors({ expectedErrors: /403|WebSocket/ });

test("an API key restricts the networks and expires, and no message is lost", {
  tag: "@long",
}, async () => {
  const server = await KodamaServer.start(
    "--log.audit=true",
    "--log.format=json",
    "--log.level=warn",
    "--network.api-keys=127.0.0.1",
  );
  onTestFinished(() => server.close());
  const admin = await account(server.url, "Ada");
  const { roomId } = await direct(admin, await account(server.url, "Ken"));
  const page = await open(admin, "/manage/integrations/api-keys", { baseURL: server.url });
  await button(page, "Create API key").click();
  await page.getByRole("switch", { name: "Manage" }).click();
  await page.getByLabel("Name", { exact: true }).fill("scripts");
  await checkScreen(page, "api-key-dialog");
  await page.getByLabel("Name", { exact: true }).press("Enter");
  const key = await page.getByLabel("API key", { exact: true }).inputValue();
  await page.keyboard.press("Escape");
  await closeDialog(page, "Close anyway");
  await checkScreen(page, "api-keys");
  const allow = async (networks: string | null) => {
    const response = await fetch(`${server.url}/api/v1/admin/config`, {
      method: "PATCH",
      headers: { Authorization: `Bearer ${key}` },
      body: JSON.stringify({ values: { "network.allowed": networks } }),
    });
    return response.status;
  };
  const send = async (text: string) => {
    await composer(page).fill(text);
    await composer(page).press("Enter");
  };

  await page.goto(`/r/${roomId}`);
  await send("From the office");
  await delivery(page, "From the office", "acked").waitFor();
  expect(await allow("192.0.2.0/24")).toBe(200);
  await page.getByTestId("connection").getByText("VPN").waitFor();
  await send("From the train");
  await delivery(page, "From the train", "queued").waitFor();
  await checkScreen(page, "network-refused");
  await page.reload();
  await page.getByRole("heading", { name: "Network not allowed" }).waitFor();
  expect(await allow(null)).toBe(200);
  await page.reload();
  await delivery(page, "From the train", "acked").waitFor();

  await admin.api.admin.config.update({ "api-keys.max-lifetime": "1s" });
  const log = () => readFile(join(server.dataDirectory, "../server.log"), "utf8");
  await expect.poll(log).toMatch(/"io\.kodama\.audit".*api_key_revoked.*expired/);
  expect(await log()).not.toMatch(/"INFO".*"io\.kodama\.(?!audit)/);
  expect(await allow(null)).toBe(401);
});
