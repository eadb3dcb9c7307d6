import type { Browser, Page } from "@playwright/test";
import { type Account, account, direct, registeredInBrowser, stored } from "../src/accounts.js";
import { BoltBot } from "../src/bolt.js";
import {
  connectNow,
  countNow,
  delivery,
  message,
  messages,
  sendMessage,
  Visitor,
} from "../src/browser.js";
import {
  answerCall,
  CALL_ARGS,
  CALL_PERMISSIONS,
  callBar,
  expectMedia,
  leaveCall,
  participant,
  peerStats,
  startCall,
  turnOnCamera,
} from "../src/calls.js";
import { sharedBrowser } from "../src/chromium.js";
import { KodamaCluster } from "../src/cluster.js";
import { startCompanyProxy } from "../src/company-proxy.js";
import { missingPrograms, skipIfMissing } from "../src/executables.js";
import { recordingClient } from "../src/recording-client.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { installProbe, lowerMediaQuality } from "../src/webrtc-probe.js";

const LOST = "Connection lost";
const PROGRAMS = ["redis", "rabbitmq", "postgresql", "nginx"] as const;
let cluster: KodamaCluster;
let browser: Browser;
let admin: Account;

test.beforeAll(async () => {
  test.setTimeout(600_000);
  if (missingPrograms(...PROGRAMS).length === 0) {
    browser = await sharedBrowser(CALL_ARGS);
    cluster = await KodamaCluster.start();
    // The first user becomes the administrator, which would need a setup code through Nginx.
    const { username } = await account(cluster.apiUrl(), "Ada");
    admin = await registeredInBrowser(cluster.url, username);
  }
});

test.beforeEach(() => skipIfMissing(...PROGRAMS));

test.afterAll(async () => {
  await cluster?.close();
});

/** A signed-in page, with a record of its connections and access to its banner. */
class Watched {
  readonly visitor: Visitor;
  readonly page: Page;
  /** The gateways that sent a welcome frame, in order. */
  readonly gateways: string[] = [];

  private constructor(visitor: Visitor) {
    this.visitor = visitor;
    this.page = visitor.page;
    this.page.on("websocket", (socket) =>
      socket.on("framereceived", ({ payload }) => {
        for (const line of String(payload).split("\n")) {
          const frame = JSON.parse(line) as { readonly type: string; readonly server_id?: string };
          if (frame.type === "welcome" && frame.server_id !== undefined) {
            this.gateways.push(frame.server_id);
          }
        }
      }),
    );
  }

  static async open(user: Account, path: string): Promise<Watched> {
    const watched = new Watched(await Visitor.openIn(browser, cluster.url));
    await watched.page.context().grantPermissions(CALL_PERMISSIONS);
    await watched.page.addInitScript(installProbe);
    await watched.page.addInitScript(lowerMediaQuality);
    await watched.visitor.openSignedIn(user, path);
    await expect.poll(() => watched.gateways.length).toBeGreaterThan(0);
    return watched;
  }

  get gateway(): string {
    return this.gateways.at(-1) ?? "";
  }

  get banner() {
    return this.page.getByTestId("connection");
  }

  /** Reconnects until the page uses a different gateway. Nginx avoids a restarted one for a while. */
  async leave(gateway: string): Promise<void> {
    while (this.gateway === gateway) {
      const before = this.gateways.length;
      await this.page.reload();
      await expect.poll(() => this.gateways.length).toBeGreaterThan(before);
    }
  }

  /** Returns the visible messages of the form `ann12`, from top to bottom. */
  async shown(): Promise<readonly string[]> {
    const texts = await messages(this.page).allInnerTexts();
    return texts.flatMap((text) => /\b(ann|ken)\d+\b/.exec(text)?.[0] ?? []);
  }
}

/**
 * Asserts that each user has read the other's messages, and that both pages and the server have the
 * same order, which preserves each sender's order.
 */
async function agree(
  [here, there]: readonly [Watched, Watched],
  [mine, theirs]: readonly [readonly string[], readonly string[]],
  onServer: () => Promise<readonly string[]>,
): Promise<void> {
  for (const text of mine) {
    await delivery(here.page, text, "read").waitFor();
  }
  for (const text of theirs) {
    await delivery(there.page, text, "read").waitFor();
  }
  const all = await onServer();
  expect(all.filter((text) => text.startsWith("ann"))).toEqual(mine);
  expect(all.filter((text) => text.startsWith("ken"))).toEqual(theirs);
  await expect.poll(() => here.shown()).toEqual(all);
  await expect.poll(() => there.shown()).toEqual(all);
}

