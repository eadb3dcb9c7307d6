import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "@playwright/test";
import { account, apiFor, direct, stored } from "../src/accounts.js";
import { NEW_CONTEXT, textIn, Visitor } from "../src/browser.js";
import { API_KEY } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { storedText } from "../src/stored-text.js";
import { expect, test } from "../src/test.js";

const server = sharedServer.url;
/** The application. It is on the server's site, so the widget shares the web app's storage. */
const application = createServer((_, response) =>
  response
    .writeHead(200, { "Content-Type": "text/html" })
    .end(`<body><script src="${server}/embed/widget.js" data-token="/chat-token"></script>`),
);

test.beforeAll(() => once(application.listen(0, "127.0.0.1"), "listening"));
test.afterAll(() => void application.close().closeAllConnections());

const widget = (page: Page) => page.frameLocator("iframe.kodama-room");
const input = (page: Page) =>
  widget(page).getByRole("textbox").and(widget(page).locator(":not([data-provisional])"));
const storage = (page: Page) => storedText(widget(page).locator("body"));
const signedOut = (page: Page) => widget(page).getByText("Sign in to join").waitFor();
const call = (page: Page, name: string) =>
  page.evaluate(`document.querySelector(".kodama-room").${name}()`);

/** Leaves Ken with an unsent message, file and draft, on a network that fails all writes. */
async function withUnsentWork() {
  const [ann, ken] = await Promise.all([account(server, "Ann"), account(server, "Ken")]);
  const { roomId } = await direct(ann, ken);
  const { port } = application.address() as AddressInfo;
  const { page } = await Visitor.open(`http://127.0.0.1:${port}`, NEW_CONTEXT);
  const endpoint = { status: 200, body: ken.token };
  const network = { isDown: true };
  const context = page.context();
  await context.route("**/chat-token", (route) => route.fulfill(endpoint));
  await context.route("**/api/v1/**", (route) =>
    network.isDown && route.request().method() !== "GET" ? route.abort() : route.continue(),
  );
  await context.routeWebSocket(/\/ws$/, (socket) => {
    const upstream = socket.connectToServer();
    socket.onMessage((frame) => {
      if (!(network.isDown && String(frame).includes("secret"))) {
        upstream.send(frame);
      }
    });
  });
  const openRoom = async (tab: Page) => {
    await tab.goto("/");
    await widget(tab).getByRole("button", { name: /^Ann/ }).click();
    await input(tab).waitFor();
  };
  await openRoom(page);
  await input(page).fill("A secret message");
  await page.keyboard.press("Enter");
  await widget(page).getByRole("log").getByText("A secret message").waitFor();
  await input(page).fill("A secret draft");
  const file = { name: "scan.txt", mimeType: "text/plain", buffer: Buffer.from("scan") };
  await widget(page).locator("input[type=file]").first().setInputFiles(file);
  for (const kind of ["message", "draft", "file"]) {
    await expect.poll(() => storage(page)).toContain(`secret ${kind}`);
  }
  return { page, ann, ken, roomId, endpoint, network, openRoom };
}

test("unsent work survives a reload and a failing token endpoint", async () => {
  const { page, ann, roomId, endpoint, network, openRoom } = await withUnsentWork();
  endpoint.status = 502;
  await Promise.all([page.waitForResponse("**/chat-token"), page.reload()]);
  expect(await call(page, "countUnsent")).toBe(3);

  endpoint.status = 200;
  network.isDown = false;
  await openRoom(page);

  await expect.poll(() => stored(ann, roomId)).toHaveLength(1);
  await expect.poll(() => textIn(input(page))).toBe("A secret draft");
});

test("signOut deletes unsent work and closes the chat in all tabs", async () => {
  const { page, openRoom } = await withUnsentWork();
  const other = await page.context().newPage();
  await openRoom(other);
  expect(await call(other, "countUnsent")).toBe(3);

  await call(other, "signOut");

  await Promise.all([page, other].map(signedOut));
  await expect.poll(() => storage(page)).not.toContain("secret");
  expect(await call(other, "countUnsent")).toBe(0);
});

test("401 at renewal deletes unsent work", async () => {
  const { page, ken, endpoint } = await withUnsentWork();
  endpoint.status = 401;
  await apiFor(server, API_KEY).admin.endSignIn(ken.userId);

  await signedOut(page);
  await expect.poll(() => storage(page)).not.toContain("secret");
});

test("401 in a new tab signs the open tab out too", async () => {
  const { page, endpoint } = await withUnsentWork();
  endpoint.status = 401;
  await (await page.context().newPage()).goto("/");

  await signedOut(page);
  await expect.poll(() => storage(page)).not.toContain("secret");
});

for (const next of ["no user", "another user"]) {
  test(`a visit by ${next} deletes unsent work`, async () => {
    const { page, ann, endpoint } = await withUnsentWork();
    Object.assign(endpoint, next === "no user" ? { status: 401 } : { body: ann.token });
    await page.reload();

    await expect.poll(() => storage(page)).not.toContain("secret");
  });
}
