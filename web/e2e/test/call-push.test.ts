import type { Browser } from "@playwright/test";
import { account, direct } from "../src/accounts.js";
import { button, Visitor, WITH_SERVICE_WORKER } from "../src/browser.js";
import { CALL_ARGS, expectMedia, incomingCall, openCaller, startCall } from "../src/calls.js";
import { sharedFullBrowser } from "../src/chromium.js";
import { PushService } from "../src/push-service.js";
import {
  deliver,
  dispatch,
  serviceWorkerOf,
  shown,
  subscribeLocally,
} from "../src/service-worker.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
let browser: Browser;
let service: PushService;

test.beforeAll(async () => {
  browser = await sharedFullBrowser(CALL_ARGS);
});
test.beforeEach(async () => {
  service = await PushService.start();
});
test.afterEach(() => service.close());

/** Ann turns on notifications, and Ken calls her. */
async function ring(app: "open" | "closed") {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.openIn(browser, url, {
    ...WITH_SERVICE_WORKER,
    permissions: ["notifications"],
  });
  const { page } = visitor;
  await page.addInitScript(subscribeLocally, service.subscription());
  await visitor.openSignedIn(ann);
  const worker = await serviceWorkerOf(page);
  await button(page, "Turn on").click();
  await button(page, "Turn on").waitFor({ state: "detached" });
  await page.goto(app === "open" ? "/settings" : "about:blank");
  const receive = async () => {
    const { headers, body } = await service.next();
    const payload = service.decrypt(body);
    await deliver(page, worker, payload);
    return { ...JSON.parse(payload), headers };
  };

  const caller = (await openCaller(browser, url, ken, roomId)).page;
  await startCall(caller);
  const { headers } = await receive();
  expect(headers.urgency).toBe("high");
  expect(Number(headers.ttl)).toBeLessThanOrEqual(45);
  expect(await shown(worker)).toMatchObject([{ title: "Ken", body: "Incoming call" }]);
  return { roomId, page, worker, caller, receive };
}

for (const app of ["closed", "open"] as const) {
  test(`Answer joins the call while the app is ${app}`, async () => {
    const { roomId, page, worker, caller, receive } = await ring(app);
    if (app === "open") {
      await incomingCall(page).waitFor();
    }

    await dispatch(worker, "notificationclick", { action: "answer" });
    if (app === "closed") {
      await page.goto(`/r/${roomId}`); // Only a real click lets the worker open the window.
    }

    await expectMedia(caller, "audioEnergy");
    expect(await receive()).toMatchObject({ kind: "call_stop", reason: "answered" });
  });
}

test("Decline stops the ringing with no page open, and the missed call notifies", async () => {
  const { worker, caller, receive } = await ring("closed");
  await expect
    .poll(() =>
      worker.evaluate(
        "registration.getNotifications().then(([first]) => first.actions.map(({ title }) => title))",
      ),
    )
    .toEqual(["Answer", "Decline"]);

  await dispatch(worker, "notificationclick", { action: "decline" });
  await caller.getByText("Your call was declined.").waitFor();
  // The caller hangs up at once, so the two pushes arrive in any order.
  expect([await receive(), await receive()]).toContainEqual(
    expect.objectContaining({ kind: "call_stop", reason: "declined" }),
  );

  await expect.poll(() => shown(worker)).toMatchObject([{ title: "Ken", body: "Missed call" }]);
});
