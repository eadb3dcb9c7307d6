import type { SentFile } from "@kodama/client";
import { account, direct } from "../src/accounts.js";
import { violations } from "../src/axe.js";
import { button, composer, messages, NEW_CONTEXT } from "../src/browser.js";
import { answerCall, callers, liveTracks, startCall } from "../src/calls.js";
import { skipIfMissing } from "../src/executables.js";
import { Firefox } from "../src/network/firefox.js";
import { isolatedHost } from "../src/network/isolatedHost.js";
import { createSession, storeSession } from "../src/sessions.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";
import { installProbe } from "../src/webrtc-probe.js";

const url = sharedServer.url;
const open = callers({ expectedErrors: /ERR_INTERNET_DISCONNECTED/ });
const RECORD = "Record a voice message";

interface Browser {
  evaluate<R>(script: () => R | Promise<R>): Promise<R>;
  click(name: string): Promise<void>;
}

async function conversation() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const sent = async () => (await ann.api.files.list(roomId)).files;
  return { ann, ken, roomId, path: `/r/${roomId}`, sent };
}

/** Runs in the page. Returns the seconds that the recorder shows. */
function recordedSeconds(): number {
  const [minutes = 0, seconds = 0] =
    document.querySelector("[data-composer] [role=timer]")?.textContent.split(":") ?? [];
  return 60 * Number(minutes) + Number(seconds);
}

function recorded(page: { evaluate(script: () => number): Promise<number> }, seconds: number) {
  return expect.poll(() => page.evaluate(recordedSeconds)).toBeGreaterThanOrEqual(seconds);
}

/** Runs in the page. Decodes the player's file, and returns its loudest sample. */
async function peakLevel(): Promise<number> {
  const file = await fetch(document.querySelector("audio")?.src ?? "");
  const sound = await new OfflineAudioContext(1, 1, 8000).decodeAudioData(await file.arrayBuffer());
  return sound.getChannelData(0).reduce((peak, sample) => Math.max(peak, sample));
}

/** Runs in the page. */
function skipFiveSeconds(): void {
  const press = new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true });
  document.querySelector("[role=log] [type=range]")?.dispatchEvent(press);
}

/** Runs in the page. Describes the player. */
function playback() {
  const audio = document.querySelector("audio");
  const ranges = (list?: TimeRanges) =>
    Array.from({ length: list?.length ?? 0 }, (_, at) => [list?.start(at), list?.end(at)]);
  return {
    duration: audio?.duration,
    ended: audio?.ended,
    speed: audio?.playbackRate,
    seekable: ranges(audio?.seekable),
    played: ranges(audio?.played),
  };
}

test("records by keyboard while offline, plays the draft, and sends it later", async () => {
  const { ann, path, sent } = await conversation();
  const page = await open(ann, path, NEW_CONTEXT);
  await button(page, RECORD).press("Enter");
  await recorded(page, 1);
  expect(await liveTracks(page)).toHaveLength(1);
  await button(page, "Stop recording").press("Enter");
  await button(page, "Play").waitFor();
  expect(await liveTracks(page)).toEqual([]);
  await page.keyboard.press("Enter");
  await expect.poll(() => page.evaluate(playback)).toMatchObject({ ended: true });
  await expect.poll(async () => (await ann.api.drafts.list()).drafts).toHaveLength(1);
  await button(page, "Discard the recording").click();

  await page.context().setOffline(true);
  await button(page, RECORD).press("Enter");
  await recorded(page, 1);
  await page.keyboard.press("Enter");
  await page.getByText("Sends when the upload finishes").waitFor();
  expect(await liveTracks(page)).toEqual([]);
  await page.context().setOffline(false);

  await expect.poll(sent).toMatchObject([{ contentType: "audio/webm" }]);
  const durationMs = (await sent())[0]?.durationMs ?? 0;
  const seconds = expect.closeTo(durationMs / 1000, 1);
  await messages(page).locator("[data-delivery=acked]").waitFor();
  await expect
    .poll(() => page.evaluate(playback))
    .toMatchObject({ duration: seconds, seekable: [[0, seconds]] });
  await button(messages(page), "Play").click();
  await expect.poll(() => page.evaluate(playback)).toMatchObject({ ended: true });
  expect(await violations(page, "voice message")).toEqual([]);
});

