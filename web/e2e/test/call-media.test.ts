import type { Page } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import { button, WITH_SERVICE_WORKER } from "../src/browser.js";
import {
  callBar,
  callers,
  connectCall,
  expectAudioBetween,
  expectMedia,
  joinCall,
  leaveCall,
  liveTracks,
  participant,
  peerStats,
  shareScreen,
  startCall,
  turnOnCamera,
} from "../src/calls.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const open = callers();
const openInFullQuality = callers({ fullQuality: true });

async function openDirectRoom(openAnn = open): Promise<[Page, Page]> {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const path = `/r/${(await direct(ann, ken)).roomId}`;
  return Promise.all([openAnn(ann, path), open(ken, path)]);
}

/** Returns the microphone and the camera's bitrate limit of each open connection. */
function sending(page: Page) {
  return page.evaluate(() =>
    webrtcProbe.connections
      .filter(({ connectionState }) => connectionState !== "closed")
      .map((connection) => connection.getSenders())
      .map(([microphone, camera]) => ({
        microphone: microphone?.track?.label,
        enabled: microphone?.track?.enabled,
        bitrate: camera?.getParameters().encodings[0]?.maxBitrate,
      })),
  );
}

/** Ends the newest captured track as the browser does for an unplugged device or a stopped share. */
function endNewestTrack(page: Page): Promise<void> {
  return page.evaluate(() => {
    const track = webrtcProbe.tracks.at(-1);
    track?.stop();
    track?.dispatchEvent(new Event("ended"));
  });
}

test("a direct call carries audio, video and a screen, and releases the devices", async () => {
  const [ann, ken] = await openDirectRoom(openInFullQuality);
  await connectCall(ann, ken);
  // An address is peer-reflexive if its first packet arrives before its candidate.
  const notRelayed = expect.stringMatching(/^(host|prflx)$/);
  expect(await peerStats(ken)).toMatchObject([{ localType: notRelayed, remoteType: notRelayed }]);
  await expect
    .poll(() => ken.evaluate(() => webrtcProbe.connections[0]?.getConfiguration().iceServers))
    .toEqual([]);

  await turnOnCamera(ken);
  await expectMedia(ann, "cameraFrames");
  await button(ken, "Turn off camera").click();
  await participant(ann, "Ken").locator("video").waitFor({ state: "detached" });
  expect(await liveTracks(ken)).toHaveLength(1);

  await turnOnCamera(ann);
  await expectMedia(ken, "cameraFrames");
  await shareScreen(ann);
  await Promise.all([expectMedia(ken, "screenFrames"), expectMedia(ken, "cameraFrames")]);
  const screen = ken.getByRole("figure", { name: "Ann’s screen" }).locator("video");
  await expect
    .poll(() => screen.evaluate((video: HTMLVideoElement) => video.videoWidth))
    .toBeGreaterThan(0);
  await endNewestTrack(ann);
  await screen.waitFor({ state: "detached" });

  await leaveCall(ken);
  await callBar(ann).waitFor({ state: "detached" });
  for (const page of [ann, ken]) {
    expect(await liveTracks(page)).toEqual([]);
    expect(await peerStats(page)).toEqual([]);
  }
});

test("two users call each other at once, then one mutes, switches the microphone and loses the camera", async () => {
  const [ann, ken] = await openDirectRoom();
  const held: (() => Promise<void>)[] = [];
  for (const page of [ann, ken]) {
    await page.route("**/call", (route) =>
      held.length < 2 ? held.push(() => route.continue()) : route.continue(),
    );
    await startCall(page);
  }
  await expect.poll(() => held.length).toBe(2);
  await Promise.all(held.map((release) => release()));

  await expectAudioBetween(ann, ken);

  await participant(ken, "Ann").getByRole("img", { name: "Speaking" }).waitFor();

  await button(callBar(ann), "Mute").click();
  await participant(ken, "Ann").getByRole("img", { name: "Muted" }).waitFor();
  await button(ann, "Devices").click();
  const microphone = "Fake Audio Input 2";
  await ann.getByRole("combobox", { name: "Microphone" }).selectOption(microphone);
  await expect.poll(() => sending(ann)).toMatchObject([{ microphone, enabled: false }]);
  expect(await liveTracks(ann)).toEqual([microphone]);
  await ann.keyboard.press("Escape");
  await button(callBar(ann), "Unmute").click();
  await expectMedia(ken, "audioEnergy");

  await turnOnCamera(ann);
  const video = participant(ken, "Ann").locator("video");
  await video.waitFor();
  await endNewestTrack(ann);
  await ann.getByRole("alert").filter({ hasText: "No camera was found" }).waitFor();
  await video.waitFor({ state: "detached" });
});

test("a third participant joins, shares the bitrate, and leaves by closing the page", async () => {
  const users = await Promise.all([account(url, "Ann"), account(url, "Ken"), account(url, "Mia")]);
  const memberIds = users.slice(1).map(({ userId }) => userId);
  const { roomId } = await users[0].api.createRoom({ roomType: "group", name: "Team", memberIds });
  const path = `/r/${roomId}`;
  const [ann, ken, mia] = await Promise.all([
    open(users[0], path),
    open(users[1], path),
    open(users[2], path, WITH_SERVICE_WORKER),
  ]);
  await connectCall(ann, ken);
  await turnOnCamera(ann);

  await joinCall(mia);
  await Promise.all([expectAudioBetween(ann, ken, mia), expectMedia(mia, "cameraFrames")]);
  await expect.poll(() => sending(ann)).toMatchObject(Array(2).fill({ bitrate: 1_000_000 }));

  await mia.goto("about:blank");
  await expect.poll(() => sending(ann)).toMatchObject([{ bitrate: 1_500_000 }]);
  await expectAudioBetween(ann, ken);
});
