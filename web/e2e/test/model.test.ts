import { setImmediate } from "node:timers/promises";
import { afterAll, beforeAll, expect, inject, test, vi } from "vitest";
import type { Device } from "./model/device.js";
import { stubWindow } from "./model/globals.js";
import { Random, World } from "./model/world.js";

/*
 * After random actions of several users and devices, a page that stayed open must equal one that has just
 * loaded. The seed fixes the actions; how they interleave with the network varies from run to run.
 */

const url = inject("url");
const POLL = { interval: 2, timeout: 60_000 };
let openDevice: (user: Device["user"]) => Device;

beforeAll(async () => {
  stubWindow();
  const [devices, i18n] = await Promise.all([
    import("./model/device.js"),
    import("../../app/src/i18n/i18n.js"),
  ]);
  await i18n.loadLanguage("en");
  openDevice = (user) => new devices.Device(url, user);
});
afterAll(() => {
  vi.unstubAllGlobals();
});

async function settle(devices: readonly Device[], message = "loading"): Promise<void> {
  const advance = () => {
    const unfinished = devices.flatMap((device) => device.unfinished);
    for (const device of devices) {
      device.advance();
    }
    return unfinished;
  };
  await expect.poll(advance, { ...POLL, message }).toEqual([]);
}

async function show(devices: readonly Device[], roomId: string): Promise<void> {
  for (const device of devices) {
    device.show(roomId);
  }
  await setImmediate(); // The requests start in microtasks.
  await settle(devices);
}

async function freshSnapshot(user: Device["user"], roomId: string) {
  const fresh = openDevice(user);
  try {
    await settle([fresh]);
    await show([fresh], roomId);
    return fresh.snapshot();
  } finally {
    fresh.chat.close();
  }
}

async function run(seed: number, rounds: number): Promise<void> {
  const world = await World.create(url, seed);
  const { random, users } = world;
  const [ann, ken] = users;
  const devices = [ann, ann, ken].map(openDevice);
  const faults = new Random(~seed);
  try {
    await settle(devices);
    for (let round = 0; round < rounds; round++) {
      for (const device of devices) {
        device.faults = random.chance(0.5) ? faults : undefined;
        device.setOffline(random.chance(0.1));
      }
      // Rounds are short, because a later refetch can hide a missing one.
      for (let steps = random.pick([1, 2, 3, 8]); steps > 0; steps--) {
        if (random.chance(0.35)) {
          random.pick(devices).act(world, world.target().message);
        }
        await world.step();
        random.pick(devices).advance();
      }
      for (const device of devices) {
        device.faults = undefined;
        device.setOffline(false);
      }
      world.log.push("compare");
      const message = `seed ${seed}, round ${round}, after:\n${world.log.slice(-25).join("\n")}\n`;
      await settle(devices, message);
      const roomId = random.pick(world.roomIds);
      // Frames may still be in flight, so a difference counts only if it persists.
      await vi.waitFor(async () => {
        await show(devices, roomId);
        const [ofAnn, ofKen] = await Promise.all(
          [ann, ken].map((user) => freshSnapshot(user, roomId)),
        );
        expect(
          devices.map((device) => device.snapshot()),
          message,
        ).toEqual([ofAnn, ofAnn, ofKen]);
      }, POLL);
    }
  } finally {
    for (const device of devices) {
      device.chat.close();
    }
  }
}

for (const seed of [2, 4]) {
  test(`an open page equals a fresh page: seed ${seed}`, { tags: "journey" }, () => run(seed, 15));
}

for (let seed = 100; seed < 120; seed++) {
  test(`an open page equals a fresh page: seed ${seed}`, { tags: "long" }, () => run(seed, 60));
}
