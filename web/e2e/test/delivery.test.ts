import { expect, inject, test } from "vitest";
import { type Account, account, direct } from "../src/accounts.js";
import {
  composer,
  connectNow,
  delivery,
  message,
  messages,
  sendMessage,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { KodamaServer } from "../src/server.js";

const url = inject("url");

async function stored(reader: Account, roomId: string): Promise<readonly string[]> {
  return (await reader.api.messages(roomId)).messages.map((message) => message.content);
}

/** Returns the visible messages of the form `m12`, from top to bottom. */
async function shown(visitor: Visitor): Promise<readonly string[]> {
  const texts = await messages(visitor.page).allInnerTexts();
  return texts.flatMap((text) => /\bm\d+\b/.exec(text)?.[0] ?? []);
}

for (const lost of ["send", "ack"] as const) {
  test(`should lose and repeat nothing when the page is reloaded before the ${lost} arrives`, async () => {
    const ann = await account(url, "Ann");
    const ken = await account(url, "Ken");
    const { roomId } = await direct(ann, ken);
    const visitor = await Visitor.open(url);
    const { page } = visitor;
    let holding = true;
    const held = (frame: string | Buffer) =>
      holding &&
      (lost === "send"
        ? String(frame).includes('"type":"send"')
        : /"type":"(ack|message)"/.test(String(frame)));
    await page.routeWebSocket(/\/ws$/, (socket) => {
      const server = socket.connectToServer();
      socket.onMessage((frame) => held(frame) || server.send(frame));
      server.onMessage((frame) => held(frame) || socket.send(frame));
    });
    await visitor.openSignedIn(ann, `/r/${roomId}`);
    const texts = ["m1", "m2", "m3"];
    for (const text of texts) {
      await sendMessage(page, text);
      await delivery(page, text, "queued").waitFor();
    }
    if (lost === "ack") {
      await expect.poll(() => stored(ann, roomId)).toEqual(["m1"]);
    } else {
      expect(await stored(ann, roomId)).toEqual([]);
    }

    const reloaded = page.reload();
    holding = false;
    await reloaded;

    for (const text of texts) {
      await delivery(page, text, "acked").waitFor();
    }
    expect(await shown(visitor)).toEqual(texts);
    expect(await stored(ann, roomId)).toEqual(texts);
  });
}

test("sends messages written during a server outage exactly once and in order", async () => {
  const server = await KodamaServer.start();
  try {
    const ann = await account(server.url, "Ann");
    const ken = await account(server.url, "Ken");
    const { roomId } = await direct(ann, ken);
    const here = await Visitor.open(server.url, WITH_SERVICE_WORKER);
    const there = await Visitor.open(server.url);
    await here.openSignedIn(ann, `/r/${roomId}`);
    await there.openSignedIn(ken, `/r/${roomId}`);
    await sendMessage(here.page, "m1");
    await message(there.page, "m1").waitFor();

    // The server may or may not receive these before it is killed.
    await sendMessage(here.page, "m2");
    await sendMessage(here.page, "m3");
    await server.kill();
    const banner = here.page.getByTestId("connection");
    await banner.filter({ hasText: "Connection lost" }).waitFor();
    for (const text of ["m4", "m5", "m6"]) {
      await sendMessage(here.page, text);
      await delivery(here.page, text, "queued").waitFor();
    }
    expect(await composer(here.page).inputValue()).toBe("");

    await server.run();
    for (const { page } of [here, there]) {
      await connectNow(page);
    }

    const all = ["m1", "m2", "m3", "m4", "m5", "m6"];
    for (const text of all) {
      await delivery(here.page, text, "read").waitFor();
      await message(there.page, text).waitFor();
    }
    await banner.filter({ hasText: "Connection lost" }).waitFor({ state: "detached" });
    expect(await shown(here)).toEqual(all);
    expect(await shown(there)).toEqual(all);
    expect(await stored(ann, roomId)).toEqual(all);
    await Promise.all([here.page.context().close(), there.page.context().close()]);
  } finally {
    await server.close();
  }
});