test("serves a Slack bot over Socket Mode", async () => {
  const bot = await BoltBot.create(cluster.url, admin, "Socket Mode");
  onTestFinished(() => bot.stop());
  await bot.start();
  const room = await bot.roomWith(admin);

  const answer = await room.botMessage({ threadSeq: await room.mentionBot() });
  expect(answer.content).toBe(`Hello, @${admin.username}`);

  await admin.api.bots.run(room.id, "deploy", "staging");
  const { seq, buttons } = await room.botMessage({ content: "Deploy to **staging**?" });
  await admin.api.bots.press(room.id, seq, buttons?.[0]?.id ?? "");
  await room.botMessage({ seq, content: `@${admin.username} approved staging` });

  await admin.api.bots.run(room.id, "transcript", "");
  const { files } = await room.botMessage({ content: "2 messages" });
  expect(files).toMatchObject([{ name: "transcript.txt" }]);

  const { views } = admin.api;
  await admin.api.bots.run(room.id, "incident", "");
  await expect.poll(() => views.list()).toHaveLength(1);
  const { viewId = "", blocks = [] } = (await views.list())[0] ?? {};
  const state = { [blocks[0]?.element?.id ?? ""]: ["Disk full"] };
  expect(await views.submit(viewId, { version: 1, state })).toEqual({ errors: [] });
  expect(await views.list()).toMatchObject([{ title: "Reported" }]);
  await expect.poll(() => views.home(bot.account.userId)).toHaveProperty("view");
});

test("streams an answer to both gateways, and to a reader who joins midway", async () => {
  const bot = await BoltBot.create(cluster.url, admin, "Socket Mode");
  const room = await bot.roomWith(admin);
  const client = bot.client();
  const { channel = "", ts = "" } = await client.chat.postMessage({ channel: "#ops", text: "Q" });
  const path = `/r/${room.id}/thread/1`;
  const here = await Watched.open(admin, path);
  const stream = client.chatStream({ channel, thread_ts: ts, buffer_size: 1 });
  await stream.append({ markdown_text: "One" });
  await stream.append({ markdown_text: " two" });
  await message(here.page, "One two").waitFor();

  const there = await Watched.open(admin, path);
  await there.leave(here.gateway);
  await message(there.page, "One two").waitFor();
  const pages = [here.page, there.page];
  await stream.append({ markdown_text: " three" });
  await Promise.all(pages.map((page) => message(page, "One two three").waitFor()));
  await stream.stop({ markdown_text: " four" });

  await Promise.all(pages.map((page) => message(page, "One two three four").waitFor()));
  expect(await stored(admin, room.id)).toEqual(["Q", "One two three four"]);
});

