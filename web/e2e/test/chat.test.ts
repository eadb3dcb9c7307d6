import { randomUUID } from "node:crypto";
import type { Route } from "@playwright/test";
import WebSocket from "ws";
import { account, direct } from "../src/accounts.js";
import {
  composer,
  countNow,
  delivery,
  jump,
  message,
  messages,
  sendMessage,
  sidebar,
  signOut,
  startDirect,
  Visitor,
  WITH_SERVICE_WORKER,
} from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

test("two users register, find each other and chat", { tag: "@journey" }, async () => {
  const ann = await Visitor.open(url, WITH_SERVICE_WORKER);
  const ken = await Visitor.open(url);
  const run = randomUUID().slice(0, 8);
  await ann.register(`ann-${run}`, `Ann ${run}`);
  await ken.register(`ken-${run}`, `健 ${run}`);

  await startDirect(ann.page, `ken-${run}`);
  await sendMessage(ann.page, "Good morning!");
  await delivery(ann.page, "Good morning!", "acked").waitFor();

  // The message is unread, and the recipient sees an unread badge.
  const item = sidebar(ken.page).getByRole("link", { name: `Ann ${run}` });
  await item.getByText("1 unread message").waitFor();
  await expect.poll(() => ken.page.title()).toBe("(1) Inbox · Kodama");
  await expect(delivery(ann.page, "Good morning!", "acked")).toHaveCount(1);

  await item.click();
  await message(ken.page, "Good morning!").waitFor();
  await delivery(ann.page, "Good morning!", "read").waitFor();
  await item.getByText("1 unread message").waitFor({ state: "detached" });

  await sendMessage(ken.page, "おはようございます。今日もよろしくお願いします🌿");
  await message(ann.page, "おはようございます。今日もよろしくお願いします🌿").waitFor();
  await delivery(ken.page, "おはようございます", "read").waitFor();

  // Both users see both messages in the same order.
  const names = (visitor: Visitor) =>
    messages(visitor.page).evaluateAll((all) => all.map((item) => item.getAttribute("aria-label")));
  await expect.poll(() => names(ann)).toEqual([`Ann ${run}`, `健 ${run}`]);
  await expect.poll(() => names(ken)).toEqual([`Ann ${run}`, `健 ${run}`]);
});

test("follows the end of a room during a burst of messages", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  // A burst that arrives before the user has seen the room counts as skipped.
  await ken.api.sendMessage(roomId, { clientId: randomUUID(), content: "Ready?" });
  const readSeq = async () => (await ann.api.room(roomId)).readSeq;
  await expect.poll(readSeq).toBe(1);

  // Small bursts, faster than the page renders them.
  const count = 36;
  for (let sent = 0; sent < count; sent += 3) {
    const burst = [1, 2, 3].map((n) =>
      ken.api.sendMessage(roomId, { clientId: randomUUID(), content: `line ${sent + n}` }),
    );
    await Promise.all(burst);
    // A stalled page that gets more than a screen at once stops following.
    if (sent % 9 === 6) {
      await expect.poll(readSeq).toBe(sent + 4);
    }
  }

  // Only messages that were on screen count as read.
  await expect.poll(readSeq).toBe(count + 1);
  expect(await countNow(jump(page))).toBe(0);
});

test("shows who is typing", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const room = await direct(ann, ken);
  const here = await Visitor.open(url);
  const there = await Visitor.open(url);
  await here.openSignedIn(ann, `/r/${room.roomId}`);
  await there.openSignedIn(ken, `/r/${room.roomId}`);
  await composer(here.page).waitFor();

  // Typing indicators are transient: those from before the connection opened are not sent later.
  await expect
    .poll(
      async () => {
        await composer(there.page).pressSequentially("Hm");
        return here.page.getByText("Ken is typing").count();
      },
      { intervals: [250] },
    )
    .toBe(1);
  await composer(there.page).fill("");
  await here.page.getByText("Ken is typing").waitFor({ state: "detached" });
});