test("stops for a call, and plays the recording in a browser without Opus", async () => {
  const { ann, ken, path, sent } = await conversation();
  const [page, caller] = await Promise.all([open(ann, path), open(ken, path)]);
  await button(page, RECORD).click();
  await recorded(page, 2);
  await startCall(caller);
  await answerCall(page);
  await button(page.locator("[data-composer]"), "Play").waitFor();
  await expect(button(page, "Stop recording")).toHaveCount(0);
  await button(caller, "Leave call").click();

  // Like Safari before 17.4.
  await caller.evaluate(() => {
    HTMLMediaElement.prototype.canPlayType = () => "";
  });
  await button(page, "Send").click();
  await expect.poll(sent).toHaveLength(1);
  const seconds = ((await sent())[0]?.durationMs ?? 0) / 1000;
  await button(messages(caller), "Play").click();
  const player = messages(caller).locator("audio");
  await expect(player).toHaveAttribute("src", /^blob:/);
  const played = () => player.evaluate((audio: HTMLAudioElement) => audio.played.length);
  await expect.poll(played).toBe(1);
  const duration = await player.evaluate((audio: HTMLAudioElement) => audio.duration);
  expect(duration).toBeCloseTo(seconds, 0);
});

test("gives long text the full width and at most 40% of the height", async () => {
  const { ann, path } = await conversation();
  const page = await open(ann, path, { viewport: { width: 360, height: 640 } });
  await button(page, "Attach photos").waitFor();
  await button(page, RECORD).waitFor();
  await composer(page).fill("This text has no line break, but it is too long for one line.");
  await expect.poll(async () => (await composer(page).boundingBox())?.width).toBeGreaterThan(300);

  await page.setViewportSize({ width: 640, height: 360 });
  await composer(page).fill("A line\n".repeat(20));
  const [text, send] = await Promise.all([
    composer(page).boundingBox(),
    button(page, "Send").boundingBox(),
  ]);
  expect(send?.y).toBeGreaterThanOrEqual(Math.floor(Number(text?.y) + Number(text?.height)));
  expect(Number(send?.y) + Number(send?.height) - Number(text?.y)).toBeLessThanOrEqual(0.4 * 360);
});

test("Chromium and Firefox play and seek in each other's recordings", {
  tag: "@long",
}, async () => {
  skipIfMissing("firefox", "namespaces");
  const { ann, ken, roomId, path, sent } = await conversation();
  const chromium = await open(ann, path);
  const firefox = await Firefox.launch(await isolatedHost(url), { hasSpeaker: true });
  await firefox.goto(`${url}/boot.js`);
  await firefox.evaluate(storeSession, await createSession(url, ken));
  await firefox.goto(url + path);
  await firefox.evaluate(installProbe);
  const browsers: Browser[] = [
    {
      evaluate: (script) => chromium.evaluate(script),
      click: (name) => button(chromium, name).click(),
    },
    firefox,
  ];

  for (const [recorder, player] of [browsers, browsers.toReversed()] as [Browser, Browser][]) {
    await recorder.click(RECORD);
    // Longer than one cluster, so that seeking needs the cues.
    await recorded(recorder, 8);
    await recorder.click("Send");
    await expect.poll(sent).toHaveLength(1);
    const [{ durationMs = 0, size, seq, userId }] = (await sent()) as [SentFile];
    const seconds = expect.closeTo(durationMs / 1000, 1);
    expect((size / durationMs) * 5 * 60_000, "bytes in five minutes").toBeLessThan(1_500_000);
    await expect
      .poll(() => recorder.evaluate(() => webrtcProbe.tracks.map((track) => track.readyState)))
      .toEqual(["ended"]);

    await expect
      .poll(() => player.evaluate(playback))
      .toMatchObject({ duration: seconds, seekable: [[0, seconds]] });
    expect(await player.evaluate(peakLevel)).toBeGreaterThan(0.01);
    await player.evaluate(skipFiveSeconds);
    await player.click("Playback speed: 1×");
    await player.click("Play");
    await expect
      .poll(() => player.evaluate(playback))
      .toMatchObject({
        ended: true,
        speed: 1.5,
        played: [[expect.closeTo(5, 0), expect.any(Number)]],
      });

    await (userId === ann.userId ? ann : ken).api.changes.delete(roomId, seq);
    for (const browser of browsers) {
      await expect
        .poll(() => browser.evaluate(() => document.querySelectorAll("audio").length))
        .toBe(0);
    }
  }
});