test("polls through both gateways without sticky sessions", async () => {
  const [ann, ken] = await Promise.all([account(cluster.url, "Ann"), account(cluster.url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const proxy = await startCompanyProxy(cluster.url);
  await proxy.enable("strip");
  const sender = await recordingClient(proxy.url, ann);
  // Nginx would hide a broken relay by trying the other gateway, so the reader alternates itself.
  let requests = 0;
  const statuses = new Set<number>();
  const reader = await recordingClient(proxy.url, ken, async (input, init) => {
    const gateway = cluster.gatewayUrl(requests++ % 2);
    const response = await fetch(String(input).replace(`${proxy.url}/ws`, `${gateway}/ws`), init);
    statuses.add(response.status);
    return response;
  });
  const before = [sender.online(), reader.online()];
  expect(before).toMatchObject([{ transport: "polling" }, { transport: "polling" }]);

  const texts = Array.from({ length: 10 }, (_, i) => `m${i}`);
  texts.forEach((text) => void sender.client.send(roomId, text));

  await expect.poll(() => reader.texts).toEqual(texts);
  expect([sender.online(), reader.online()]).toEqual(before);
  expect([...statuses]).toEqual([200]);
});

test("delivers a conversation exactly once and in order while each gateway crashes", async () => {
  test.setTimeout(600_000);
  const ann = await account(cluster.url, "Ann");
  const ken = await account(cluster.url, "Ken");
  const { roomId } = await direct(ann, ken);
  const here = await Watched.open(ann, `/r/${roomId}`);
  const there = await Watched.open(ken, `/r/${roomId}`);
  await there.leave(here.gateway);
  const both = [here, there] as const;
  const onServer = () => stored(ann, roomId);

  // Both connect through Nginx, to different gateways.
  await sendMessage(here.page, "ann1");
  await message(there.page, "ann1").waitFor();
  await sendMessage(there.page, "ken1");
  await message(here.page, "ken1").waitFor();

  // One gateway crashes mid-conversation. The user on the other one notices nothing.
  const [first, second] = [here.gateway, there.gateway];
  await sendMessage(here.page, "ann2");
  await cluster.kill(first);
  await sendMessage(here.page, "ann3");
  await sendMessage(there.page, "ken2");
  await sendMessage(here.page, "ann4");
  const sent = [
    ["ann1", "ann2", "ann3", "ann4"],
    ["ken1", "ken2"],
  ] as const;
  await agree(both, sent, onServer);
  await here.banner.waitFor({ state: "detached" });
  expect(here.gateway).toBe(second);
  expect(there.gateways.at(-1)).toBe(second);
  expect(await countNow(there.banner)).toBe(0);

  // Then the other crashes. No gateway is left, and the banner stays until one returns.
  await cluster.kill(second);
  await Promise.all(both.map(({ banner }) => banner.filter({ hasText: LOST }).waitFor()));
  for (const text of ["ann5", "ann6", "ann7"]) {
    await sendMessage(here.page, text);
  }
  for (const text of ["ken3", "ken4"]) {
    await sendMessage(there.page, text);
  }
  for (const text of ["ann5", "ann6", "ann7"]) {
    await delivery(here.page, text, "queued").waitFor();
  }
  for (const text of ["ken3", "ken4"]) {
    await delivery(there.page, text, "queued").waitFor();
  }
  for (const { banner } of both) {
    expect(await countNow(banner.filter({ hasText: LOST }))).toBe(1);
  }
  expect(await onServer()).toHaveLength(6);

  await cluster.heal();
  for (const { page } of both) {
    await connectNow(page);
  }
  const more = [
    [...sent[0], "ann5", "ann6", "ann7"],
    [...sent[1], "ken3", "ken4"],
  ] as const;
  await agree(both, more, onServer);
  for (const { banner } of both) {
    await banner.waitFor({ state: "detached" });
  }
});

// This test is last, because it does not restart the gateway.
test("keeps a call between two gateways when one of them crashes", async () => {
  const ann = await account(cluster.url, "Ann");
  const ken = await account(cluster.url, "Ken");
  const { roomId } = await direct(ann, ken);
  const here = await Watched.open(ann, `/r/${roomId}`);
  const there = await Watched.open(ken, `/r/${roomId}`);
  await there.leave(here.gateway);
  const pages = [here.page, there.page];
  const expectAudio = () => Promise.all(pages.map((page) => expectMedia(page, "audioEnergy")));
  await startCall(here.page);
  await answerCall(there.page);
  await expectAudio();
  const before = await ann.api.calls.get(roomId);
  const lost = before.participants.find(({ userId }) => userId === ann.userId);

  await cluster.kill(here.gateway);

  // Ann's new session replaces the lost one in the same call.
  await expect.poll(() => here.gateway).toBe(there.gateway);
  await expect
    .poll(async () => (await ann.api.calls.get(roomId)).participants)
    .not.toContainEqual(lost);
  const after = await ann.api.calls.get(roomId);
  expect(after.callId).toBe(before.callId);
  expect(after.participants).toHaveLength(2);

  // Media still uses the first peer connection.
  await expectAudio();
  await turnOnCamera(here.page);
  await participant(there.page, "Ann").locator("video").waitFor();
  await expectMedia(there.page, "cameraFrames");
  for (const page of pages) {
    await expect
      .poll(() => peerStats(page))
      .toMatchObject([
        { index: 0, state: "connected", localType: expect.stringMatching(/^(host|prflx)$/) },
      ]);
  }

  await leaveCall(here.page);
  await callBar(there.page).waitFor({ state: "detached" });
  await message(there.page, "Call ended").waitFor();
  expect(await stored(ken, roomId)).toHaveLength(1);
});
