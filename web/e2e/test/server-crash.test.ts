import { randomBytes } from "node:crypto";
import { StreamWriter } from "@kodama/client";
import { type Account, account, direct, stored } from "../src/accounts.js";
import { BoltBot, TRANSPORTS, type Transport } from "../src/bolt.js";
import { botRoom } from "../src/bot-room.js";
import {
  button,
  composer,
  connectNow,
  countNow,
  delivery,
  message,
  numberedMessages,
  sendMessage,
  textIn,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import {
  callBar,
  callers,
  connectCall,
  expectAudioBetween,
  expectMedia,
  leaveCall,
  participant,
  peerStats,
} from "../src/calls.js";
import { checkScreen } from "../src/screens.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { cuttingProxy, tusUploader } from "../src/tus.js";

const ALLOW_LOOPBACK = "--outbound.allowed-networks=127.0.0.1";

let server: KodamaServer;
let admin: Account;

test.beforeAll(async () => {
  server = await KodamaServer.start(ALLOW_LOOPBACK, "--streams.idle-timeout=3s");
  admin = await account(server.url, "Ada");
});

test.afterAll(() => server?.close());

// The browser logs each connection attempt while the server is down.
const visit = callers({ expectedErrors: /^WebSocket connection to/ });
const open = (user: Account, roomId: string) =>
  visit(user, `/r/${roomId}`, { baseURL: server.url });

// This test is first, because a restart ends the short idle timeout.
test("an abandoned streaming answer is marked, and its bot can finish it across a restart", async () => {
  const { ann, bot, roomId } = await botRoom({}, admin);
  const page = await open(ann, roomId);
  const writer = await StreamWriter.start(bot, roomId);
  writer.append("First, build the");
  const abandoned = message(page, "The bot did not finish this answer.");
  await abandoned.waitFor();
  await expect
    .poll(() => abandoned.textContent())
    .toContain((await bot.bots.stream(roomId, 2)).text);
  await checkScreen(page, "stream-abandoned");

  await server.kill();
  writer.append(" package.");
  await server.run(ALLOW_LOOPBACK);
  await writer.finish();
  await connectNow(page);
  await message(page, "First, build the package.").waitFor();
  expect(await countNow(abandoned)).toBe(0);
});

test("sends messages written during a server outage exactly once and in order", async () => {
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
  await expect.poll(() => textIn(composer(here.page))).toBe("");

  await server.run(ALLOW_LOOPBACK);
  for (const { page } of [here, there]) {
    await connectNow(page);
  }

  const all = ["m1", "m2", "m3", "m4", "m5", "m6"];
  for (const text of all) {
    await delivery(here.page, text, "read").waitFor();
    await message(there.page, text).waitFor();
  }
  await banner.filter({ hasText: "Connection lost" }).waitFor({ state: "detached" });
  await expect.poll(() => numberedMessages(here)).toEqual(all);
  await expect.poll(() => numberedMessages(there)).toEqual(all);
  expect(await stored(ann, roomId)).toEqual(all);
});

test("a call survives a server restart, and completes an ICE restart that began during it", async () => {
  const users = await Promise.all([account(server.url, "Ann"), account(server.url, "Ken")]);
  const { roomId } = await direct(...users);
  const [ann, ken] = await Promise.all([open(users[0], roomId), open(users[1], roomId)]);
  await connectCall(ann, ken);
  const [before] = await peerStats(ken);

  await server.kill();
  await expectAudioBetween(ann, ken);
  await button(callBar(ken), "Mute").click();
  for (const page of [ann, ken]) {
    await page.evaluate(() => dispatchEvent(new Event("online")));
  }
  await server.run(ALLOW_LOOPBACK);
  await Promise.all([ann, ken].map(connectNow));

  await participant(ann, "Ken").getByRole("img", { name: "Muted" }).waitFor();
  await expect.poll(async () => (await peerStats(ken))[0]?.iceUfrag).not.toBe(before?.iceUfrag);
  await expectMedia(ken, "audioEnergy");
  expect(await peerStats(ken)).toMatchObject([{ index: before?.index }]);
  await leaveCall(ann);
  await callBar(ken).waitFor({ state: "detached" });
});

test("an upload resumes after a server crash", async () => {
  const { roomId, send, expectKept } = await tusUploader(server.url);
  const bytes = randomBytes(60_000_000);
  let restarted: Promise<void> | undefined;
  // The kernel can buffer 36 MiB of this, so the server has stored its first part of 8 MiB.
  const proxy = await cuttingProxy(server.url, 50_000_000, () => {
    restarted ??= server.kill().then(() => server.run(ALLOW_LOOPBACK));
    return restarted;
  });
  const offsets: number[] = [];
  const { fileId } = send(bytes, "crash.bin", {
    endpoint: `${proxy}/api/v1/rooms/${roomId}/uploads`,
    onAfterResponse: (request, response) => {
      if (request.getMethod() === "HEAD" && response.getStatus() === 200) {
        offsets.push(Number(response.getHeader("Upload-Offset")));
      }
    },
  });
  await expectKept(await fileId, bytes);
  await restarted;
  // Bytes that had arrived were not sent again.
  expect(offsets[0]).toBeGreaterThan(8_000_000);
});

async function createBot(transport: Transport): Promise<BoltBot> {
  const bot = await BoltBot.create(server.url, admin, transport);
  onTestFinished(() => bot.stop());
  return bot;
}

async function mentionInNewRoom(bot: BoltBot) {
  const room = await bot.roomWith(admin);
  return { room, threadSeq: await room.mentionBot() };
}

test("a Slack bot with Bolt for JavaScript reconnects after a server crash and misses no mention", async () => {
  const running = await Promise.all(TRANSPORTS.map(createBot));
  await Promise.all(running.map((bot) => bot.start()));
  // These start after the crash, so their mentions are certain to be undelivered until then.
  const late = await Promise.all(TRANSPORTS.map(createBot));
  const before = await Promise.all(late.map(mentionInNewRoom));

  await server.kill();
  await server.run(ALLOW_LOOPBACK);
  const after = await Promise.all(running.map(mentionInNewRoom));
  await Promise.all(late.map((bot) => bot.start()));

  for (const { room, threadSeq } of [...before, ...after]) {
    expect((await room.botMessage({ threadSeq })).content).toBe(`Hello, @${admin.username}`);
  }
});
