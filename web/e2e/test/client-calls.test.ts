/** Runs the TypeScript client's calls, and the example in `docs/develop/calls.md`, against a server. */

import { readFileSync } from "node:fs";
import { type CallSignal, KodamaClient, TokenSession } from "@kodama/client";
import type { Browser } from "@playwright/test";
import { type Account, account, direct } from "../src/accounts.js";
import { Visitor } from "../src/browser.js";
import { CALL_ARGS, expectMedia } from "../src/calls.js";
import { sharedBrowser } from "../src/chromium.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { installProbe } from "../src/webrtc-probe.js";

const baseUrl = sharedServer.url;
const MANUAL = new URL("../../../docs/develop/calls.md", import.meta.url);

let browser: Browser;

test.beforeAll(async () => {
  browser = await sharedBrowser(CALL_ARGS);
});

async function directRoom() {
  const [ann, bob] = await Promise.all([account(baseUrl, "Ann"), account(baseUrl, "Bob")]);
  return { ann, bob, roomId: (await direct(ann, bob)).roomId };
}

async function connect({ token }: Account) {
  const client = new KodamaClient({
    session: await TokenSession.open({ baseUrl, token: async () => token }),
    features: ["calls"],
  });
  onTestFinished(() => client.close());
  const sessionId = await new Promise<string>((resolve) => {
    client.on("welcome", (welcome) => resolve(welcome.sessionId));
    client.start();
  });
  return { client, sessionId };
}

/** Runs the manual's example in a new page, and stores its result as `hangUp`. */
async function runExample({ token }: Account, roomId: string): Promise<Visitor> {
  const visitor = await Visitor.openIn(browser, baseUrl);
  await visitor.page.addInitScript(installProbe);
  await visitor.page.goto("/embed/widget.js"); // A document of the server that runs no script.
  await visitor.page.evaluate(`(async () => {
    ${/```js\n(.*?)```/s.exec(readFileSync(MANUAL, "utf8"))?.[1]}
    const { KodamaClient, TokenSession } = await import("/embed/client.js");
    const session = await TokenSession.open({ baseUrl: origin, token: async () => "${token}" });
    const client = new KodamaClient({ session, features: ["calls"] });
    client.start();
    await new Promise((resolve) => client.on("welcome", resolve));
    const microphone = await navigator.mediaDevices.getUserMedia({ audio: true });
    window.hangUp = await joinCall(client, "${roomId}", microphone);
  })()`);
  return visitor;
}

test("the client declines, joins anyway and exchanges signals", async () => {
  const { ann, bob, roomId } = await directRoom();
  const caller = await connect(ann);
  const { callId } = await ann.api.calls.join(roomId, { sessionId: caller.sessionId });
  const { client, sessionId } = await connect(bob);
  const current = () => client.calls.get().get(roomId);
  await expect.poll(current).toMatchObject({ callId, state: "ringing", ring: true });
  await bob.api.calls.decline(roomId);
  await expect.poll(current).not.toHaveProperty("ring");

  const refusal = new Promise((resolve) => client.on("signalRefused", resolve));
  client.signal(callId, caller.sessionId, "too early");
  expect(await refusal).toMatchObject({ code: "not_found", callId, to: caller.sessionId });

  await bob.api.calls.join(roomId, { sessionId, callId });
  const received: CallSignal[] = [];
  caller.client.on("signal", (signal) => received.push(signal));
  const sent = [{ sdpMid: "0", peer_id: 7 }, null, "é".repeat(32_767)];
  for (const data of sent) {
    client.signal(callId, caller.sessionId, data);
  }
  await expect
    .poll(() => received)
    .toEqual(sent.map((data) => ({ callId, from: sessionId, data })));
  await expect.poll(current).toMatchObject({ ...(await ann.api.calls.get(roomId)) });

  await ann.api.calls.leave(roomId, caller.sessionId);
  await bob.api.calls.leave(roomId, sessionId);
  await expect.poll(current).toBeUndefined();
});

test("the manual's example carries audio, and the widget shows the ended call", async () => {
  const { ann, bob, roomId } = await directRoom();
  const callers = await Promise.all([runExample(ann, roomId), runExample(bob, roomId)]);
  await Promise.all(callers.map(({ page }) => expectMedia(page, "audioEnergy")));
  await Promise.all(callers.map(({ page }) => page.evaluate("hangUp()")));

  const { page } = await Visitor.openIn(browser, baseUrl, { locale: "ja-JP" });
  const widget = `<body><script src="/embed/widget.js" data-room="${roomId}" data-token="/token"></script>`;
  await page.route("/token", (route) => route.fulfill({ body: bob.token }));
  await page.route("/host", (route) => route.fulfill({ body: widget, contentType: "text/html" }));
  await page.goto("/host");
  await page
    .frameLocator("iframe")
    .getByRole("article")
    .filter({ hasText: /通話.*\d:\d\d/ })
    .waitFor();
  expect(callers.flatMap((caller) => caller.consoleErrors)).toEqual([]);
});
