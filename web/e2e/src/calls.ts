import type { Browser, Page } from "@playwright/test";
import { button, Visitor } from "./browser.js";
import type { Credentials } from "./sessions.js";
import { expect } from "./test.js";
import { visitors } from "./visitors.js";
import { installProbe, lowerMediaQuality, type PeerStats, readPeerStats } from "./webrtc-probe.js";

/** Chromium flags for synthetic devices, and for calls within one machine. */
export const CALL_ARGS = [
  "--use-fake-device-for-media-stream",
  "--use-fake-ui-for-media-stream",
  "--auto-select-desktop-capture-source=Entire screen",
  "--autoplay-policy=no-user-gesture-required",
  "--allow-loopback-in-peer-connection",
];

/** Without this, the headless shell uses only the default route, which an offline machine lacks. */
export const CALL_PERMISSIONS = ["microphone", "camera"];

/** The growth of each counter that proves media. Silence has a small amount of energy too. */
const MIN_GROWTH = { audioEnergy: 0.000_1, cameraFrames: 2, screenFrames: 2 };

/** A page of any browser driver. */
interface ProbedPage {
  evaluate(script: () => Promise<PeerStats[]>): Promise<PeerStats[]>;
}

interface CallerOptions {
  readonly expectedErrors?: RegExp;
  /** Captures with the app's own constraints. */
  readonly fullQuality?: boolean;
}

/** Like `visitors`, with synthetic devices and the WebRTC probe. */
export function callers({ expectedErrors, fullQuality }: CallerOptions = {}) {
  return visitors({
    args: CALL_ARGS,
    initScripts: fullQuality ? [installProbe] : [installProbe, lowerMediaQuality],
    permissions: CALL_PERMISSIONS,
    expectedErrors,
  });
}

/** Opens a room with the WebRTC probe, in a browser that was started with `CALL_ARGS`. */
export async function openCaller(
  browser: Browser,
  url: string,
  user: Credentials,
  roomId: string,
): Promise<Visitor> {
  const visitor = await Visitor.openIn(browser, url, {
    initScripts: [installProbe, lowerMediaQuality],
  });
  await visitor.openSignedIn(user, `/r/${roomId}`);
  return visitor;
}

export function callBar(page: Page) {
  return page.getByRole("region", { name: "Call", exact: true });
}

export function incomingCall(page: Page) {
  return page.getByRole("alertdialog", { name: "Incoming call" });
}

export function participant(page: Page, name: string) {
  return callBar(page).getByRole("listitem").filter({ hasText: name });
}

export function startCall(page: Page): Promise<void> {
  return button(page, "Start a call").click();
}

export function answerCall(page: Page): Promise<void> {
  return button(incomingCall(page), "Answer").click();
}

export function joinCall(page: Page): Promise<void> {
  return button(page, "Join the call").click();
}

export async function leaveCall(page: Page): Promise<void> {
  await button(callBar(page), "Leave call").click();
  await callBar(page).waitFor({ state: "detached" });
}

export function turnOnCamera(page: Page): Promise<void> {
  return button(callBar(page), "Turn on camera").click();
}

export function shareScreen(page: Page): Promise<void> {
  return button(callBar(page), "Share screen").click();
}

export function peerStats(page: ProbedPage): Promise<PeerStats[]> {
  return page.evaluate(readPeerStats);
}

/** Waits until a counter has grown from its present value on this number of connections. */
export async function expectMedia(
  page: ProbedPage,
  counter: keyof typeof MIN_GROWTH,
  peers = 1,
): Promise<void> {
  const before = new Map((await peerStats(page)).map((stats) => [stats.index, stats[counter]]));
  const hasGrown = (stats: PeerStats) =>
    stats[counter] >= (before.get(stats.index) ?? 0) + MIN_GROWTH[counter];
  const growing = async () => (await peerStats(page)).filter(hasGrown);
  await expect
    .poll(growing, { intervals: [100], message: `${counter} from ${peers} peers` })
    .toHaveLength(peers);
}

/** Returns the labels of the devices that the page is capturing. */
export function liveTracks(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    webrtcProbe.tracks.filter((track) => track.readyState === "live").map((track) => track.label),
  );
}

export async function expectAudioBetween(...pages: Page[]): Promise<void> {
  await Promise.all(pages.map((page) => expectMedia(page, "audioEnergy", pages.length - 1)));
}

export async function connectCall(caller: Page, callee: Page): Promise<void> {
  await startCall(caller);
  await answerCall(callee);
  await expectAudioBetween(caller, callee);
}
