import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { botRoom } from "../src/bot-room.js";
import { button, composer } from "../src/browser.js";
import { CONTROLS } from "../src/sample-blocks.js";
import { checkScreen, expectLoaded } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const open = visitors();

/** Starts a Slack bot that records its actions, and creates a room with it. */
async function recordingBot() {
  const actions: object[] = [];
  const server = createServer(async (request, response) => {
    const form = new URLSearchParams(Buffer.concat(await request.toArray()).toString());
    actions.push(...(JSON.parse(form.get("payload") ?? "{}").actions ?? []));
    response.end();
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const { token, ...room } = await botRoom({ protocol: "slack", url });
  const channel = `C${BigInt(room.roomId).toString(36).toUpperCase().padStart(10, "0")}`;
  const call = async (method: string, fields: object) => {
    const response = await fetch(`${sharedServer.url}/slack/api/${method}`, {
      method: "POST",
      headers: { Authorization: `Bearer xoxb-${token}`, "Content-Type": "application/json" },
      body: JSON.stringify({ channel, ...fields }),
    });
    expect(await response.json()).toMatchObject({ ok: true });
  };
  return { ...room, actions, call };
}

test("the controls of a message work by keyboard, and send only what the user chose", async () => {
  const { ann, roomId, actions, call } = await recordingBot();
  await call("chat.postMessage", { blocks: CONTROLS });
  const page = await open(ann, `/r/${roomId}`);
  const { keyboard } = page;

  await page.getByLabel("Due").pressSequentially("11112027");
  await keyboard.press("Enter");
  await page.getByRole("radio", { name: "Low" }).press("ArrowDown");
  await keyboard.press("ArrowDown");
  await keyboard.press("Space");
  await page.getByRole("combobox", { name: "Owner" }).press("Enter");
  await keyboard.insertText(ann.username);
  await keyboard.press("Enter");
  await page.getByRole("combobox").getByText("Ann").waitFor();
  const note = page.getByRole("textbox", { name: "Note" });
  await note.fill("Disk full");
  await note.press("Escape");
  await composer(page).and(page.locator(":focus")).waitFor();
  // The phone layout remounts the message.
  await checkScreen(page, "blocks");
  await button(page, "Send: Note").press("Enter");

  await expect
    .poll(() => actions)
    .toMatchObject([
      { selected_date: "2027-11-11" },
      { selected_option: { value: "High" } },
      { selected_user: expect.stringMatching(/^U/) },
      { value: "Disk full" },
    ]);
});

test("an image in a block loads through the reader's link, and the toolbar covers no button", async () => {
  const { ann, roomId, call } = await recordingBot();
  const page = await open(ann, `/r/${roomId}`);
  const png = new File([new Uint8Array(await page.screenshot())], "plan.png");
  const { fileId } = await ann.api.files.send(roomId, png);
  await ann.api.sendMessage(roomId, {
    clientId: crypto.randomUUID(),
    content: "Plan",
    fileIds: [fileId],
  });
  const id = `F${BigInt(fileId).toString(36).toUpperCase()}`;
  await call("chat.postMessage", {
    blocks: [{ type: "image", alt_text: "Chart", slack_file: { id } }],
  });
  for (const name of ["First", "Second"]) {
    const text = { type: "plain_text", text: name };
    await call("chat.postMessage", {
      blocks: [{ type: "section", text, accessory: { type: "button", text } }],
    });
  }

  const chart = page.getByRole("img", { name: "Chart" });
  await expectLoaded(chart);
  await expect.poll(() => chart.getAttribute("src")).toContain("/files/");
  await checkScreen(page, "block-image");
  await button(page, "Second").hover();
  const bar = await page.getByRole("log").getByRole("toolbar").boundingBox();
  const first = await button(page, "First").boundingBox();
  expect(bar && first && (bar.x + bar.width <= first.x || bar.x >= first.x + first.width)).toBe(
    true,
  );
});
