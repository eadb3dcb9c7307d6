import { join } from "node:path";
import { afterAll, beforeAll, onTestFinished, test } from "vitest";
import { KodamaServer } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { stubWindow } from "./model/globals.js";

/*
 * After random actions of several users and devices, a page that stayed open must equal one that has just
 * loaded, no typed text may be lost, and each change must reach the displayed message. The seed fixes the
 * actions; how they interleave with the network varies from run to run. `unread.test.ts` adds a viewport.
 */

let restoreGlobals: () => void;

beforeAll(async () => {
  restoreGlobals = stubWindow();
  await (await import("@kodama/ui/i18n")).loadLanguage("en");
});
afterAll(() => restoreGlobals());

async function start(seed: number, url = sharedServer.url) {
  // The app's modules use the window when they load.
  const { Simulation } = await import("./model/simulation.js");
  const simulation = await Simulation.start(url, seed);
  onTestFinished(() => simulation.close());
  return simulation;
}

for (const seed of [2, 4]) {
  test(`an open page equals a fresh page: seed ${seed}`, { tags: "journey" }, async () =>
    (await start(seed)).play(15),
  );
}

for (let seed = 100; seed < 120; seed++) {
  test(`an open page equals a fresh page: seed ${seed}`, { tags: "long" }, async () =>
    (await start(seed)).play(60),
  );
}

test("an open page equals a fresh page after a restore", { tags: "long" }, async () => {
  const server = await KodamaServer.start();
  onTestFinished(() => server.close());
  const simulation = await start(7, server.url);
  const { world, devices } = simulation;
  const backup = join(server.dataDirectory, "../backup.tar.gz");
  await simulation.play(3);
  await server.command("backup", backup);
  await simulation.play(6);

  for (const device of devices) {
    device.setOffline(true);
  }
  await server.restore(backup);
  await world.restored();
  // The sequence numbers that the pages display now belong to other messages.
  for (const roomId of [...world.roomIds, ...world.roomIds]) {
    await world.burst(roomId);
  }
  for (const device of devices) {
    device.changeDisplayed();
  }
  await devices[0]?.reload();

  await simulation.check();
  await simulation.play(3);
});
