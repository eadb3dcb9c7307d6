import { randomUUID } from "node:crypto";
import { marketplace } from "../../../server/src/test/resources/releases/5/programs/marketplace.js";
import { registeredInBrowser } from "../src/accounts.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

test("runs a client program written for release 5", async () => {
  const admin = await registeredInBrowser(sharedServer.url, sharedServer.admin);

  const data = await marketplace(admin.api, WebSocket, randomUUID().slice(0, 8));

  expect(data).toEqual([{ price_cents: 4200 }]);
});
