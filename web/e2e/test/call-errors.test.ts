import type { Page } from "@playwright/test";
import { type Account, account, direct } from "../src/accounts.js";
import { button, composer, countNow, NEW_CONTEXT, Visitor } from "../src/browser.js";
import { answerCall, callBar, callers, startCall, turnOnCamera } from "../src/calls.js";
import { sharedBrowser } from "../src/chromium.js";
import { checkScreen } from "../src/screens.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const open = callers();

async function directRoom() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  return { ann, ken, path: `/r/${roomId}` };
}

const alert = (page: Page, hasText: string) => page.getByRole("alert").filter({ hasText });

/** Fails the next request for a device. No browser flag removes the machine's microphone. */
function failNextCapture(page: Page, errorName: string): Promise<void> {
  return page.evaluate((name) => {
    const { getUserMedia } = navigator.mediaDevices;
    navigator.mediaDevices.getUserMedia = () => {
      navigator.mediaDevices.getUserMedia = getUserMedia;
      return Promise.reject(new DOMException("", name));
    };
  }, errorName);
}

async function openWithoutPermission(user: Account, path: string, host = "127.0.0.1") {
  const browser = await sharedBrowser([
    "--use-fake-device-for-media-stream",
    "--use-fake-ui-for-media-stream=deny",
    "--host-resolver-rules=MAP chat.test 127.0.0.1",
    "--no-proxy-server",
  ]);
  const visitor = await Visitor.openIn(browser, url.replace("127.0.0.1", host));
  await visitor.signIn(user, path);
  return visitor;
}

test("a user who denies the microphone joins muted and receives audio", async () => {
  const { ann, ken, path } = await directRoom();
  const [caller, { page }] = await Promise.all([open(ann, path), openWithoutPermission(ken, path)]);
  const players = await page.evaluateHandle(() => {
    const created: HTMLAudioElement[] = [];
    window.Audio = class extends Audio {
      constructor() {
        super();
        created.push(this);
      }
    };
    return created;
  });
  await startCall(caller);
  await answerCall(page);
  await alert(page, "Microphone access is blocked").waitFor();
  await callBar(page).getByText("Connected", { exact: true }).waitFor();
  await callBar(caller).getByRole("img", { name: "Muted" }).waitFor();
  await expect
    .poll(() => players.evaluate((all) => all.some((one) => one.currentTime > 0)))
    .toBe(true);
});

test("plain HTTP is explained, and starts no call", async () => {
  const text = "Calls need HTTPS";
  const { ann, path } = await directRoom();
  const visitor = await openWithoutPermission(ann, path, "chat.test");
  const { page } = visitor;
  await startCall(page);
  await alert(page, text).waitFor();
  expect(visitor.requested.filter((address) => address.endsWith("/call"))).toEqual([]);
  await button(page, "Close").press("Enter");
  await alert(page, text).waitFor({ state: "detached" });
  await composer(page).and(page.locator(":focus")).waitFor();
});

test("a call continues with a missing microphone or a busy camera", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Launch", memberIds: [] });
  const page = await open(ann, `/r/${roomId}`);
  await failNextCapture(page, "NotFoundError");
  await startCall(page);
  await alert(page, "No microphone was found").waitFor();

  await callBar(page).getByText("Calling…").waitFor();
  await button(page, "Unmute").click();
  await button(page, "Mute").waitFor();
  expect(await countNow(page.getByRole("alert"))).toBe(0);
  await failNextCapture(page, "NotReadableError");
  await turnOnCamera(page);
  await alert(page, "The camera could not be started").waitFor();
  await turnOnCamera(page);
  await button(page, "Turn off camera").waitFor();
  expect(await countNow(page.getByRole("alert"))).toBe(0);
});

test("a failed connection names the participant", async () => {
  const { ann, ken, path } = await directRoom();
  const [caller, callee] = await Promise.all([open(ann, path, NEW_CONTEXT), open(ken, path)]);
  // A browser that may use only a relay, and has none, finds no route.
  await caller.route("**/call", async (route) => {
    const call = await (await route.fetch()).json();
    await route.fulfill({ json: { ...call, ice_transport_policy: "relay" } });
  });
  await caller.clock.install();
  await startCall(caller);
  await answerCall(callee);
  await caller.waitForFunction(() => webrtcProbe.connections[0]?.remoteDescription);
  await caller.clock.runFor(20_000);
  await alert(caller, "Could not connect to Ken").waitFor();
  await checkScreen(caller, "call-failed");
  await caller.unrouteAll({ behavior: "ignoreErrors" });
});