test("keeps three tabs of one user in sync", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const room = await direct(ann, ken);
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  const path = `/r/${room.roomId}`;
  await visitor.openSignedIn(ann, path);
  const first = visitor.page;
  const second = await visitor.tab(path);
  const third = await visitor.tab("/");
  await Promise.all([composer(first).waitFor(), composer(second).waitFor()]);

  // A message sent in one tab appears in the others.
  await sendMessage(first, "From the first tab");
  await message(second, "From the first tab").waitFor();
  await sidebar(third).getByRole("link", { name: "Ken" }).click();
  await message(third, "From the first tab").waitFor();
  await third.goto("/");
  await sendMessage(second, "And from the second");
  await message(first, "And from the second").waitFor();
  const contents = async () =>
    (await ann.api.messages(room.roomId)).messages.map((message) => message.content);
  expect(await contents()).toEqual(["From the first tab", "And from the second"]);
  await expect(messages(first)).toHaveCount(2);
  await expect(messages(second)).toHaveCount(2);

  // Sending marks the room as read.
  await expect.poll(async () => (await ann.api.room(room.roomId)).readSeq).toBe(2);

  // Reading in one tab marks the room as read in all.
  await first.goto("/");
  await second.goto("/");
  await ken.api.sendMessage(room.roomId, { clientId: randomUUID(), content: "Seen?" });
  for (const tab of [first, second, third]) {
    await sidebar(tab).getByText("1 unread message").waitFor();
  }
  await sidebar(second).getByRole("link", { name: "Ken" }).click();
  for (const tab of [first, second, third]) {
    await sidebar(tab).getByText("1 unread message").waitFor({ state: "detached" });
  }

  // Signing out in one tab signs out all.
  await signOut(second);
  for (const tab of [first, second, third]) {
    await tab.getByRole("button", { name: "Sign in", exact: true }).waitFor();
  }
});

test("stays signed in when three tabs refresh the session at once", async () => {
  const ann = await account(url, "Ann");
  const ken = await account(url, "Ken");
  const { roomId } = await direct(ann, ken);
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  const path = `/r/${roomId}`;
  await visitor.openSignedIn(ann, path);
  const tabs = [visitor.page, await visitor.tab(path), await visitor.tab(path)];
  await Promise.all(tabs.map((tab) => composer(tab).waitFor()));

  // Reusing a refresh token ends the session, so only one of the three tabs may use it.
  for (let round = 0; round < 2; round++) {
    await tabs[0]?.evaluate(letAccessTokenExpire);
    const before = visitor.requested.filter((address) => address.endsWith("/refresh")).length;
    await Promise.all(tabs.map((tab) => tab.reload()));
    await Promise.all(tabs.map((tab) => composer(tab).waitFor()));
    // The tabs share one draft, so they take turns.
    for (const [i, tab] of tabs.entries()) {
      await sendMessage(tab, `tab ${round}.${i}`);
      await delivery(tab, `tab ${round}.${i}`, "acked").waitFor();
    }
    const after = visitor.requested.filter((address) => address.endsWith("/refresh")).length;
    expect(after - before).toBe(1);
  }
});

test("stays signed in when a refresh response is lost or comes from a proxy", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await direct(ann, await account(url, "Ken"));
  const visitor = await Visitor.open(url, WITH_SERVICE_WORKER);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);
  await composer(page).waitFor();
  const body = "<html>Sign in to the hotel's network</html>";
  const answers = [
    (route: Route) => route.fulfill({ status: 401, contentType: "text/html", body }),
    (route: Route) => route.fulfill({ status: 200, contentType: "text/html", body }),
    // The server processes the request, but the response is lost.
    async (route: Route) => {
      await route.fetch();
      await route.abort("connectionreset");
    },
  ];
  await page.route("**/api/v1/auth/refresh", async (route) => {
    await (answers.shift()?.(route) ?? route.continue());
  });

  await page.evaluate(letAccessTokenExpire);
  await page.reload();

  await composer(page).waitFor();
  await sendMessage(page, "Still here");
  await delivery(page, "Still here", "acked").waitFor();
  expect(answers).toHaveLength(0);
});

test("reports the device limit and connects once a device leaves", async () => {
  const ann = await account(url, "Ann");
  const { roomId } = await direct(ann, await account(url, "Ken"));
  const devices = await Promise.all(
    Array.from({ length: 20 }, (_, i) => connected(ann.token, `device-${i}`)),
  );
  const visitor = await Visitor.open(url);
  const { page } = visitor;
  await visitor.openSignedIn(ann, `/r/${roomId}`);

  await page.getByTestId("connection").getByText("Close one").waitFor();
  devices[0]?.close();
  await page.getByTestId("connection").waitFor({ state: "detached" });
  await sendMessage(page, "In at last");
  await delivery(page, "In at last", "acked").waitFor();

  for (const device of devices) {
    device.close();
  }
});

/** Opens an idle connection. */
function connected(token: string, deviceId: string): Promise<WebSocket> {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(`${url.replace("http", "ws")}/ws`, "kodama.v1");
    socket.once("error", reject);
    socket.once("open", () =>
      socket.send(JSON.stringify({ type: "hello", token, device_id: deviceId })),
    );
    socket.once("message", () => resolve(socket));
  });
}

/** Runs in the page and makes the shared session's access token look expired. */
function letAccessTokenExpire(): Promise<void> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open("kodama");
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const writing = opening.result.transaction("session", "readwrite");
      const store = writing.objectStore("session");
      const reading = store.get("session");
      reading.onsuccess = () => {
        store.put({ ...reading.result, expiresAtMs: 0, renewAtMs: 0 }, "session");
      };
      writing.oncomplete = () => {
        opening.result.close();
        resolve();
      };
      writing.onabort = () => reject(writing.error);
    };
  });
}
