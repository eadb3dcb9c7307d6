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
  /** Default: one id per tab that survives reloads. */
  readonly deviceId: string | undefined;
  /** Default: the best available storage. */
  readonly store: OutboxStore | undefined;
  readonly changes: OutboxStore<StoredChange> | undefined;
  readonly locks: Locks | undefined;
  readonly timing: Timing;
  readonly random: () => number;
  readonly onError: (error: Error) => void;
}

/** The storage that all tabs of a user share. */
interface SharedStorage {
  /** Unsent messages. */
  readonly store: OutboxStore;
  /** Unsent message changes. */
  readonly changes: OutboxStore<StoredChange>;
  readonly locks: Locks;
}

/**
 * One of a user's browser tabs. Each tab has a unique device id, which determines the entries that
 * it owns in the shared outbox. The first tab to acquire a closed tab's device lock adopts that
 * tab's entries.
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

  /** Claims and returns the device id. Returns undefined if the configured id is in use. */
  async open(): Promise<string | undefined> {
    this.#device ??= await this.#claim((await this.stores()).locks);
    return this.#device?.id;
  }

  /** Adopts the entries of owners whose device lock is free, immediately and then periodically. */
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

  /** Returns the client ids of the messages and changes that other tabs have stored. */
  async otherTabsEntries(): Promise<string[]> {
    const { store, changes } = await this.stores();
    const ids: string[] = [];
    for (const entries of [store, changes]) {
      for (const owner of await entries.owners()) {
        if (owner !== this.#device?.id) {
          ids.push(...(await entries.load(owner)).map(({ clientId }) => clientId));
        }
      }
    }
    return ids;
  }

  /** Releases the device id, so that other tabs can adopt this tab's entries. */
  close(): void {
    this.#isClosed = true;
    this.#adoptTimer.stop();
    this.#device?.release();
  }

  async #adoptOnce(adopt: (owner: string) => Promise<void>): Promise<void> {
    const { store, changes, locks } = await this.stores();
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

  /** Returns the locks and the stores for the user's unsent messages and changes. */
  stores(): Promise<SharedStorage> {
    this.#shared ??= (async () => {
      const { store, changes, locks, userId } = this.#options;
      if (store && locks) {
        return { store, changes: changes ?? new MemoryOutboxStore<StoredChange>(), locks };
      }
      const detected = await detectStorage();
      return {
        store: store ?? detected.outbox(userId),
        changes: changes ?? detected.changes(userId),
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
      // A newly generated id is unique even without a lock.
      this.#options.onError(new KodamaError("cannot lock device", { cause }));
      return { id: deviceId ?? newDeviceId(), release: () => {} };
    }
  }
}
