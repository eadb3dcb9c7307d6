import type { Locator, Page } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import {
  button,
  closeDialog,
  composer,
  countNow,
  message,
  sidebar,
  signOut,
  textIn,
} from "../src/browser.js";
import {
  answerCall,
  callBar,
  callers,
  expectMedia,
  incomingCall,
  leaveCall,
  liveTracks,
  participant,
  shareScreen,
  startCall,
  turnOnCamera,
} from "../src/calls.js";
import { checkScreen, overflowing } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const open = callers();

async function directRoom() {
  const [ann, ken] = await Promise.all([account(url, "Ann Lee"), account(url, "佐藤 健")]);
  const { roomId } = await direct(ann, ken);
  const path = `/r/${roomId}`;
  const [caller, callee] = await Promise.all([open(ann, path), open(ken, path)]);
  return { ann, ken, caller, callee };
}

const status = (page: Page, text: string) =>
  callBar(page).getByRole("status").getByText(text, { exact: true }).waitFor();
const focused = (target: Locator) => target.and(target.page().locator(":focus")).waitFor();

/** A tab holds a lock for as long as it plays a ringtone. */
const ringtones = (page: Page) =>
  page.evaluate(async () => {
    const { held = [] } = await navigator.locks.query();
    return held.flatMap(({ name }) => name?.match(/^kodama\.ringtone\.(.+)/)?.[1] ?? []);
  });

test("a call rings on all devices until it is declined, and can be returned", async () => {
  const { ken, caller, callee } = await directRoom();
  const phone = await open(ken, "/", { locale: "ja-JP", viewport: { width: 390, height: 800 } });
  await startCall(caller);
  await incomingCall(callee).getByText("Ann Lee").waitFor();
  await expect.poll(() => ringtones(callee)).toEqual(["incoming"]);

  // The phone previews only unread rooms.
  await sidebar(callee).getByRole("link", { name: "Later" }).click();
  await callee.getByRole("heading", { name: "Later", level: 1 }).waitFor();
  await button(phone, "拒否").click();
  await incomingCall(callee).waitFor({ state: "detached" });
  await expect.poll(() => ringtones(callee)).toEqual([]);
  await caller.getByText("Your call was declined.").waitFor();
  await message(caller, "No answer").waitFor();
  expect(await countNow(button(caller, "Call back"))).toBe(0);
  await phone.getByRole("link", { name: "不在着信" }).waitFor();

  await callee.goBack();
  await button(message(callee, "Missed call"), "Call back").click();
  await answerCall(caller);
  await status(callee, "Connected");
  await leaveCall(caller);
  await message(callee, "Call ended").getByRole("img", { name: "Ann Lee" }).waitFor();
  await checkScreen(callee, "call-messages");
});

test("a call works by keyboard, and ringing does not interrupt typing", async () => {
  const { caller, callee } = await directRoom();
  const press = async (...keys: string[]) => {
    for (const key of keys) {
      await callee.keyboard.press(key);
    }
  };
  await composer(callee).fill("One moment");
  await startCall(caller);
  await incomingCall(callee).waitFor();
  await focused(composer(callee));
  await press("F6", "Enter");
  await status(callee, "Connected");

  await press("Tab", "Tab", "Enter");
  await focused(button(callee, "Unmute"));
  await participant(caller, "佐藤 健").getByRole("img", { name: "Muted" }).waitFor();
  await press("Tab", "Tab", "Tab", "Enter");
  await focused(callee.getByRole("combobox", { name: "Microphone" }));
  await checkScreen(callee, "call-devices");
  await press("Escape", "Tab", "Enter");
  await focused(composer(callee));
  await callBar(caller).waitFor({ state: "detached" });
  await expect.poll(() => textIn(composer(callee))).toBe("One moment");
});

