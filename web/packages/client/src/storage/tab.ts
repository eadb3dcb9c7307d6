import type { StoredChange } from "../changes/types.js";
import { KodamaError } from "../errors.js";
import { MemoryOutboxStore } from "../outbox/outbox-store.js";
import type { OutboxStore } from "../outbox/types.js";
import { Timer, type Timing } from "../runtime/timing.js";
import { detectStorage } from "./detect-storage.js";
import { claimDevice, type Device, deviceLock, newDeviceId } from "./device.js";
import type { Locks } from "./types.js";

export interface TabOptions {
  readonly userId: string;
  /** Default: one per tab, kept over reloads. */
  readonly deviceId: string | undefined;
  /** Default: the best that this place has. */
  readonly store: OutboxStore | undefined;
  readonly changeStore: OutboxStore<StoredChange> | undefined;
  readonly locks: Locks | undefined;
  readonly timing: Timing;
  readonly random: () => number;
  readonly onError: (error: Error) => void;
}

/** What the tabs of a user share. */
interface SharedStorage {
  /** Messages that wait. */
  readonly store: OutboxStore;
  /** Changes of messages that wait. */
  readonly changes: OutboxStore<StoredChange>;
  readonly locks: Locks;
}

/**
 * One of perhaps several tabs of a user: its device, which no other tab has, and with that what is
 * its own in the outbox that all of them share. What closed tabs have left goes to whoever takes
 * their device's lock first.
 */
export class Tab {
  readonly #options: TabOptions;
  readonly #adoptTimer = new Timer();
  #shared: Promise<SharedStorage> | undefined;
  #device: Device | undefined;
  #isClosed = false;

  constructor(options: TabOptions) {
    this.#options = options;
  }

  /** Where this user's messages and changes are kept. */
  stores(): Promise<Pick<SharedStorage, "store" | "changes">> {
    return this.#storage();
  }

  /** The device id, once it is this tab's; undefined when one that was asked for is in use. */
  async open(): Promise<string | undefined> {
    this.#device ??= await this.#claim((await this.#storage()).locks);
    return this.#device?.id;
  }

  /** Takes over, now and from time to time, what owners have left that nobody holds any more. */
  adoptOrphans(adopt: (owner: string) => Promise<void>): void {
    this.#adoptTimer.set(0, async () => {
      try {
        await this.#adoptOnce(adopt);
      } catch (cause) {
        this.#options.onError(new KodamaError("cannot adopt outbox", { cause }));
      }
      if (!this.#isClosed) {
        const { timing, random } = this.#options;
        this.#adoptTimer.set(timing.adoptEveryMs * (0.75 + random() / 2), () =>
          this.adoptOrphans(adopt),
        );
      }
    });
  }

  /** Lets go of the device; what it has in the outbox is an orphan from then on. */
  close(): void {
    this.#isClosed = true;
    this.#adoptTimer.stop();
    this.#device?.release();
  }

  async #adoptOnce(adopt: (owner: string) => Promise<void>): Promise<void> {
    const { store, changes, locks } = await this.#storage();
    const owners = await Promise.all([store.owners(), changes.owners()]);
    for (const owner of new Set(owners.flat())) {
      if (owner === this.#device?.id || this.#isClosed) {
        continue;
      }
      const release = await locks.take(deviceLock(this.#options.userId, owner), 0);
      if (release) {
        await adopt(owner).finally(release);
      }
    }
  }

  #storage(): Promise<SharedStorage> {
    this.#shared ??= (async () => {
      const { store, changeStore, locks, userId } = this.#options;
      if (store && locks) {
        return { store, changes: changeStore ?? new MemoryOutboxStore<StoredChange>(), locks };
      }
      const detected = await detectStorage();
      return {
        store: store ?? detected.outbox(userId),
        changes: changeStore ?? detected.changes(userId),
        locks: locks ?? detected.locks,
      };
    })();
    return this.#shared;
  }

  async #claim(locks: Locks): Promise<Device | undefined> {
    const { deviceId, userId, timing } = this.#options;
    try {
      if (deviceId === undefined) {
        return await claimDevice(locks, userId, timing.deviceWaitMs);
      }
      const release = await locks.take(deviceLock(userId, deviceId), timing.deviceWaitMs);
      return release && { id: deviceId, release };
    } catch (cause) {
      // A new device is nobody else's, locked or not.
      this.#options.onError(new KodamaError("cannot lock device", { cause }));
      return { id: deviceId ?? newDeviceId(), release: () => {} };
    }
  }
}
