import { setTimeout as pause } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { account } from "../src/accounts.js";
import { button } from "../src/browser.js";
import {
  answerCall,
  callBar,
  callers,
  expectMedia,
  joinCall,
  leaveCall,
  peerStats,
  startCall,
  turnOnCamera,
} from "../src/calls.js";
import { sharedServer } from "../src/shared-server.js";
import { test } from "../src/test.js";

const url = sharedServer.url;
const open = callers({ fullQuality: true });
const PAIRS = 5;
const WINDOW_S = 5;

// biome-ignore lint/suspicious/noConsole: the figures are the result
const report = console.table;

/** Opens a new group in one fresh browser context per member. */
async function openGroup(size: number): Promise<[Page, ...Page[]]> {
  const owner = await account(url, "Caller");
  const others = await Promise.all(Array.from({ length: size - 1 }, () => account(url, "Member")));
  const memberIds = others.map(({ userId }) => userId);
  const { roomId } = await owner.api.createRoom({ roomType: "group", name: "Team", memberIds });
  const path = `/r/${roomId}`;
  return Promise.all([open(owner, path), ...others.map((user) => open(user, path))]);
}

/** Resolves to the time of an event. The page takes the time, so Playwright's latency is excluded. */
function timeOf(page: Page, event: "click" | "ring" | "audio"): Promise<number> {
  return page.evaluate(async (awaited) => {
    const next = webrtcProbe.connections.length;
    // A receiver lists a source once it has delivered its audio for playback.
    const hasHappened = () =>
      awaited === "ring"
        ? document.querySelector("[role=alertdialog]")
        : webrtcProbe.connections[next]?.getReceivers()[0]?.getSynchronizationSources().length;
    if (awaited === "click") {
      await new Promise((resolve) => addEventListener("click", resolve, true));
    } else {
      while (!hasHappened()) {
        await new Promise((resolve) => setTimeout(resolve, 5));
      }
    }
    return Date.now();
  }, event);
}

async function timeCall(caller: Page, callee: Page) {
  const [called, rang] = await Promise.all([
    timeOf(caller, "click"),
    timeOf(callee, "ring"),
    startCall(caller),
  ]);
  const [answered, atCaller, atCallee] = await Promise.all([
    timeOf(callee, "click"),
    timeOf(caller, "audio"),
    timeOf(callee, "audio"),
    answerCall(callee),
  ]);
  for (const page of [caller, callee]) {
    await leaveCall(page);
  }
  return { ringing: rang - called, audio: Math.max(atCaller, atCallee) - answered };
}

test("time to ringing and to audio", async () => {
  // The first call of a page also downloads the code for calls.
  const first = [];
  const second = [];
  for (let i = 0; i < PAIRS; i++) {
    const pages = (await openGroup(2)) as [Page, Page];
    await Promise.all(pages.map((page) => page.waitForLoadState("networkidle")));
    first.push(await timeCall(...pages));
    second.push(await timeCall(...pages));
    await Promise.all(pages.map((page) => page.context().close()));
  }
  const summary = (times: number[]) => ({
    "median ms": times.toSorted((a, b) => a - b)[PAIRS >> 1],
    "max ms": Math.max(...times),
  });
  report({
    "click to ringing, first call": summary(first.map(({ ringing }) => ringing)),
    "click to ringing, second call": summary(second.map(({ ringing }) => ringing)),
    "answer to audio, first call": summary(first.map(({ audio }) => audio)),
    "answer to audio, second call": summary(second.map(({ audio }) => audio)),
  });
});

test("four participants with video", async () => {
  const size = 4;
  const pages = await openGroup(size);
  await startCall(pages[0]);
  await Promise.all(pages.slice(1).map(answerCall));
  await Promise.all(pages.map((page) => expectMedia(page, "audioEnergy", size - 1)));
  await Promise.all(pages.map(turnOnCamera));
  await Promise.all(pages.map((page) => expectMedia(page, "cameraFrames", size - 1)));

  const sample = async () => (await Promise.all(pages.map(peerStats))).flat();
  const startedAt = performance.now();
  const before = await sample();
  await pause(WINDOW_S * 1_000);
  const seconds = (performance.now() - startedAt) / 1_000;
  const after = await sample();
  const growth = (counter: "audioEnergy" | "cameraFrames") =>
    after.map((stats, i) => stats[counter] - (before[i]?.[counter] ?? 0));
  report({
    participants: size,
    streams: after.length,
    "streams with audio": growth("audioEnergy").filter((energy) => energy > 0).length,
    "lowest frames/s": Math.round(Math.min(...growth("cameraFrames")) / seconds),
  });
});

// With all microphones open, one machine would have to encode 56 streams.
test("eight participants who speak in turn", async () => {
  const pages = await openGroup(8);
  const press = (page: Page, name: string) => button(callBar(page), name).click();
  for (const page of pages) {
    await (page === pages[0] ? startCall(page) : joinCall(page));
    await press(page, "Mute");
  }
  for (const speaker of pages) {
    await press(speaker, "Unmute");
    const listeners = pages.filter((page) => page !== speaker);
    await Promise.all(listeners.map((page) => expectMedia(page, "audioEnergy")));
    await pause(2_000); // A part of the first beep can be too little to count below.
    await press(speaker, "Mute");
    await pause(1_500); // The listeners play what they have buffered.
  }
  const streams = (await Promise.all(pages.map(peerStats))).flat();
  report({
    "connected streams": streams.filter(({ state }) => state === "connected").length,
    "streams with audio": streams.filter(({ audioEnergy }) => audioEnergy > 0.001).length,
  });
});
