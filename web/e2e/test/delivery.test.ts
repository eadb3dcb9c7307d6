import { once } from "node:events";
import WebSocket from "ws";
import { account, direct, sendMany, stored } from "../src/accounts.js";
import { delivery, numberedMessages, sendMessage, Visitor } from "../src/browser.js";
import { recordingClient } from "../src/recording-client.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";

const url = sharedServer.url;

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
    await expect.poll(() => numberedMessages(visitor)).toEqual(texts);
    expect(await stored(ann, roomId)).toEqual(texts);
  });
}

test("should stay connected when the server processes an abandoned hello late", async () => {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const held: string[] = [];
  // No frame passes, so the client sends another hello by long polling.
  class StalledSocket extends WebSocket {
    override send(frame: string) {
      held.push(frame);
    }
  }
  const { texts, online } = await recordingClient(url, ann, fetch, {
    webSocket: StalledSocket as never,
    timing: { stableAfterMs: Number.POSITIVE_INFINITY },
  });
  expect(online()?.transport).toBe("polling");

  const late = new WebSocket(`${url.replace("http", "ws")}/ws`, "kodama.v1");
  onTestFinished(() => late.terminate());
  await once(late, "open");
  late.send(String(held.find((frame) => frame.includes('"hello"'))));

  // The client takes its device back.
  expect((await once(late, "close"))[0]).toBe(4409);
  await sendMany(url, ken, roomId, ["after"]);
  await expect.poll(() => texts).toEqual(["after"]);
});
