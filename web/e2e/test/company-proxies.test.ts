import { account, direct, stored } from "../src/accounts.js";
import {
  button,
  composer,
  delivery,
  message,
  NEW_CONTEXT,
  sendMessage,
  settled,
  textIn,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { PROXY_SIGN_IN, startCompanyProxy } from "../src/company-proxy.js";
import { skipIfMissing } from "../src/executables.js";
import { recordingClient } from "../src/recording-client.js";
import { checkScreen } from "../src/screens.js";
import { serviceWorkerOf } from "../src/service-worker.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;
const TEXTS = Array.from({ length: 12 }, (_, i) => `木霊 ${i}\nsecond line`);

test.beforeEach(() => skipIfMissing("nginx"));

async function setUp() {
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  return { ann, ken, proxy: await startCompanyProxy(url) };
}

for (const rule of ["reject", "strip", "hang", "drop-frames"] as const) {
  test(`the client polls while the proxy blocks WebSocket (${rule}), and then returns to it`, async () => {
    const { ann, ken, proxy } = await setUp();
    await proxy.enable(rule);
    const { client, texts, online } = await recordingClient(proxy.url, ann);
    const other = await recordingClient(url, ken);
    expect(online()?.transport).toBe("polling");
    const next = (event: "room" | "changed" | "read") =>
      new Promise((resolve) => client.on(event, resolve));

    const [, { roomId }] = await Promise.all([next("room"), direct(ken, ann)]);
    other.client.send(roomId, "first");
    await expect.poll(() => texts).toEqual(["first"]);
    const [edited] = await Promise.all([
      next("changed"),
      ken.api.changes.edit(roomId, 1, "edited"),
    ]);
    expect(edited).toMatchObject({ content: "edited" });
    const [deleted] = await Promise.all([next("changed"), ken.api.changes.delete(roomId, 1)]);
    expect(deleted).toMatchObject({ messageType: "deleted" });
    client.read(roomId, 1);
    expect(await next("read")).toMatchObject({ seq: 1 });

    await proxy.disable(rule);
    TEXTS.forEach((text) => void client.send(roomId, text));
    client.reconnectNow();
    await expect.poll(() => online()?.transport).toBe("websocket");
    await expect.poll(() => texts).toEqual(["first", ...TEXTS]);
    await expect.poll(() => other.texts).toEqual(texts);
  });
}

test("polling keeps its session when every request is repeated after a lost response", async () => {
  const { ann, ken, proxy } = await setUp();
  const { roomId } = await direct(ann, ken);
  await proxy.enable("reject");
  const seen = new Set<unknown>();
  const { client, texts, online } = await recordingClient(proxy.url, ann, async (input, init) => {
    const response = await fetch(input, init);
    if (init?.body && !seen.has(init.body)) {
      seen.add(init.body);
      return new Response("", { status: 502 });
    }
    return response;
  });
  const before = online();
  TEXTS.forEach((text) => void client.send(roomId, text));
  await expect.poll(() => texts).toEqual(TEXTS);
  expect(await stored(ken, roomId)).toEqual(TEXTS);
  expect(online()).toEqual(before);
});

test("the app works behind a proxy that requires a cookie, and survives its expiry", async () => {
  const { ann, ken, proxy } = await setUp();
  const { roomId } = await direct(ann, ken);
  const signInPath = `/company/done?to=/r/${roomId}`;
  await Promise.all([proxy.enable("deny"), proxy.enable("reject")]);
  const visitor = await Visitor.open(proxy.url, WITH_SERVICE_WORKER);
  const { page } = visitor;
  await visitor.signIn(ann, signInPath);
  const devtools = await page.context().newCDPSession(page);
  expect((await devtools.send("Page.getAppManifest")).data).toContain("start_url");
  await serviceWorkerOf(page);
  const image = { name: "plan.png", mimeType: "image/png", buffer: await page.screenshot() };
  await page.locator("[data-composer] input[type=file]").setInputFiles([image]);
  await sendMessage(page, "The plan");
  await delivery(page, "The plan", "acked").waitFor();
  const notice = page.getByRole("status").filter({ hasText: "WebSocket" });
  await notice.waitFor();
  await checkScreen(page, "polling");
  await button(notice, "Close").click();

  const rules = ["deny", "redirect-away", "redirect"] as const;
  for (const rule of rules) {
    await proxy.enable(rule);
    await page.context().clearCookies();
    await sendMessage(page, `Unsent (${rule})`);
    await composer(page).fill(`Draft (${rule})`);
    await button(page, "Reload").waitFor();
    if (rule === "deny") {
      await checkScreen(page, "proxy-expired");
    }
    await button(page, "Reload").click();
    await page.getByRole("heading", { name: PROXY_SIGN_IN }).waitFor();
    await page.goto(signInPath);
    await delivery(page, `Unsent (${rule})`, "acked").waitFor();
    await expect.poll(() => textIn(composer(page))).toBe(`Draft (${rule})`);
  }
  expect(await stored(ken, roomId)).toEqual([
    "The plan",
    ...rules.map((rule) => `Unsent (${rule})`),
  ]);
  const shown = message(page, "The plan").locator("img").last();
  await expect
    .poll(() => shown.evaluate((img: HTMLImageElement) => img.naturalWidth))
    .toBeGreaterThan(0);

  await page.context().clearCookies();
  const isSignInPageCached = await page.evaluate(async (path) => {
    await fetch(path);
    return (await caches.match(path)) !== undefined;
  }, "/assets/uncached.js");
  expect(isSignInPageCached).toBe(false);
});

test("seven widgets poll through the proxy without using all of the browser's connections", async () => {
  const { ann, ken, proxy } = await setUp();
  const { roomId } = await direct(ann, ken);
  await Promise.all([proxy.enable("deny"), proxy.enable("strip")]);
  const { page } = await Visitor.open(proxy.url, NEW_CONTEXT);
  await page.route("**/chat-token", (route) => route.fulfill({ body: ann.token }));
  await page.goto("/company/done?to=/company/start");
  const widget = `<script src="/embed/widget.js" data-room="${roomId}" data-token="/chat-token"></script>`;
  await Promise.all([
    page.waitForRequest((request) => request.postData()?.startsWith("read ") === true),
    page.setContent(`<body>${widget.repeat(7)}`),
  ]);
  const rooms = page.locator("iframe.kodama-room");
  await settled(rooms.last().contentFrame().getByRole("textbox")).fill("From a widget");
  await page.keyboard.press("Enter");
  for (const room of await rooms.all()) {
    await room.contentFrame().getByRole("log").getByText("From a widget").waitFor();
  }
});