test("a call rings before its code is downloaded, and its video fits a phone and the full screen", async () => {
  const { caller, callee } = await directRoom();
  let release: () => void = () => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await callee.route("**/assets/CallLayer-*", (route) => released.then(() => route.continue()));

  await startCall(caller);
  await expect.poll(() => ringtones(callee)).toEqual(["incoming"]);
  await answerCall(callee);
  release();

  await expectMedia(callee, "audioEnergy");

  await status(caller, "Connected");
  // The second half of a double click on the call button has no effect.
  await button(caller, "Mute").dispatchEvent("click", { detail: 2 });
  expect(await countNow(button(caller, "Unmute"))).toBe(0);
  await turnOnCamera(caller);
  await shareScreen(caller);
  const screen = callee.getByRole("figure", { name: "Ann Lee’s screen" });
  for (const tile of [screen, participant(callee, "Ann Lee")]) {
    await expect
      .poll(() => tile.locator("video").evaluate((video: HTMLVideoElement) => video.videoWidth))
      .toBeGreaterThan(0);
  }
  // The last frames stay visible, and encoding no longer competes with the checks.
  await caller.evaluate(() => webrtcProbe.tracks.forEach((track) => void track.stop()));
  await checkScreen(callee, "call-screen");
  await callee.setViewportSize({ width: 320, height: 568 });
  await expect.poll(() => overflowing(callee)).toEqual([]);

  await button(screen, "Full screen").click();
  await button(callee.locator("figure:fullscreen"), "Exit full screen").click();
  await button(callee, "Hide video").click();
  await screen.waitFor({ state: "detached" });
  await participant(callee, "Ann Lee").waitFor();
});

test("a user joins a channel's call, answers a second call, and signs out", async () => {
  const { ann, ken, caller, callee } = await directRoom();
  const name = `design-${ann.username}`;
  await ann.api.createRoom({ roomType: "channel", name, memberIds: [ken.userId] });
  await sidebar(caller).getByRole("link", { name }).click();
  await caller.getByRole("heading", { name, level: 1 }).waitFor();
  await startCall(caller);
  await status(caller, "Waiting for others");
  await sidebar(callee).getByRole("img", { name: "Ongoing call" }).click();
  const ongoing = callee.getByRole("region", { name: "Ongoing call" });
  await ongoing.getByText("Ann Lee").waitFor();
  expect(await countNow(incomingCall(callee))).toBe(0);
  await checkScreen(callee, "call-ongoing");
  await button(ongoing, "Join").click();
  await status(caller, "Connected");

  await sidebar(caller).getByRole("link", { name: "佐藤 健" }).click();
  await callBar(caller).getByRole("link", { name }).waitFor();
  await startCall(caller);
  await incomingCall(callee).getByText("you leave your current call").waitFor();
  await expect.poll(() => ringtones(callee)).toEqual(["waiting"]);
  await checkScreen(callee, "call-second");
  await answerCall(callee);
  await message(callee, "Call ended").waitFor();
  await callBar(callee).getByRole("link", { name: "Ann Lee" }).waitFor();
  await status(callee, "Connected");
  expect(await liveTracks(callee)).toHaveLength(1);

  const left = callee.waitForResponse(
    (response) => response.url().endsWith("/call/leave") && response.ok(),
  );
  await signOut(callee);
  await left;
  await message(caller, "Call ended").waitFor();
  expect(await liveTracks(callee)).toEqual([]);
});

test("a call is answered above a dialog, and an upgrade reloads the page only after it", async () => {
  const { caller, callee } = await directRoom();
  await composer(callee).press("Control+/");
  await callee.getByRole("dialog").waitFor();
  await startCall(caller);
  await answerCall(callee);
  await closeDialog(callee);
  await status(callee, "Connected");

  await callee.route("**/assets/*.js", (route) => route.fulfill({ status: 404 }));
  await sidebar(callee).getByRole("link", { name: "Later" }).click();
  await button(callee, "Reload").waitFor();
  await turnOnCamera(callee);
  await expectMedia(caller, "cameraFrames");

  const reloaded = callee.waitForEvent("load");
  await leaveCall(caller);
  await reloaded;
});
