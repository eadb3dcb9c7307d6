import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { account, direct, stored } from "../src/accounts.js";
import {
  chooseForMessage,
  composer,
  connectNow,
  countNow,
  message,
  NEW_CONTEXT,
  sendMessage,
  Visitor,
} from "../src/browser.js";
import { storedText } from "../src/offline-copy.js";
import { KodamaServer } from "../src/server.js";
import { expect, onTestFinished, test } from "../src/test.js";

test("shows the server's messages and keeps unsent text after a restore", {
  tag: "@long",
}, async () => {
  const server = await KodamaServer.start();
  onTestFinished(() => server.close());
  const ann = await account(server.url, "Ann");
  const ken = await account(server.url, "Ken");
  const { roomId } = await direct(ann, ken);
  const post = async (...texts: string[]) => {
    for (const content of texts) {
      await ann.api.sendMessage(roomId, { clientId: randomUUID(), content });
    }
  };
  const kensDrafts = async () => (await ken.api.drafts.list()).drafts.map(({ content }) => content);
  await post("first");
  const open = await Visitor.open(server.url, NEW_CONTEXT);
  const closed = await Visitor.open(server.url, NEW_CONTEXT);
  let isReachable = true;
  await open.page.routeWebSocket(/\/ws$/, (socket) =>
    isReachable ? socket.connectToServer() : socket.close(),
  );
  await open.page.route(/\/ws\?polling=/, (route) =>
    isReachable ? route.continue() : route.abort(),
  );
  await open.openSignedIn(ann, `/r/${roomId}`);
  await closed.openSignedIn(ken, `/r/${roomId}`);
  await Promise.all([open, closed].map(({ page }) => message(page, "first").waitFor()));
  const backup = join(server.dataDirectory, "../backup.tar.gz");
  await server.command("backup", backup);

  await post("lost one", "lost two");
  await composer(closed.page).fill("my draft");
  await expect.poll(kensDrafts).toEqual(["my draft"]);
  await expect.poll(() => storedText(closed.page)).toContain("lost one");
  await closed.page.goto("about:blank");
  await message(open.page, "lost two").waitFor();
  isReachable = false;
  await open.page.route("**/api/**", (route) => (isReachable ? route.continue() : route.abort()));
  await server.restore(backup);
  await post("new one", "new two");

  await closed.page.goto(`/r/${roomId}`);
  await message(closed.page, "new one").waitFor();
  expect(await countNow(message(closed.page, "lost"))).toBe(0);
  await expect.poll(kensDrafts).toEqual(["my draft"]);
  await expect.poll(() => storedText(closed.page)).not.toContain("lost");

  await post("new three");
  await sendMessage(open.page, "unsent");
  await chooseForMessage(open.page, "lost one", "Delete");
  const deletion = open.page.waitForResponse(
    (response) => response.request().method() === "DELETE",
  );
  isReachable = true;
  await connectNow(open.page);
  await message(open.page, "new one").waitFor();
  expect((await deletion).status()).toBe(404);
  expect(await countNow(message(open.page, "lost"))).toBe(0);
  await expect
    .poll(() => stored(ann, roomId))
    .toEqual(["first", "new one", "new two", "new three", "unsent"]);
});
