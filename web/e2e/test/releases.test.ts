import { randomUUID } from "node:crypto";
import { expect, inject, it } from "vitest";
import WebSocket from "ws";
import { chat } from "../../../server/src/test/resources/releases/1/programs/chat.js";
import { helpDesk } from "../../../server/src/test/resources/releases/2/programs/help-desk.js";
import { community } from "../../../server/src/test/resources/releases/3/programs/community.js";
import { catchUp } from "../../../server/src/test/resources/releases/4/programs/catch-up.js";
import { marketplace } from "../../../server/src/test/resources/releases/5/programs/marketplace.js";
import { registeredInBrowser } from "../src/accounts.js";

it("runs a client program written for release 1", async () => {
  const text = await chat(
    inject("url"),
    WebSocket as unknown as typeof globalThis.WebSocket,
    randomUUID().slice(0, 8),
  );

  expect(text).toEqual(["1 こんにちは", "2 Hello"]);
});

it("runs a client program written for release 2", async () => {
  const messages = await helpDesk(
    inject("url"),
    WebSocket as unknown as typeof globalThis.WebSocket,
    randomUUID().slice(0, 8),
  );

  expect(messages).toEqual(["The whole log", "Second floor", "Back online"]);
});

it("runs a client program written for release 3", async () => {
  const admin = await registeredInBrowser(inject("url"), inject("admin"));

  const messages = await community(
    admin.api,
    WebSocket as unknown as typeof globalThis.WebSocket,
    randomUUID().slice(0, 8),
  );

  expect(messages).toEqual(["What do we plant?", "Bring gloves", "Remember", "Sow in May"]);
});

it("runs a client program written for release 4", async () => {
  const admin = await registeredInBrowser(inject("url"), inject("admin"));

  const messages = await catchUp(
    admin.api,
    WebSocket as unknown as typeof globalThis.WebSocket,
    randomUUID().slice(0, 8),
  );

  expect(messages).toEqual(["Welcome", "The budget is approved"]);
});

it("runs a client program written for release 5", async () => {
  const admin = await registeredInBrowser(inject("url"), inject("admin"));

  const data = await marketplace(
    admin.api,
    WebSocket as unknown as typeof globalThis.WebSocket,
    randomUUID().slice(0, 8),
  );

  expect(data).toEqual([{ price_cents: 4200 }]);
});
