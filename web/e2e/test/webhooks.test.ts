import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import type { Route } from "@playwright/test";
import { account } from "../src/accounts.js";
import { closeDialog, details, message, openDetails, Visitor } from "../src/browser.js";
import { freePort } from "../src/ports.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const url = sharedServer.url;

test("an incoming webhook posts to a conversation until it is deleted", async () => {
  const here = await Visitor.open(url);
  const { page } = here;
  const dialog = page.getByRole("dialog");
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Builds" });
  await here.openSignedIn(ann, `/r/${roomId}`);
  await openDetails(page, "Settings");
  await details(page).getByRole("button", { name: "Add an incoming webhook" }).click();
  await dialog.getByLabel("Webhook name").fill("Tanuki CI");
  await dialog.getByRole("button", { name: "Add an incoming webhook" }).click();
  const address = await dialog.getByLabel("Webhook URL").inputValue();
  await dialog.getByRole("button", { name: "Close" }).last().click();
  const write = () =>
    fetch(address, { method: "POST", body: JSON.stringify({ text: "*Green* again" }) });

  expect((await write()).status).toBe(200);
  await message(page, "Green again").waitFor();
  await details(page)
    .getByRole("region", { name: "Incoming webhooks" })
    .getByText("Tanuki CI")
    .waitFor();

  await details(page).getByRole("button", { name: "Delete" }).first().click();
  await closeDialog(page, "Delete");
  await details(page)
    .getByRole("region", { name: "Incoming webhooks" })
    .getByText("Tanuki CI")
    .waitFor({ state: "detached" });
  expect((await write()).status).toBe(404);
});

for (const resource of ["retention", "webhooks", "outgoing-webhooks"]) {
  test(`hides the buttons that the response for ${resource} would move`, async () => {
    const visitor = await Visitor.open(url);
    const { page } = visitor;
    const ann = await account(url, "Ann");
    const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Builds" });
    const held: Route[] = [];
    await page.route(`**/rooms/${roomId}/${resource}`, (route) => void held.push(route), {
      times: 1,
    });
    await visitor.openSignedIn(ann, `/r/${roomId}`);
    await openDetails(page, "Settings");
    await expect.poll(() => held).not.toHaveLength(0);
    const remove = details(page).getByRole("button", { name: "Delete" });
    await expect(remove).toBeHidden();

    await held[0]?.continue();
    await remove.waitFor();
  });
}

test("shows a paused outgoing webhook to members, and lets an admin resume it", async () => {
  const ann = await account(url, "Ann");
  const bob = await account(url, "Bob");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Archive" });
  await ann.api.putMember(roomId, bob.userId, "admin");
  await bob.api.addOutgoingWebhook(roomId, `http://127.0.0.1:${await freePort()}/archive`);
  await ann.api.putMember(roomId, bob.userId, "member");
  const sectionOf = async (user: typeof ann) => {
    const visitor = await Visitor.open(url);
    await visitor.openSignedIn(user, `/r/${roomId}`);
    await openDetails(visitor.page, user === ann ? "Settings" : "About");
    return details(visitor.page).getByRole("region", { name: "Outgoing webhooks" });
  };

  const asMember = await sectionOf(bob);
  await asMember.getByText("1 outgoing webhook is paused.").waitFor();
  expect(await asMember.textContent()).not.toContain("127.0.0.1");

  const confirm = (await sectionOf(ann)).getByRole("button", { name: "Confirm and resume" });
  await confirm.click();
  await confirm.waitFor({ state: "detached" });
  const [listener] = await ann.api.outgoingWebhooks(roomId);
  expect(listener?.userId).toBe(ann.userId);
  expect(listener?.paused).toBeUndefined();
});

test("shows who acknowledged an alert", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Alerts" });
  const port = await freePort();
  const call = async (path: string, body?: object) => {
    const created = await fetch(`${url}/api/v1/rooms/${roomId}${path}`, {
      method: "POST",
      headers: { Authorization: `Bearer ${ann.token}` },
      ...(body && { body: JSON.stringify(body) }),
    });
    expect(created.ok, path).toBe(true);
    return (await created.json()) as Record<string, string>;
  };
  const webhook = await call("/webhooks", { name: "Alerts", url: `http://127.0.0.1:${port}/` });
  const script = new URL("../../../examples/webhook/alert.mjs", import.meta.url).pathname;
  const ended = promisify(execFile)(
    process.execPath,
    [script, webhook["url"] ?? "", webhook["secret"] ?? "", "Disk full on db1"],
    { env: { ...process.env, PORT: String(port) } },
  );
  const content = async () => (await ann.api.messages(roomId)).messages[0]?.content;
  await expect.poll(content).toBe("Disk full on db1");

  expect(await call("/messages/1/buttons/take")).toEqual({ text: "Thank you." });

  expect(await content()).toBe("✅ Disk full on db1\nAnn acknowledged the alert.");
  expect((await ended).stdout).toBe("Ann acknowledged the alert.\n");
});

test("accepts the payloads of the examples", async () => {
  const here = await Visitor.open(url);
  const ann = await account(url, "Ann");
  await here.storeSession(ann);
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Questions" });
  const { url: address } = await ann.api.makeWebhook(roomId, "Examples");
  const examples = new URL("../../../examples/webhook/", import.meta.url);

  const script = new URL("question.sh", examples).pathname;
  await promisify(execFile)(script, [address, 'What is "done"?\nC:\\new']);
  await here.page.goto(`/r/${roomId}`);
  await message(here.page, 'What is "done"?').waitFor();

  const form = await here.page.context().newPage();
  const html = await readFile(new URL("form.html", examples), "utf8");
  const site = createServer((_, response) =>
    response
      .setHeader("Content-Type", "text/html")
      .end(html.replace("https://chat.example/api/v1/webhooks/…", address)),
  ).listen(0, "127.0.0.1");
  onTestFinished(() => void site.close());
  await once(site, "listening");
  await form.goto(`http://127.0.0.1:${(site.address() as AddressInfo).port}/`);
  await form.getByLabel("Your name").fill("Mei");
  await form.getByLabel("Your question").fill("Is 1 < 2?");
  await form.getByRole("button", { name: "Send" }).click();
  await form.getByText("Thank you.").waitFor();
  await message(here.page, "Is 1 < 2?").waitFor();
});
