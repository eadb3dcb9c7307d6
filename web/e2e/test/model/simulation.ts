import { setImmediate } from "node:timers/promises";
import { expect, vi } from "vitest";
import type { Account } from "../../src/accounts.js";
import { Device } from "./device.js";
import { TabWindow } from "./globals.js";
import { findMisdirected } from "./invariants.js";
import { Random, World } from "./world.js";

const POLL = { interval: 2, timeout: 60_000 };
/** Ann has two browsers and Ken has one. */
const BROWSERS = 3;

/** Random actions on several devices, and the checks that follow them. */
export class Simulation {
  readonly world: World;
  /** One tab of each browser, and at times a second tab of one of them. */
  readonly devices: Device[];
  readonly #faults: Random;

  private constructor(world: World, seed: number) {
    const [ann, ken] = world.users;
    this.world = world;
    this.devices = [ann, ann, ken].map((user) => new Device(user));
    this.#faults = new Random(~seed);
  }

  static async start(url: string, seed: number): Promise<Simulation> {
    const world = await World.create(url, seed);
    await world.addSlowRoom();
    const simulation = new Simulation(world, seed);
    await settle(simulation.devices);
    simulation.devices[0]?.send(world.slowRoomId, "starts the wait");
    return simulation;
  }

  async close(): Promise<void> {
    await Promise.all(this.devices.map((device) => device.close()));
  }

  async play(rounds: number): Promise<void> {
    const { random } = this.world;
    for (let round = 0; round < rounds; round++) {
      for (const device of this.devices) {
        device.faults = random.chance(0.5) ? this.#faults : undefined;
        device.setOffline(random.chance(0.1));
      }
      // Rounds are short, because a later refetch can hide a missing one.
      for (let steps = random.pick([1, 2, 3, 8]); steps > 0; steps--) {
        await this.#step();
      }
      await this.check();
    }
  }

  /** Ends all faults, and checks the invariants. */
  async check(): Promise<void> {
    const { world, devices } = this;
    for (const device of devices) {
      device.faults = undefined;
      device.setOffline(false);
    }
    world.log.push("check");
    const after = `after:\n${world.log.slice(-40).join("\n")}\n`;
    await settle(devices, after);
    const roomId = world.random.pick(world.roomIds);
    // Frames may still be in flight, so a difference counts only if it persists.
    await vi.waitFor(async () => {
      await show(devices, roomId);
      const fresh = await Promise.all(
        world.users.slice(0, 2).map((user) => freshSnapshot(user, roomId)),
      );
      expect(
        devices.map((device) => device.snapshot()),
        after,
      ).toEqual(devices.map(({ user }) => fresh[world.users.indexOf(user)]));
      const history = await world.history();
      const recoverable = devices.flatMap((device) => device.recoverable).join();
      expect(world.typed.findLost(history, recoverable), `lost texts ${after}`).toEqual([]);
      expect(findMisdirected(history), `misdirected changes ${after}`).toEqual([]);
    }, POLL);
  }

  async #step(): Promise<void> {
    const { world, devices } = this;
    const { random } = world;
    const device = random.pick(devices);
    const note = (action: string) => world.log.push(`device ${devices.indexOf(device)}: ${action}`);
    if (random.chance(0.35)) {
      device.act(world, world.target().message);
    }
    if (random.chance(0.5)) {
      note("write");
      device.write(world);
    }
    if (random.chance(0.25)) {
      const [name, action] = random.pick(Object.entries(this.#pageActions(device)));
      note(name);
      await action();
    }
    await world.step();
    random.pick(devices).advance();
  }

  #pageActions(device: Device): Record<string, () => unknown> {
    const { world, devices } = this;
    const { profile } = device.window;
    return {
      reload: () => device.reload(),
      "open or close a tab": () =>
        devices.length > BROWSERS
          ? devices.pop()?.close()
          : devices.push(new Device(device.user, new TabWindow(profile))),
      "sign out": async () => {
        const other = devices.find((tab) => tab !== device && tab.window.profile === profile);
        device.setOffline(world.random.chance(0.5));
        await other?.persisted();
        if (await device.signOut(async () => other?.close())) {
          world.typed.signedOut(profile);
          await other?.reload();
        }
      },
      "miss a burst": () => {
        device.setOffline(true);
        return world.burst(world.random.pick(world.roomIds));
      },
    };
  }
}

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

async function freshSnapshot(user: Account, roomId: string) {
  const fresh = new Device(user);
  try {
    await settle([fresh]);
    await show([fresh], roomId);
    return fresh.snapshot();
  } finally {
    await fresh.close();
  }
}
